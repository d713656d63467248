#include "catalog/routing/change_table.h"

#include <string>

#include <gtest/gtest.h>

#include "catalog/feed/import_report.h"
#include "test/catalog/timetable/tiny_feed.h"

namespace chepiao {
namespace {

class change_table : public testing::Test {
 protected:
  change_table() {
    auto builder = timetable_builder{nullptr, formation_catalog::built_in(), merge_rule::none};
    test::add(builder, test::draft_of(builder, "G1", "Asia/Shanghai",
                                      {{"PEK.N", kNoTime, test::at(8)},
                                       {"PEK.S", test::at(9), test::at(9)},
                                       {"SHA", test::at(12), kNoTime}}));
    schedule = test::finished(builder);
  }

  std::vector<change_rules::row> read(std::string const& text) {
    auto source = text_source{text};
    auto report = import_report{};
    return read_change_table(schedule, {source, "changes.csv", report});
  }
  std::string complaint(std::string const& text) {
    try {
      read(text);
    } catch (unusable_feed const& e) {
      EXPECT_EQ(e.code(), "change_table");
      return e.what();
    }
    return "none";
  }
  station_id station(std::string_view code) { return *schedule.station_by_code(code); }

  timetable schedule;
};

TEST_F(change_table, goes_before_the_defaults) {
  auto rules = change_rules{};
  rules.rows = read("from,to,minutes\nPEK.N,PEK.S,45\nPEK.S,PEK.N,-\nSHA,SHA,20\n");
  EXPECT_EQ(rules.least(schedule, station("PEK.N"), station("PEK.S")), std::chrono::minutes{45});
  EXPECT_EQ(rules.least(schedule, station("PEK.S"), station("PEK.N")), std::nullopt);
  EXPECT_EQ(rules.least(schedule, station("SHA"), station("SHA")), std::chrono::minutes{20});
  EXPECT_EQ(rules.least(schedule, station("PEK.S"), station("PEK.S")), rules.at_station);
  EXPECT_EQ(rules.least(schedule, station("PEK.S"), station("SHA")), std::nullopt);
}

TEST_F(change_table, of_two_rows_for_a_pair_the_last_counts) {
  auto rules = change_rules{};
  rules.rows = read("minutes;to;from\n5;SHA;SHA\n6;SHA;SHA");
  EXPECT_EQ(rules.least(schedule, station("SHA"), station("SHA")), std::chrono::minutes{6});
}

TEST_F(change_table, says_which_line_is_wrong) {
  EXPECT_EQ(complaint("from,to\nSHA,SHA\n"),
            "changes.csv has no column minutes: the header at line 1 is \"from, to\"");
  EXPECT_EQ(complaint("from,to,minutes\nSHA,sha,5\n"),
            "changes.csv:2: no station has the code sha; did you mean \"SHA\"?");
  EXPECT_EQ(complaint("from,to,minutes\nSHA,SHA,5\nSHA,XXX,5\n"),
            "changes.csv:3: no station has the code XXX");
  for (auto const* minutes : {"", "x", "-1", "1441", "5.5"}) {
    EXPECT_EQ(complaint(std::string{"from,to,minutes\nSHA,SHA,"} + minutes + "\n"),
              "changes.csv:2: minutes must be a whole number up to 1440, or - where changing "
            "is not possible");
  }
}

}  // namespace
}  // namespace chepiao
