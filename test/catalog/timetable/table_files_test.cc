#include "catalog/feed/table_files.h"

#include <gtest/gtest.h>

namespace chepiao::table_files_test {
namespace {

std::string found_among(std::vector<std::string> const& names,
                        std::string_view wanted = "fares.csv") {
  try {
    return find_table(names, wanted).value_or("");
  } catch (unusable_feed const& refusal) {
    return refusal.code();
  }
}

TEST(table_files, finds_a_table_in_any_case_and_format) {
  for (auto const* name : {"FARES.CSV", "fares.txt", "Fares.xlsx", "fares.csv.txt", "fares.xls"}) {
    EXPECT_EQ(found_among({"area_fares.csv", name, "fares.toml", "~$fares.xlsx"}), name);
  }
  EXPECT_EQ(found_among({"fares.toml", "fares.csv.bak"}), "");
  EXPECT_EQ(found_among({"network.csv", "Network.toml.txt"}, "network.toml"), "Network.toml.txt");
}

TEST(table_files, refuses_to_choose_between_equals) {
  EXPECT_EQ(found_among({"fares.csv", "fares.xlsx"}), "ambiguous_table");
  EXPECT_EQ(found_among({"FARES.csv", "Fares.csv"}), "ambiguous_table");
  EXPECT_EQ(found_among({"Fares.csv", "fares.csv", "fares.ods", "fares.txt"}), "fares.csv");
}

TEST(table_files, reports_unread_files_with_the_nearest_name) {
  auto const names =
      std::vector<std::string>{"STOPS.csv", "fare.csv", "logo.png", "\xCB\xB5\xC3\xF7.txt"};
  auto const known = std::vector<std::string_view>{"stops.csv", "fares.csv"};
  auto report = import_report{};
  report_unknown_files(names, known, report);
  ASSERT_EQ(report.notes.size(), 2U);
  EXPECT_EQ(report.notes[0].file, "fare.csv");
  EXPECT_EQ(report.notes[0].detail, "the file is not read; the nearest known name is fares.csv");
  EXPECT_EQ(report.notes[1].file, "说明.txt");
  EXPECT_EQ(report.notes[1].detail, "the file is not read");
}

}  // namespace
}  // namespace chepiao::table_files_test
