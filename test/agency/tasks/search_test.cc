#include <cstddef>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "agency/tasks/search_terms.h"
#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test::search_tests {
namespace {

bool finds(std::string_view typed, std::string_view document) {
  return search_terms_in(document).contains(search_term(typed));
}

TEST(search_terms, match_a_whole_name_however_it_is_typed) {
  constexpr auto kParameters =
      R"({"passengers":[{"name":"ZHANG/XIAO MING MR"},{"name":"买买提·艾力"},{"name":"José O'Neil"}]})";
  for (auto const* const typed :
       {"zhang xiaoming", "Xiao-Ming Zhang", "ＺＨＡＮＧ／ＸＩＡＯＭＩＮＧ", " 买买提 艾力\u200b",
        "买买提•艾力", "O’NEIL/JOSE"}) {
    EXPECT_TRUE(finds(typed, kParameters)) << typed;
  }
  for (auto const* const typed : {"zhan", "mr", "", "%", "name"}) {
    EXPECT_FALSE(finds(typed, kParameters)) << typed;
  }
}

TEST(search_terms, match_a_surname_or_a_given_name) {
  constexpr auto kParameters = R"({"passengers":["LI/NA MS","张小明","欧阳锋"]})";
  for (auto const* const typed : {"Li", "na", "张", "小明", "欧阳"}) {
    EXPECT_TRUE(finds(typed, kParameters)) << typed;
  }
  for (auto const* const typed : {"欧", "张小"}) EXPECT_FALSE(finds(typed, kParameters)) << typed;
}

TEST(search_terms, match_a_surname_of_several_words) {
  constexpr auto kParameters =
      R"({"passengers":["Sean O'Brien","Anna Müller-Lang","VAN DER BERG/JAN"]})";
  for (auto const* const typed : {"O'Brien", "obrien", "Müller-Lang", "mueller", "van der berg"}) {
    EXPECT_TRUE(finds(typed, kParameters)) << typed;
  }
}

TEST(search_terms, come_from_results_of_any_shape) {
  for (auto const* const result : {
           R"({"tickets":[{"name":"张三","number":"018-1234567900"}]})",
           R"({"data":{"PAX_LIST":["张三"],"tkt":"0181234567900"}})",
           R"({"乘机人":"李四、张三","票号":"018-1234567899-01"})",
           R"([{"firstName":"三","lastName":"张","ticket_no":"018 1234567900"}])",
           R"("{\"names\":[\"\\u5f20\\u4e09\"],\"tn\":\"018-1234567900\"}")",
           R"({"screen":" 1.李四 2.张三CHD KQ7F3M\r 9.TN/018-1234567900/P1"})",
           " 1.张三 KQ7F3M\nSSR TKNE CA HK1 0181234567900/1/P1",
       }) {
    EXPECT_TRUE(finds("张三", result)) << result;
    EXPECT_TRUE(finds("018-1234567900", result)) << result;
    EXPECT_FALSE(finds("018-1234567902", result)) << result;
  }
  EXPECT_TRUE(finds("1234567890", R"({"tickets":[9991234567890]})"));
  EXPECT_TRUE(search_terms_in(R"({"idNo":"110101199001011237","fare":"12.50"})").empty());
}

struct task_search : testing::Test {
  task_search() {
    home.add_terminal(1);
    home.recharge(kAlice, 100'000);
    EXPECT_TRUE(home.take(1));
    home.publish(naming_a_passenger("first"));
    EXPECT_TRUE(home.report(1, home.take_one(1).lease, agency::report_task::outcome::done,
                            R"({"tickets":["999-1234567890"]})"));
  }

  publication naming_a_passenger(std::string const& request) {
    auto out = home.wish(kAlice, request, agency::task_type::book_pnr);
    out.parameters = R"({"passengers":[{"name":"张三"}]})";
    return out;
  }
  std::size_t matches(std::string_view typed, account_id user = kAlice) {
    auto const& tasks = home->tasks();
    return tasks.list({.users = {user}, .search = tasks.search_key(typed)}, {.limit = 500})
        .rows.size();
  }
  std::string stored_keys() const {
    return home.folder.connect().query_text("SELECT count(*) FROM search_keys");
  }

  house home;
};

TEST_F(task_search, finds_parameters_and_results_within_the_scope) {
  EXPECT_EQ(matches("张三"), 1U);
  EXPECT_EQ(matches("9991234567890"), 1U);
  EXPECT_EQ(matches("李四"), 0U);
  EXPECT_EQ(matches("张三", kBob), 0U);
}

TEST_F(task_search, indexes_the_tasks_of_an_older_release) {
  for (auto i = 0; i < 101; ++i) home.publish(naming_a_passenger(std::to_string(i)));
  home.close();
  home.folder.connect().execute(
      "DELETE FROM search_keys; DELETE FROM marks WHERE name = 'unindexed'");
  home.open();
  home.settle();
  EXPECT_TRUE(home->tasks().is_search_complete());
  EXPECT_EQ(matches("张三"), 102U);
  EXPECT_EQ(matches("9991234567890"), 1U);
}

TEST_F(task_search, forgets_an_erased_account) {
  EXPECT_EQ(stored_keys(), "5");
  EXPECT_TRUE(told_by<void>([&](auto done) { home->tasks().erase(kAlice, std::move(done)); }));
  EXPECT_EQ(stored_keys(), "0");
}

TEST_F(task_search, forgets_a_task_with_its_parameters) {
  home.wait_for_books();
  home.wait(std::chrono::days{179});
  EXPECT_EQ(stored_keys(), "5");
  home.wait(std::chrono::days{2});
  EXPECT_EQ(stored_keys(), "0");
}

}  // namespace
}  // namespace chepiao::bureau::test::search_tests
