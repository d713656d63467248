#include "catalog/import/native_days.h"

#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/catalog/timetable/tiny_feed.h"

namespace chepiao::native_days_tests {
namespace {

using testing::HasSubstr;

// The days of the month on which it runs in June 2026, which begins on a Monday; or the error.
std::string in_june(std::string_view text, int days = 14) {
  auto const calendar = parse_days(text);
  if (!calendar) {
    return calendar.error();
  }
  auto out = std::string{};
  for (auto i = 0; i < days; ++i) {
    if (calendar->runs_on(test::day("2026-06-01") + i)) {
      out += (out.empty() ? "" : " ") + std::to_string(i + 1);
    }
  }
  return out;
}

TEST(day_lists, keep_every_weekday) {
  for (auto const* const text : {"12345",
                                 "1 2 3 4 5",
                                 "1,2,3,4,5",
                                 "1、2、3、4、5",
                                 "１２３４５",
                                 "1-5",
                                 "1 - 5",
                                 "1~3 45",
                                 "1/2/3/4/5",
                                 "12345.0",
                                 "12345,00",
                                 "12,345",
                                 "Mon-Fri",
                                 "MON to FRI",
                                 "Mo–Fr",
                                 "weekdays",
                                 "Monday, Tuesday; Wed Thurs Fri",
                                 "周一至周五",
                                 "星期一到五",
                                 "周一二三四五",
                                 "周一，周二，周三，周四，周五"}) {
    EXPECT_EQ(in_june(text, 7), "1 2 3 4 5") << text;
  }
  EXPECT_EQ(in_june("Fri-Mon", 7), "1 5 6 7");
  EXPECT_EQ(in_june("周六日", 7), "6 7");
  EXPECT_EQ(in_june("1123", 7), "1 2 3");
  EXPECT_EQ(in_june("6.7", 7), "6 7");
  EXPECT_EQ(in_june("Daily", 7), "1 2 3 4 5 6 7");
}

TEST(day_lists, take_ranges_as_people_write_them) {
  for (auto const* const range :
       {"2026-06-02..2026-06-04", "2026/6/2-2026/6/4", "2026-06-02-2026-06-04",
        "2026-06-02 - 2026-06-04", "20260602~20260604", "2026年6月2日至2026年6月4日",
        "2026.6.2..2026.6.4", "2026-06-02 to 2026-06-04"}) {
    EXPECT_EQ(in_june(std::string{"daily "} + range), "2 3 4") << range;
  }
}

TEST(day_lists, keep_every_range_and_date) {
  EXPECT_EQ(in_june("daily 2026-06-10..2026-06-11 2026-06-02..2026-06-03"), "2 3 10 11");
  EXPECT_EQ(in_june("daily 2026-06-02..2026-06-05 2026-06-03..2026-06-04"), "2 3 4 5");
  EXPECT_EQ(in_june("daily -2026-06-02..2026-06-13 +2026/6/9"), "1 9 14");
  EXPECT_EQ(in_june("daily -2026-06-02 - 2026-06-13"), "1 14");
  EXPECT_EQ(in_june("+2026-06-02 - 2026-06-04"), "2 3 4");
  EXPECT_EQ(in_june("+2026-06-09 2026-06-01..2026-06-30"), "9");
  EXPECT_EQ(in_june("+2026-06-09，+2026-06-03"), "3 9");
  EXPECT_EQ(in_june("1 - 2026-06-08 + 2026-06-09"), "1 9");
}

TEST(day_lists, name_the_item_that_is_ambiguous) {
  EXPECT_THAT(in_june("1 2 Wdn"), HasSubstr(R"(days "wdn" is not a weekday)"));
  EXPECT_THAT(in_june("1111111"), HasSubstr("is not a weekday"));
  EXPECT_THAT(in_june("工作日"), HasSubstr("is not a weekday"));
  EXPECT_THAT(in_june("2026/1/5"), HasSubstr("without a sign"));
  EXPECT_THAT(in_june("daily -01/02/2026"), HasSubstr(R"(days "-01/02/2026")"));
  EXPECT_THAT(in_june("2026-06-02..2026-06-03"), HasSubstr("no day of the week"));
  EXPECT_THAT(in_june("daily - 2026-06-02 - 2026-06-04"), HasSubstr("a range or two dates"));
  EXPECT_THAT(in_june("12345 2026-06-01..2026-06-07 67 2026-06-08..2026-06-14"),
              HasSubstr("one service for each range"));
  EXPECT_THAT(in_june("daily -1970-01-01..2199-12-31"), HasSubstr("more than 10,000"));
}

}  // namespace
}  // namespace chepiao::native_days_tests
