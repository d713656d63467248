#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "server/compat12306/chosen_trains.h"
#include "server/compat12306/party.h"
#include "server/compat12306/tokens.h"
#include "server/compat12306/typed_password.h"
#include "test/server/api/shop.h"

// What clients of the 12306 wire carry about and how it is read.

namespace chepiao::test::wire12306_parts_tests {
namespace {

using namespace api::wire12306;

auto const kKey = keyed_hash{digest256{std::byte{7}}};

struct wire12306_parts : testing::Test {
  small_world world = shop_world();
  timetable const& schedule = world.schedule;
  ticket_stretch way{
      .departure = {service_id{0}, kToday + 1}, .from = stop_index{0}, .to = stop_index{2}};
};

TEST_F(wire12306_parts, a_train_comes_back_from_its_token) {
  auto const token = token_of(kKey, schedule, way);
  EXPECT_EQ(stretch_in(kKey, schedule, token), way);
  EXPECT_EQ(token.find_first_not_of("0123456789abcdef"), std::string::npos)
      << "clients decode it up to twice, and cut at + / = % , # | ; and _";
}

TEST_F(wire12306_parts, a_token_that_was_not_made_here_is_none) {
  auto const token = token_of(kKey, schedule, way);
  for (auto i = std::size_t{0}; i < token.size(); ++i) {
    auto other = token;
    other[i] = other[i] == '0' ? '1' : '0';
    EXPECT_EQ(stretch_in(kKey, schedule, other), std::nullopt) << i;
    EXPECT_EQ(stretch_in(kKey, schedule, token.substr(0, i)), std::nullopt) << i;
  }
  EXPECT_EQ(stretch_in(keyed_hash{digest256{std::byte{8}}}, schedule, token), std::nullopt)
      << "another house's";
  EXPECT_EQ(stretch_in(kKey, schedule, token + '0'), std::nullopt);
}

TEST_F(wire12306_parts, a_token_ends_when_the_train_runs_otherwise) {
  auto const token = token_of(kKey, schedule, way);
  auto shorter = shop_world();
  shorter.schedule.services[0].calls.pop_back();
  EXPECT_EQ(stretch_in(kKey, shorter.schedule, token), std::nullopt);
  auto elsewhere = shop_world();
  elsewhere.schedule.services[0].calls[2].at = elsewhere.schedule.services[2].calls[1].at;
  EXPECT_EQ(stretch_in(kKey, elsewhere.schedule, token), std::nullopt);
}

TEST_F(wire12306_parts, a_token_keeps_its_stations_when_a_stop_is_added) {
  auto longer = shop_world();
  auto& calls = longer.schedule.services[0].calls;
  calls.insert(calls.begin(), longer.schedule.services[2].calls[1]);
  EXPECT_EQ(stretch_in(kKey, longer.schedule, token_of(kKey, schedule, way)),
            (ticket_stretch{way.departure, stop_index{1}, stop_index{3}}));
}

TEST_F(wire12306_parts, a_passenger_is_known_to_one_account_only) {
  auto const token = token_of(kKey, account_id{7}, passenger_id{99});
  EXPECT_EQ(passenger_in(kKey, account_id{7}, token), passenger_id{99});
  EXPECT_EQ(passenger_in(kKey, account_id{8}, token), std::nullopt);
  EXPECT_EQ(token.back(), 'a') << "some clients cut seat letters and '_' from the end";
  EXPECT_EQ(passenger_in(kKey, account_id{7}, token.substr(0, token.size() - 1)), std::nullopt);
}

TEST_F(wire12306_parts, reads_a_party_as_clients_write_it) {
  auto const two = party_in(
      "O,0,1,张三,1,1101***********011,138****8000,N,f00a_O,0,2,张三,1,1101***********011,,N,f00a");
  ASSERT_TRUE(two);
  ASSERT_EQ(two->size(), 2U);
  EXPECT_EQ(two->at(0).seat, 'O');
  EXPECT_EQ(two->at(0).type, passenger_type::adult);
  EXPECT_EQ(two->at(1).type, passenger_type::child) << "the same card again: a child with them";
  EXPECT_EQ(two->at(1).token, "f00a");
  for (auto const* wrong : {"", "_", "O", "O,0,1", "O,0,9,a,1,b,c,N,d", "OO,0,1,a,1,b,c,N,d",
                            "O,0,1,a,1,b,c,N,d_", "O,0,1,a,1,b,c,N,d,e"}) {
    EXPECT_FALSE(party_in(wrong)) << wrong;
  }
  auto many = std::string{"O,0,1,a,1,b,c,N,d"};
  for (auto i = 0; i < 16; ++i) {
    many += "_O,0,1,a,1,b,c,N,d";
  }
  EXPECT_FALSE(party_in(many));
}

TEST_F(wire12306_parts, reads_who_waits) {
  auto const one = waiting_party_in("1#张三#1#1101***********011#f00a;");
  ASSERT_TRUE(one);
  EXPECT_EQ(one->front().token, "f00a");
  EXPECT_EQ(waiting_party_in("3#a#1#b#c;1#a#1#b#d;")->size(), 2U);
  for (auto const* wrong : {"", ";", "1#a;", "9#a#1#b#c;", "1#a#1#b#c;x"}) {
    EXPECT_FALSE(waiting_party_in(wrong)) << wrong;
  }
}

TEST_F(wire12306_parts, reads_trains_to_wait_for_in_both_spellings) {
  auto other = way;
  other.to = stop_index{1};
  auto const [first, second] =
      std::pair{token_of(kKey, schedule, way), token_of(kKey, schedule, other)};
  auto const both = std::vector<chosen_train>{{way, 'O'}, {other, 'M'}};
  EXPECT_EQ(chosen_trains_in(kKey, schedule, first + "#O|" + second + "#M|"), both);
  EXPECT_EQ(chosen_trains_in(kKey, schedule, first + ",O#" + second + ",M#"), both);
  EXPECT_EQ(chosen_trains_in(kKey, schedule, first + "#O"), (std::vector{both[0]}))
      << "no end mark";
  EXPECT_EQ(chosen_trains_in(kKey, schedule, text_of(kKey, schedule, both)), both);
  EXPECT_EQ(chosen_trains_in(kKey, schedule, "f00#O|" + first + "#|" + second + "#M|"),
            (std::vector{both[1]}))
      << "what is none is passed over";
  auto many = std::string{};
  for (auto i = 0; i < 100; ++i) {
    many += first + "#O|";
  }
  EXPECT_EQ(chosen_trains_in(kKey, schedule, many).size(), kChosenMax);
}

// openssl enc -sm4-ecb -K 7469656b657975616e6b703132333036 ("tiekeyuankp12306"), then base64.
TEST_F(wire12306_parts, a_password_may_come_sealed) {
  EXPECT_EQ(typed_password("plain words"), "plain words");
  EXPECT_EQ(typed_password("@dmJcxbkUobrpi9qq/ScuCg=="), "correct horse");
  EXPECT_EQ(typed_password("@home2026"), "@home2026") << "a password that begins so";
}

}  // namespace
}  // namespace chepiao::test::wire12306_parts_tests
