#include "retail/documents/calendar_file.h"

#include <sstream>

#include <gtest/gtest.h>

#include "test/retail/documents/some_tickets.h"

namespace chepiao {
namespace {

std::string calendar_with(paper_order const& order, paper_language language) {
  auto const leg = calendar_event{.id = order.tickets.front().number, .tickets = order.tickets};
  return calendar_of({.reference = "K7M2QX"}, std::span{&leg, 1}, language);
}

TEST(calendar_file, has_one_event_for_who_travels_together) {
  auto const text = calendar_with(test::some_order(3), paper_language::en);
  auto unfolded = text;
  for (auto at = unfolded.find("\r\n "); at != std::string::npos; at = unfolded.find("\r\n ")) {
    unfolded.erase(at, 3);
  }
  EXPECT_TRUE(unfolded.contains("\\nBooking ref. K7M2QX\r\n")) << unfolded;
  EXPECT_EQ(text.find("BEGIN:VEVENT"), text.rfind("BEGIN:VEVENT"));
  EXPECT_NE(text.find("DTSTART:20261122T000000Z"), std::string::npos) << text;
  EXPECT_NE(text.find("SUMMARY:G1 北京南 - 上海虹桥"), std::string::npos);
  EXPECT_TRUE(text.ends_with("END:VCALENDAR\r\n"));
}

TEST(calendar_file, has_no_line_longer_than_the_format_allows) {
  auto order = test::some_order(1);
  order.tickets[0].from =
      std::string(40, 'x') + "，一个名字很长很长很长很长很长很长很长很长的车站; \\";
  auto lines = std::istringstream{calendar_with(order, paper_language::zh)};
  for (auto line = std::string{}; std::getline(lines, line);) {
    EXPECT_LE(line.size(), 76U + 1U) << line;  // a carriage return ends it
  }
}

}  // namespace
}  // namespace chepiao
