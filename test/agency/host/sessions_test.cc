#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "platform/text/utf8.h"
#include "test/agency/host/host_desk.h"

namespace chepiao::test {
namespace {

constexpr auto kWang = host_desk::kWang;
constexpr auto kLi = host_desk::kLi;

// One for G1 in three days, all but its end.
constexpr auto kBooking =
    "SS:G1/O/25NOV/BJPSHH/1\nNM1ZHANG/SAN\nSSR FOID CR HK/PPE12345678/P1\nCT13800000000\nRMK T-17";

std::string value_in(host::screen const& shown, std::string_view name) {
  auto const data = boost::json::parse(shown.data).as_object();
  auto const* const found = data.if_contains(name);
  return found != nullptr && found->is_string() ? std::string{found->as_string()} : std::string{};
}

class host_sessions : public testing::Test {
 protected:
  host_sessions() {
    desk.type(kWang, "SI:BJP001");
    desk.type(kLi, "SI");
    desk.pay_in(101, 100'000);
  }
  std::string book(std::string key = {}) {
    EXPECT_EQ(desk.type(kWang, kBooking).code, "ok");
    auto const shown = desk.type(kWang, "@", std::move(key));
    EXPECT_EQ(shown.code, "ok") << shown.text;
    return value_in(shown, "pnr");
  }
  std::uint64_t sold() const { return desk.tickets_of_first_train(); }

  host_desk desk;
};

TEST_F(host_sessions, hold_seats_at_the_end_and_not_before) {
  EXPECT_EQ(desk.type(kWang, kBooking).code, "ok");
  EXPECT_EQ(sold(), 0U);
  EXPECT_EQ(desk.type(kWang, "@").code, "ok");
  EXPECT_EQ(sold(), 1U);
}

TEST_F(host_sessions, book_once_under_a_key_however_often_they_are_asked) {
  auto const pnr = book("T-17");
  EXPECT_EQ(value_in(desk.type(kWang, "@", "T-17"), "pnr"), pnr);  // the answer was lost
  EXPECT_EQ(book("T-17"), pnr);                                    // all was typed again
  desk.restart();
  desk.type(kWang, "SI:BJP001");
  EXPECT_EQ(value_in(desk.type(kWang, "#KEY:T-17\n@"), "pnr"), pnr);
  desk.type(kWang, "#KEY:");
  EXPECT_EQ(book("T-17"), pnr);
  EXPECT_EQ(sold(), 1U);
}

TEST_F(host_sessions, do_not_tell_of_a_booking_that_was_released) {
  book("T-17");
  desk.advance(seconds{3 * 3600});
  desk.type(kWang, "SI:BJP001");
  EXPECT_EQ(desk.type(kWang, "@", "T-17").code, "hold_expired");
}

TEST_F(host_sessions, refund_once_however_often_they_are_asked) {
  auto const pnr = book();
  EXPECT_EQ(desk.type(kWang, "RT" + pnr + "\nETDZ:1").code, "ok");
  EXPECT_EQ(desk.type(kWang, "TRFD:CN/" + pnr + "/D", "T-21").code, "ok");
  EXPECT_EQ(desk.type(kWang, "TRFD:CN/" + pnr + "/D", "T-21").code, "ok");
  EXPECT_EQ(desk.type(kWang, "TRFD:CN/" + pnr + "/D", "T-22").code, "no_ticket");
}

TEST_F(host_sessions, cut_no_character_in_two) {
  desk.type(kWang, kBooking);
  EXPECT_TRUE(is_utf8(desk.type(kWang, "SSR 轮椅").text));
}

TEST_F(host_sessions, refuse_a_key_for_something_else) {
  book("T-17");
  desk.type(kWang, "SS:G103/O/25NOV/BJPSHH/1\nNM1LI/SI\nSSR FOID CR HK/PPE7654321/P1\nCT1");
  EXPECT_EQ(desk.type(kWang, "@", "T-17").code, "idempotency_key_reused");
}

TEST_F(host_sessions, pay_once_however_often_they_are_asked) {
  auto const pnr = book();
  auto const first = desk.type(kWang, "RT" + pnr + "\nETDZ:1", "T-18");
  EXPECT_EQ(first.code, "ok") << first.text;
  auto const second = desk.type(kWang, "RT" + pnr + "\nETRY:1", "T-18");
  EXPECT_EQ(second.text, first.text);
  EXPECT_EQ(desk.type(kWang, "ETDZ:1", "T-18").text, first.text) << "with nothing at hand";
  EXPECT_EQ(desk.type(kWang, "ETDZ:1", "T-20").code, "no_pnr");
  EXPECT_EQ(desk.type(kWang, "RT" + pnr + "\nETDZ:1", "T-19").code, "ticketed_already");
  EXPECT_EQ(value_in(desk.type(kWang, "TOL"), "balance"), "800.00");
}

TEST_F(host_sessions, know_of_no_booking_that_the_core_never_made) {
  EXPECT_EQ(desk.type(kWang, kBooking).code, "ok");
  desk.sales->stop();
  EXPECT_EQ(desk.type(kWang, "@", "T-17").code, "stopping");  // written down, but not done
  desk.restart();
  desk.type(kWang, "SI:BJP001");
  EXPECT_EQ(desk.type(kWang, "RTR:T-17").code, "no_pnr");
  EXPECT_EQ(desk.type(kWang, "@", "T-17").code, "no_pnr");
  auto const pnr = book("T-17");  // asked for again it is made
  EXPECT_EQ(sold(), 1U);
  desk.advance(seconds{30 * 3600});
  desk.desk->tidy();
  desk.type(kWang, "SI:BJP001");
  EXPECT_EQ(desk.type(kWang, "RT" + pnr).code, "ok");  // expired, but it was there
}

TEST_F(host_sessions, forget_what_nobody_ended_in_time) {
  desk.type(kWang, kBooking);
  desk.advance(seconds{601});
  EXPECT_EQ(desk.type(kWang, "@").code, "idle");
  EXPECT_EQ(desk.type(kWang, "@").code, "no_pnr");
}

TEST_F(host_sessions, do_one_thing_at_a_time) {
  auto shown = std::vector<host::screen>{};
  auto const ask = [&](std::string terminal) {
    desk.desk->type({.at = {.user = kWang, .terminal = std::move(terminal)}, .text = "TIME"},
                    [&](host::screen s) { shown.push_back(std::move(s)); });
  };
  desk.works = host_desk::pace::later;
  ask("T1");
  ask("T1");
  ASSERT_EQ(shown.size(), 1U);
  EXPECT_EQ(shown[0].code, "in_progress");
  ask("T2");  // another session
  ASSERT_EQ(desk.waiting.size(), 2U);
  desk.waiting[0]();
  desk.waiting.clear();  // dropped undone: the session is free all the same
  desk.works = host_desk::pace::at_once;
  ask("T1");
  ask("T2");
  ASSERT_EQ(shown.size(), 4U);
  EXPECT_EQ(shown[3].code, "ok");
}

TEST_F(host_sessions, say_at_once_that_there_is_too_much_to_do) {
  desk.works = host_desk::pace::never;
  EXPECT_EQ(desk.type(kWang, "TIME").code, "overloaded");
  desk.works = host_desk::pace::at_once;
  EXPECT_EQ(desk.type(kWang, "TIME").code, "ok");
}

TEST_F(host_sessions, end_with_the_right_to_work_for_the_office) {
  EXPECT_EQ(desk.type(kWang, "TOL").code, "ok");
  desk.offices.grants.clear();
  EXPECT_EQ(desk.type(kWang, "TOL").code, "office");
}

TEST_F(host_sessions, hide_people_from_offices_that_may_only_read) {
  auto const pnr = book();
  EXPECT_EQ(desk.type(kLi, "RT" + pnr).code, "needs_authority");
  EXPECT_EQ(desk.type(kWang, "RT" + pnr + "\nRMK TJ AUTH SHH002\n@").code, "ok");
  auto const seen = desk.type(kLi, "RT" + pnr);
  EXPECT_EQ(seen.code, "ok");
  for (auto const* secret : {"E12345678", "13800000000"}) {
    EXPECT_EQ((seen.text + seen.data).find(secret), std::string::npos) << seen.text;
  }
  for (auto const* typed : {"ETDZ:1", "XEPNR@", "RMK MINE", "XE5"}) {
    EXPECT_EQ(desk.type(kLi, typed).code, "authority") << typed;
  }
}

// A task may ask for any word that can be a PNR.
TEST_F(host_sessions, take_no_name_for_a_pnr) {
  desk.type(kWang, "SS:G1/O/25NOV/BJPSHH/1\nNM1OLIVIA\nSSR FOID CR HK/PPE12345678/P1\nCT1\n@");
  EXPECT_EQ(desk.type(kWang, "RTOLIVIA").code, "no_pnr");
  EXPECT_EQ(desk.type(kWang, "RT:OLIVIA/25NOV").code, "ok");
}

// Both offices buy with one account, and so have the same keys.
TEST_F(host_sessions, tell_another_office_nothing_under_the_same_key) {
  desk.offices.grants[2].second.account = account_id{101};
  desk.type(kWang, "SS:G1/O/25NOV/BJPSHH/2\nNM1张三1李四\nCT1");
  desk.type(kWang, "SSR FOID CR HK/PPE12345678/P1\nSSR FOID CR HK/PPE12345679/P2");
  auto const pnr = value_in(desk.type(kWang, "@"), "pnr");
  EXPECT_EQ(desk.type(kWang, "RT" + pnr + "\nETDZ:1").code, "ok");
  EXPECT_EQ(desk.type(kWang, "RT" + pnr + "\nSP1\n@", "shared").code, "ok");
  EXPECT_EQ(desk.type(kWang, "@", "shared").code, "ok");  // the answer was lost
  auto const seen = desk.type(kLi, "@", "shared");
  EXPECT_EQ(seen.code, "needs_authority") << seen.text;
}

TEST_F(host_sessions, leave_room_for_others) {
  auto const code_at = [&](int number) {
    auto code = std::string{};
    desk.desk->type(
        {.at = {.user = kWang, .terminal = "W" + std::to_string(number)}, .text = "TIME"},
        [&](host::screen const& s) { code = s.code; });
    return code;
  };
  for (auto i = 0; i < 31; ++i) {  // and the one that is open already
    EXPECT_EQ(code_at(i), "ok") << i;
  }
  EXPECT_EQ(code_at(31), "too_many_sessions");
  EXPECT_EQ(desk.type(kLi, "TIME").code, "ok");
  desk.advance(seconds{601});
  desk.desk->tidy();
  EXPECT_EQ(desk.desk->count().sessions, 0U);
}

// However many people type, an office's own machines go on.
TEST_F(host_sessions, leave_room_for_terminals) {
  auto const code_for = [&](account_id who, std::string terminal) {
    auto code = std::string{};
    desk.desk->type({.at = {.user = who, .terminal = std::move(terminal)}, .text = "TIME"},
                    [&](host::screen const& s) { code = s.code; });
    return code;
  };
  desk.offices.terminal = account_id{7};
  auto last = std::uint64_t{1000};
  while (code_for(account_id{last}, "WEB") == "ok") {
    ++last;
  }
  EXPECT_GT(last, 4'000U);
  EXPECT_EQ(code_for(account_id{last}, "WEB"), "too_many_sessions");
  EXPECT_EQ(code_for(desk.offices.terminal, "AGENT"), "ok");
}

TEST_F(host_sessions, tell_of_a_change_that_came_between) {
  auto const pnr = book();
  desk.type(kWang, "RT" + pnr + "\nRMK ONE");
  auto const other = host::workplace{.user = kWang, .terminal = "T2"};
  desk.desk->type({.at = other, .text = "SI:BJP001\nRT" + pnr + "\nRMK TWO\n@"},
                  [](host::screen const& s) { EXPECT_EQ(s.code, "ok"); });
  EXPECT_EQ(desk.type(kWang, "@").code, "modified");
}

TEST_F(host_sessions, number_elements_alike_on_every_page) {
  auto const pnr = book();
  auto remarks = "RT" + pnr;
  for (auto i = 0; i < 30; ++i) {
    remarks += "\nRMK NUMBER " + std::to_string(i);
  }
  auto const shown = desk.type(kWang, remarks);
  EXPECT_EQ(shown.pages, 2);
  EXPECT_TRUE(shown.text.ends_with(" +"));
  auto const next = desk.type(kWang, "PN");
  EXPECT_EQ(next.page, 2);
  auto const line = next.text.find("NUMBER 29");
  auto const number = next.text.substr(next.text.rfind('\n', line) + 1, 2);
  EXPECT_EQ(desk.type(kWang, "PF\nXE" + number + "\nPN1").text.find("NUMBER 29"),
            std::string::npos);
  EXPECT_EQ(desk.type(kWang, "PN1").pages, 1);
}

TEST_F(host_sessions, take_no_endless_texts) {
  EXPECT_EQ(desk.type(kWang, std::string(host::kTextMax + 1, 'A')).code, "format");
  auto many = std::string{};
  for (auto i = 0; i < 33; ++i) {
    many += "TIME^";
  }
  EXPECT_EQ(desk.type(kWang, many).code, "too_much");
}

}  // namespace
}  // namespace chepiao::test
