#include "server/storage/backup_generations.h"

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::app::backup_generations_tests {
namespace {

service_day on(char const* date) {
  return parse_service_day(date).value();
}

// The days of a folder's backups, rotated after each new one.
struct history {
  void add(service_day day) {
    days.insert(days.begin(), day);
    auto const verdicts = assign_generations(days, day, counts);
    auto left = std::vector<service_day>{};
    shown.clear();
    for (auto i = std::size_t{0}; i < days.size(); ++i) {
      if (!verdicts[i].is_kept) continue;
      left.push_back(days[i]);
      shown +=
          to_text(days[i]).substr(5) + "xdwm"[std::to_underlying(verdicts[i].generation)] + " ";
    }
    days = left;
  }
  void add_each_day(char const* first, char const* last) {
    for (auto day = on(first); day <= on(last); day = day + 1) {
      add(day);
    }
  }

  generation_counts counts;
  std::vector<service_day> days = {};
  std::string shown = {};
};

TEST(backup_generations, are_only_days_unless_more_is_set) {
  auto folder = history{{.days = 3}};
  folder.add_each_day("2026-01-01", "2026-12-17");
  EXPECT_EQ(folder.shown, "12-17d 12-16d 12-15d ");
}

TEST(backup_generations, are_the_first_of_each_week_and_month) {
  auto folder = history{{.days = 2, .weeks = 3, .months = 3}};
  folder.add_each_day("2026-01-01", "2027-01-07");
  EXPECT_EQ(folder.shown, "01-07d 01-06d 01-04w 01-01m 12-28w 12-21w 12-01m 11-01m ");
}

TEST(backup_generations, outlast_a_pause) {
  auto folder = history{{.days = 3}};
  folder.add_each_day("2026-01-01", "2026-01-09");
  folder.add(on("2026-12-17"));
  EXPECT_EQ(folder.shown, "12-17d 01-09d 01-08d ");
}

TEST(backup_generations, have_few_extra_backups_which_end_with_their_day) {
  auto folder = history{{.days = 2, .months = 1}};
  for (auto const* const date : {"2026-12-01", "2026-12-02"}) {
    folder.add(on(date));
    folder.add(on(date));
    folder.add(on(date));
  }
  EXPECT_EQ(folder.shown, "12-02x 12-02x 12-02d 12-01x 12-01m ");
  folder.add_each_day("2026-12-03", "2026-12-04");
  EXPECT_EQ(folder.shown, "12-04d 12-03d 12-01m ");
}

TEST(backup_generations, give_no_place_to_a_backup_from_a_wrong_clock) {
  auto const days = std::vector{on("2036-12-17"), on("2026-12-17"), on("2026-12-16")};
  auto const verdicts = assign_generations(days, days[1], {.days = 1});
  EXPECT_TRUE(verdicts[0].is_kept);
  EXPECT_TRUE(verdicts[1].is_kept);
  EXPECT_FALSE(verdicts[2].is_kept);
}

}  // namespace
}  // namespace chepiao::app::backup_generations_tests
