#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cli/watch/best_seat.h"
#include "cli/watch/cookie_jar.h"
#include "cli/watch/host_clock.h"
#include "cli/watch/order_page.h"
#include "cli/watch/train_row.h"
#include "test/support/manual_clock.h"

namespace chepiao::upstream {
namespace {

// As the reference's golden sample, chapter 7.1.
constexpr auto kRow = std::string_view{
    "a%2Bb|预订|24000000G10L|G1|BJP|SZQ|BJP|SZQ|09:00|17:40|08:40|Y|x|20261130|3|P2|01|10|1|0||||||"
    "|"
    "无||||5|无|无||90M0O0W0|9MOW|0|1||9197500000M087800000O049400005O049403000|||||||5#1#0#S#0#z#"
    "0#z|"
    "|||||||90076M0095O0095W0095|202611011000|"};

std::string with_field(std::size_t at, std::string_view value, std::string_view rest = kRow) {
  auto out = std::string{};
  for (auto i = std::size_t{0};; ++i) {
    auto const end = rest.find('|');
    out += (i == 0 ? "" : "|");
    out += i == at ? value : rest.substr(0, end);
    if (end == std::string_view::npos) {
      return out;
    }
    rest.remove_prefix(end + 1);
  }
}

int left_of(std::string const& row, std::string_view name) {
  auto const read = read_train_row(row);
  for (auto const& each : read.value().seats) {
    if (each.kind->name == name) {
      return each.count;
    }
  }
  return -1;  // the train has none
}

TEST(train_row, tells_what_there_is) {
  auto const row = read_train_row(kRow);
  ASSERT_TRUE(row);
  EXPECT_EQ(row->number, "G1");
  EXPECT_EQ(row->leaves, 9 * 60);
  EXPECT_EQ(row->takes, 8 * 60 + 40);
  EXPECT_TRUE(row->is_open);
  EXPECT_TRUE(row->may_wait);
  EXPECT_EQ(plain_secret(*row), "a+b");
  EXPECT_EQ(left_of(std::string{kRow}, "second"), 5);
  EXPECT_EQ(left_of(std::string{kRow}, "first"), 0);
  EXPECT_EQ(left_of(std::string{kRow}, "hard_seat"), -1);
  for (auto const& each : row->seats) {
    if (each.kind->name == "second") {
      EXPECT_EQ(each.tenths, 4940);
    }
  }
}

TEST(train_row, tells_sleepers_in_one_field_apart_by_the_price_list) {
  auto const counts = [](std::string_view prices) {
    auto const row = with_field(39, prices, with_field(23, "3", with_field(28, "7")));
    return std::vector{left_of(row, "first_sleeper"), left_of(row, "soft_sleeper"),
                       left_of(row, "second_sleeper"), left_of(row, "hard_sleeper")};
  };
  EXPECT_EQ(counts("I060000003J045000007"), (std::vector{3, -1, 7, -1}));
  EXPECT_EQ(counts("40600000033045000007"), (std::vector{-1, 3, -1, 7}));
  EXPECT_EQ(counts("F060000003"), (std::vector{-1, -1, -1, 7}));
  EXPECT_EQ(counts(""), (std::vector{-1, 3, -1, 7}));
}

TEST(train_row, knows_the_other_numbers_of_its_run) {
  using texts = std::vector<std::string>;
  EXPECT_EQ(read_train_row(with_field(56, "G1/G4")).value().other_numbers, texts{"G4"});
  EXPECT_EQ(other_numbers_of("K104", "240000K1010Q", ""), texts{"K101"});
  EXPECT_EQ(other_numbers_of("K104", "000000000101", "Y/N"), texts{});
}

TEST(train_row, has_no_price_where_it_overflows_the_field) {
  constexpr auto kPrices = std::size_t{39};
  auto const row = read_train_row(with_field(kPrices, "M999980001O999990005"));
  auto tenths = std::map<std::string_view, int>{};
  for (auto const& each : row.value().seats) {
    tenths[each.kind->name] = each.tenths;
  }
  EXPECT_EQ(tenths.at("first"), 99'998);
  EXPECT_EQ(tenths.at("second"), 0);
}

// What other clients die of.
TEST(train_row, survives_odd_cells) {
  constexpr auto kSecond = std::size_t{30};
  EXPECT_EQ(left_of(with_field(kSecond, "有"), "second"), kPlenty);
  for (auto const* odd : {"候补", "--", "*", "无", "-3", "99999999999999"}) {
    EXPECT_EQ(left_of(with_field(kSecond, odd), "second"), 0) << odd;
  }
  EXPECT_FALSE(read_train_row(with_field(11, "IS_TIME_NOT_BUY"))->is_open);
  EXPECT_FALSE(read_train_row(with_field(1, "列车停运"))->is_open);
  for (auto const& broken : {std::string{}, std::string{"a|b"}, with_field(8, "soon"),
                             with_field(10, "99"), std::string(10'000, '|')}) {
    EXPECT_FALSE(read_train_row(broken)) << broken.substr(0, 80);
  }
}

TEST(order_page, is_read_as_clients_read_it) {
  auto const page = read_order_page(
      "var globalRepeatSubmitToken = 'ab12';\nvar ticketInfoForPassengerForm={'a':null,"
      "'key_check_isChange':'K1','leftTicketStr':'L1','train_location':'P2'};\nvar "
      "orderRequestDTO={'b':1};\n");
  ASSERT_TRUE(page);
  EXPECT_EQ(page->token, "ab12");
  EXPECT_EQ(page->key, "K1");
  EXPECT_EQ(page->left, "L1");
  EXPECT_EQ(page->location, "P2");
  EXPECT_FALSE(read_order_page("系统忙，请稍后重试"));
  EXPECT_FALSE(read_order_page("globalRepeatSubmitToken = 'a' ticketInfoForPassengerForm={'a':};"));
}

TEST(cookies, go_where_they_belong) {
  auto jar = cookie_jar{};
  jar.take("tk=T=1; Path=/otn; HttpOnly");
  jar.take("uamtk=U; path=/passport");
  jar.take("route=r");
  EXPECT_EQ(jar.for_path("/otn/login/conf"), "tk=T=1; route=r");
  EXPECT_EQ(jar.for_path("/otnx"), "route=r");
  EXPECT_EQ(cookie_jar::of_text(jar.text()).for_path("/passport/web/checkqr"), "uamtk=U; route=r");
  jar.take("odd=a\tb\nc");  // would break the text in which they are kept
  EXPECT_FALSE(jar.has("odd"));
  jar.take("tk=; Path=/otn");
  jar.take("route=x; Max-Age=0");
  EXPECT_EQ(jar.for_path("/otn"), "");
}

TEST(host_clock, finds_the_second_by_where_it_changes) {
  auto const begin = instant{milliseconds{1'800'000'000'000}};
  auto there = host_clock{};
  EXPECT_EQ(there.ahead(), milliseconds{0});
  // Theirs is 2,400 ms ahead; an answer takes 20 ms; we ask each 370 ms.
  for (auto i = 0; i < 10; ++i) {
    auto const asked = begin + i * milliseconds{370};
    there.learn(std::chrono::floor<seconds>(asked + milliseconds{2'410}), asked,
                asked + milliseconds{20});
  }
  EXPECT_NEAR(static_cast<double>(there.ahead().count()), 2'400, 100);
}

class choosing : public testing::Test {
 protected:
  choosing() {
    wish.people = {{"张三", ""}, {"李四", ""}};
    wish.classes = {"first", "second"};
    add("G1", 9 * 60, "second", 1);
    add("G3", 10 * 60, "second", 20);
    add("G5", 11 * 60, "first", 2);
  }
  void add(std::string number, int leaves, std::string_view seat, int count) {
    auto row = *read_train_row(kRow);
    row.number = std::move(number);
    row.leaves = leaves;
    row.seats = {{seat_kind_of(seat), count, 5'000}};
    trains.push_back(std::move(row));
  }
  std::string chosen() const {
    auto const found =
        best_seat(wish, service_day{}, {"BJP", "SZQ"}, trains, [](auto&, auto&) { return false; });
    return found ? found->train.number + ' ' + std::to_string(found->people) : "none";
  }

  wanted_journey wish;
  std::vector<train_row> trains;
};

TEST_F(choosing, goes_by_class_then_by_time) {
  EXPECT_EQ(chosen(), "G5 2");
  wish.classes = {"second"};
  EXPECT_EQ(chosen(), "G3 2");  // one seat is not enough
}

TEST_F(choosing, goes_by_train_where_they_are_named) {
  wish.trains = {"G3", "G5"};
  EXPECT_EQ(chosen(), "G3 2");
  wish.not_trains = {"G3"};
  EXPECT_EQ(chosen(), "G5 2");
}

TEST_F(choosing, takes_fewer_people_only_where_that_will_do) {
  wish.trains = {"G1"};
  EXPECT_EQ(chosen(), "none");
  wish.fewest = 1;
  EXPECT_EQ(chosen(), "G1 1");
}

TEST_F(choosing, keeps_to_time_price_and_stations) {
  wish.leaves_until = 10 * 60;
  EXPECT_EQ(chosen(), "G3 2");
  wish.tenths_max = 4'999;
  EXPECT_EQ(chosen(), "none");
  wish.tenths_max = 0;
  wish.only_these_stations = true;
  EXPECT_EQ(chosen(), "G3 2");
  trains[1].from = "VNP";  // 北京南
  EXPECT_EQ(chosen(), "none");
}

}  // namespace
}  // namespace chepiao::upstream
