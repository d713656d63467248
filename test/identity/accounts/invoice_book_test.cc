#include "identity/accounts/invoice_book.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "identity/accounts/invoice_rows.h"
#include "test/identity/accounts/people.h"

namespace chepiao::invoice_book_tests {
namespace {

using kept = std::vector<kept_invoice>;

struct office {
  test::people who{};

  std::future<result<kept>> ask(std::uint64_t order,
                                std::vector<std::string> contents,
                                std::size_t known = 0,
                                int year = 2026,
                                std::size_t tests = 0) {
    auto told = std::make_shared<std::promise<result<kept>>>();
    who->invoices().keep({.order = {order, 1},
                          .account = account_id{order % 3},
                          .year = year,
                          .known = known,
                          .contents = std::move(contents),
                          .tests = tests},
                         [told](result<kept> r) { told->set_value(std::move(r)); });
    return told->get_future();
  }
};

TEST(invoice_book, numbers_without_gaps_year_by_year) {
  auto o = office{};
  auto asked = std::vector<std::future<result<kept>>>{};
  for (auto order = std::uint64_t{1}; order <= 200; ++order) {
    asked.push_back(o.ask(order, {"invoice"}));
  }
  auto numbers = std::vector<std::string>{};
  for (auto& each : asked) {
    numbers.push_back(each.get().value().at(0).number);
  }
  std::ranges::sort(numbers);
  EXPECT_EQ(numbers.front(), "2026-000001");
  EXPECT_EQ(numbers.back(), "2026-000200");
  EXPECT_EQ(std::ranges::adjacent_find(numbers), numbers.end());
  o.who.open_again();
  EXPECT_EQ(o.ask(500, {"a", "b"}).get().value().at(1).number, "2026-000202");
  EXPECT_EQ(o.ask(501, {"c"}, 0, 2027).get().value().at(0).number, "2027-000001");
}

TEST(invoice_book, numbers_tests_apart_and_leaves_them_out_of_a_year) {
  auto o = office{};
  EXPECT_EQ(o.ask(1, {"a"}, 0, 2026, 1).get().value().at(0).number, "2026-TEST-000001");
  auto const mixed = o.ask(2, {"b", "c"}, 0, 2026, 1).get().value();
  EXPECT_EQ(mixed.at(0).number, "2026-000001");
  EXPECT_EQ(mixed.at(1).number, "2026-TEST-000002");
  EXPECT_EQ(o.ask(3, {"d"}).get().value().at(0).number, "2026-000002");
  EXPECT_EQ(o.ask(4, {"e"}, 0, 2027).get().value().at(0).number, "2027-000001");

  auto const first = o.who->invoices().of_year(2026, 0, 1);
  ASSERT_EQ(first.size(), 1U);
  EXPECT_EQ(first[0].content, "b");
  auto const rest = o.who->invoices().of_year(2026, first[0].position, 10);
  ASSERT_EQ(rest.size(), 1U);
  EXPECT_EQ(rest[0].content, "d");
}

TEST(invoice_book, moves_on_after_a_restore_until_the_year_ends) {
  auto options = test::light_options();
  options.restored_at = parse_rfc3339("2026-01-02T10:00:00Z").value();
  auto o = office{test::people{options}};
  EXPECT_EQ(o.ask(1, {"a"}).get().value().at(0).number, "2026-5184001");
  EXPECT_EQ(o.ask(2, {"b"}).get().value().at(0).number, "2026-5184002");
  EXPECT_EQ(o.ask(3, {"c"}, 0, 2027).get().value().at(0).number, "2027-000001");
  EXPECT_LT(first_invoice_after_restore(2020, options.restored_at), 2021 * kInvoicesPerYear);
}

TEST(invoice_book, keeps_one_when_two_are_made_at_once) {
  auto o = office{};
  auto first = o.ask(7, {"first"});
  auto second = o.ask(7, {"second"});
  EXPECT_EQ(first.get().value().size(), 1U);
  auto const told = second.get().value();
  ASSERT_EQ(told.size(), 1U);
  EXPECT_EQ(told[0].content, "first");
  EXPECT_EQ(o.ask(7, {"note"}, 1).get().value().size(), 2U);
  EXPECT_EQ(o.who->invoices().of(order_id{7, 1}).at(1).content, "note");
  EXPECT_EQ(o.who->invoices().of(account_id{1}).size(), 2U);
}

}  // namespace
}  // namespace chepiao::invoice_book_tests
