#include "catalog/timetable/sale_times.h"

#include <string>

#include <gtest/gtest.h>

#include "catalog/feed/import_report.h"
#include "test/catalog/timetable/tiny_feed.h"

namespace chepiao {
namespace {

class sale_times : public testing::Test {
 protected:
  sale_times() {
    auto builder = timetable_builder{nullptr, formation_catalog::built_in(), merge_rule::none};
    test::add(builder,
              test::draft_of(builder, "G1", "Asia/Shanghai",
                             {{"PEK.N", kNoTime, test::at(8)}, {"SHA", test::at(12), kNoTime}}));
    schedule = test::finished(builder);
  }
  std::vector<seconds> read(std::string const& text) {
    auto source = text_source{text};
    return read_sale_times(schedule, {source, "times.csv", report});
  }
  std::string complaint(std::string const& text) {
    try {
      read(text);
    } catch (unusable_feed const& e) {
      EXPECT_EQ(e.code(), "sale_times");
      return e.what();
    }
    return "none";
  }

  timetable schedule;
  import_report report;
};

TEST_F(sale_times, stand_by_station_and_are_midnight_for_others) {
  auto const times = read("station,time\nSHA,14:30\n");
  ASSERT_EQ(times.size(), schedule.stations.size());
  auto const at = [&](char const* code) {
    return times[std::to_underlying(*schedule.station_by_code(code))];
  };
  EXPECT_EQ(at("SHA"), std::chrono::minutes{14 * 60 + 30});
  EXPECT_EQ(at("PEK.N"), seconds{0});
  EXPECT_EQ(read("station,time\nSHA,8:05\n")[std::to_underlying(*schedule.station_by_code("SHA"))],
            std::chrono::minutes{8 * 60 + 5});
}

TEST_F(sale_times, are_read_as_spreadsheets_write_them) {
  auto const clean = read("station,time\nSHA,14:30\n");
  for (auto const* time : {"14:30:00", "2:30:00 PM", "１４：３０"}) {
    EXPECT_EQ(read(std::string{"起售时间\rStation;Time\rＳＨＡ;"} + time), clean) << time;
  }
}

TEST_F(sale_times, report_a_station_with_two_times) {
  read("station,time\nSHA,14:30\nSHA,14:30\nSHA,15:00\n");
  ASSERT_EQ(report.notes.size(), 1U);
  EXPECT_EQ(report.notes[0].line, 4U);
}

TEST_F(sale_times, say_which_line_is_wrong) {
  EXPECT_EQ(complaint("station\nSHA\n"),
            "times.csv has no column time: the header at line 1 is \"station\"");
  EXPECT_EQ(complaint("station,time\nXXX,08:00\n"), "times.csv:2: no station has the code XXX");
  for (auto const* wrong : {"24:00", "8", "08:60", "08:5", "-1:00", "08:00:30", ""}) {
    EXPECT_EQ(complaint(std::string{"station,time\nSHA,"} + wrong + "\n"),
              "times.csv:2: a time is HH:MM, up to 23:59")
        << wrong;
  }
}

}  // namespace
}  // namespace chepiao
