#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "identity/accounts/invoice_book.h"
#include "identity/accounts/personal_data.h"
#include "test/identity/accounts/people.h"

namespace chepiao::identity_expiry_tests {
namespace {

constexpr auto kElevenYears = std::chrono::days{366 * 11};

class expired_identity_rows : public testing::Test {
 protected:
  result<std::vector<kept_invoice>> invoice(std::uint64_t order, int year) {
    auto const id = order_id{order, 1};
    auto const known = who->invoices().of(id).size();
    return test::people::answer_of<std::vector<kept_invoice>>([&](auto done) {
      who->invoices().keep(
          {.order = id, .year = year, .known = known, .contents = {"text"}, .ordered_at = start},
          std::move(done));
    });
  }

  // Runs `delete_batch` to the end, a record at a time.
  template <typename Batch>
  std::int64_t delete_all(Batch delete_batch) {
    auto request =
        expiry_request{.cutoff = retention_cutoff(who.time.now(), 10).value(), .limit = 1};
    for (auto deleted = std::int64_t{0};;) {
      auto const batch = delete_batch(request).value();
      deleted += batch.deleted;
      if (!batch.next) {
        return deleted;
      }
      request.after = *batch.next;
    }
  }

  std::int64_t delete_invoices() {
    return delete_all([&](expiry_request const& request) {
      return test::people::answer_of<expiry_result>(
          [&](auto done) { who->invoices().delete_expired(request, std::move(done)); });
    });
  }

  passenger_id buy_for(std::string name) {
    auto person = test::maria();
    person.name = std::move(name);
    return who.remember(account_id{7}, {person}).value().at(0).passenger;
  }

  test::people who;
  instant const start = who.time.now();  // in 2026
};

TEST_F(expired_identity_rows, invoices_go_by_year_and_with_their_credit_notes) {
  ASSERT_TRUE(invoice(1, 2026) && invoice(2, 2026) && invoice(3, 2026) && invoice(3, 2026));
  ASSERT_TRUE(invoice(1, 2027));
  who.time.advance(std::chrono::days{3661});
  EXPECT_EQ(delete_invoices(), 0) << "2026 ended less than ten years ago";
  who.time.set(start + kElevenYears);
  EXPECT_EQ(delete_invoices(), 3);
  EXPECT_EQ(who->invoices().of(order_id{1, 1}).size(), 2U);
  EXPECT_EQ(invoice(1, 2027).value().back().number, "2027-000002");
  EXPECT_EQ(invoice(2, 2037).error().field, "order_age") << "it would be invoiced twice";
}

TEST_F(expired_identity_rows, travellers_go_unless_somebody_uses_them) {
  auto const unused = buy_for("Unused");
  auto const in_an_order = buy_for("Ordered");
  auto const bought_before = buy_for("Before");
  auto const bought_meanwhile = buy_for("Meanwhile");
  who.time.advance(kElevenYears);
  auto const young = buy_for("Young");
  who.open_again();
  buy_for("Before");  // its order is not visible yet
  auto const is_in_use = [&](account_id, passenger_id id) {
    if (id == bought_meanwhile) {
      buy_for("Meanwhile");
    }
    return id == in_an_order;
  };
  EXPECT_EQ(delete_all([&](expiry_request const& request) {
              return who->personal().delete_unused_travellers(request, is_in_use);
            }),
            1);
  for (auto const id : {in_an_order, bought_before, bought_meanwhile, young}) {
    EXPECT_TRUE(who->personal().traveller_of(id));
  }
  EXPECT_FALSE(who->find(unused));
  EXPECT_TRUE(who->personal().traveller_of(buy_for("Unused")));
}

}  // namespace
}  // namespace chepiao::identity_expiry_tests
