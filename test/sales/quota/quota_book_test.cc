#include "sales/quota/quota_book.h"

#include <chrono>
#include <fstream>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/feed/import_report.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using std::chrono::hours;

constexpr auto kText = R"(
channels = ["web", "counter"]

[[plan]]
name = "spring"
version = 2
kind = "K"
number = "K7##"
from = 2027-01-20
until = 2027-02-28
[[plan.protect]]
class = "second"
min_segments = 3
percent = 30
release = [{ hours = 72, left_percent = 50 }, { hours = 24, left_percent = 0 }]
[[plan.protect]]
boards_at = ["B", "X"]
part = ["B", "D"]
seats = 40
[[plan.protect]]
boards_at = ["X"]
seats = 1
[[plan.protect]]
class = "sleeper"
min_segments = 1
seats = 1
[[plan.protect]]
part = ["D", "B"]
min_segments = 1
seats = 1

[[plan]]
name = "always"
version = 1
[[plan.protect]]
channels = ["counter"]
seats = 10
)";

// A, B, C, D and B again.
timetable one_line() {
  auto t = timetable{};
  t.zones = {"Asia/Shanghai"};
  t.place_classes = {{"second", "", ""}};
  for (auto const* const code : {"A", "B", "C", "D"}) {
    auto s = station{};
    s.code = code;
    s.name = code;
    t.stations.push_back(s);
  }
  t.calendars = {{.weekdays = 0x7F,
                  .from = service_day{0},
                  .until = service_day{60'000},
                  .added = {},
                  .removed = {}}};
  t.formations.emplace_back();
  auto run = service{};
  run.key = "K701";
  run.numbers = {"K700", "K701"};
  run.kind = "K";
  for (auto const at : {0U, 1U, 2U, 3U, 1U}) {
    run.calls.push_back({.at = station_id{at}, .arrives_s = 0, .departs_s = 0});
  }
  t.services.push_back(run);
  t.build_index();
  return t;
}

service_day day(char const* text) {
  return *parse_service_day(text);
}

TEST(quota_book, speaks_of_stops_and_classes_of_the_run_that_it_fits) {
  auto const book = quota_book::parse(kText, "quotas.toml");
  auto const t = one_line();
  auto const plan = book.plan_for(t, t.services[0], day("2027-01-20"));
  ASSERT_TRUE(plan.has_value());
  EXPECT_EQ(plan->name, "spring");
  EXPECT_EQ(plan->version, 2U);
  ASSERT_EQ(plan->protections.size(), 3U);  // not X, not sleepers
  auto const& distance = plan->protections[0];
  EXPECT_EQ(distance.place_class, place_class_id{0});
  EXPECT_EQ(distance.segments_min, 3);
  EXPECT_EQ(kept_seats(distance, 99, hours{73}), 29);
  EXPECT_EQ(kept_seats(distance, 99, hours{72}), 14);
  EXPECT_EQ(kept_seats(distance, 99, hours{24}), 0);
  auto const& at_b = plan->protections[1];
  EXPECT_EQ(at_b.boards_at, (std::vector{stop_index{1}, stop_index{4}}));
  EXPECT_EQ(at_b.part->from, stop_index{1});
  EXPECT_EQ(at_b.part->to, stop_index{3});
  EXPECT_EQ(plan->protections[2].part->to, stop_index{4});  // D to the second B
}

TEST(quota_book, chooses_the_first_plan_that_fits_kind_number_and_day) {
  auto const book = quota_book::parse(kText, "quotas.toml");
  auto const t = one_line();
  auto const name_of = [&](service const& s, char const* on) {
    return book.plan_for(t, s, day(on))->name;
  };
  EXPECT_EQ(name_of(t.services[0], "2027-02-28"), "spring");
  EXPECT_EQ(name_of(t.services[0], "2027-03-01"), "always");
  EXPECT_EQ(name_of(t.services[0], "2027-01-19"), "always");
  auto other = t.services[0];
  other.numbers = {"K1701"};
  EXPECT_EQ(name_of(other, "2027-02-01"), "always");
  EXPECT_EQ(quota_book{}.plan_for(t, other, day("2027-02-01")), std::nullopt);
}

TEST(quota_book, entitles_unknown_channels_to_nothing_that_is_kept_for_channels) {
  auto const book = quota_book::parse(kText, "quotas.toml");
  EXPECT_EQ(book.channel("counter"), channel_id{1});
  EXPECT_EQ(book.channel("pigeon"), std::nullopt);
  auto const t = one_line();
  auto const quota = static_quota{*book.plan_for(t, t.services[0], day("2027-06-01"))};
  auto const open = [&](char const* channel) {
    return quota.admitted(untouched_view{4, 50}, place_class_id{0},
                          {.stops = {stop_index{0}, stop_index{1}},
                           .channel = book.channel_or_other(channel),
                           .before_departure = hours{1}});
  };
  EXPECT_EQ(open("counter"), 50);
  EXPECT_EQ(open("web"), 40);
  EXPECT_EQ(open("pigeon"), 40);
}

std::string refusal_of(std::string const& text) {
  try {
    quota_book::parse(text, "quotas.toml");
  } catch (unusable_feed const& wrong) {
    EXPECT_EQ(wrong.code(), "bad_quotas");
    return wrong.what();
  }
  return "";
}

TEST(quota_book, is_refused_with_line_and_reason) {
  auto const head = std::string{"channels = [\"web\"]\n[[plan]]\nname = \"p\"\nversion = 1\n"};
  auto const protect = head + "[[plan.protect]]\n";
  auto const cases = std::vector<std::pair<std::string, char const*>>{
      {"channels = [\"a\", \"a\"]", "a channel comes twice"},
      {"colour = 1", "colour"},
      {"[[plan]]\nversion = 1", "name"},
      {head + "from = 2027-02-01\nuntil = 2027-01-01", "until comes before from"},
      {head + "[[plan]]\nname = \"p\"\nversion = 1", "comes twice"},
      {protect + "seats = 1", "for whom"},
      {protect + "min_segments = 1", "seats or percent"},
      {protect + "min_segments = 1\npercent = 101", "percent"},
      {protect + "channels = [\"pigeon\"]\nseats = 1", "pigeon"},
      {protect + "min_segments = 1\nseats = 1\npart = [\"A\"]", "two stations"},
      {protect + "min_segments = 1\nseats = 1\nminimum = 3", "minimum"},
      {protect + "min_segments = 1\nseats = 1\nrelease = [{hours = 1, left_percent = 0}, "
                 "{hours = 2, left_percent = 0}]",
       "hours fall"},
      {protect + "min_segments = 1\nseats = 1\nrelease = [{hours = 2, left_percent = 10}, "
                 "{hours = 1, left_percent = 20}]",
       "never rises"},
      {"[[plan", "quotas.toml"}};
  for (auto const& [text, why] : cases) {
    auto const said = refusal_of(text);
    EXPECT_THAT(said, testing::HasSubstr(why)) << text;
    EXPECT_THAT(said, testing::HasSubstr("line")) << text;
  }
}

TEST(quota_book, is_the_one_in_the_documentation) {
  auto const file = std::filesystem::path{CHEPIAO_SOURCE_DIR} / "docs/reference/quota-format.md";
  auto in = std::ifstream{file};
  auto toml = std::string{};
  for (auto text = std::string{}; std::getline(in, text) && !text.starts_with("## ");) {
    if (text.starts_with("    ")) {
      toml += text.substr(4) + '\n';
    }
  }
  auto const book = quota_book::parse(toml, "quota-format.md");
  ASSERT_EQ(book.plans().size(), 1U);
  EXPECT_EQ(book.plans()[0].lines.size(), 4U);
}

TEST(quota_book, is_empty_without_a_file_and_refused_without_the_one_that_was_named) {
  EXPECT_TRUE(quota_book::load(std::nullopt).plans().empty());
  auto const folder = test::temporary_folder{};
  EXPECT_THROW(quota_book::load(folder.path() / "none.toml"), unusable_feed);
}

}  // namespace
}  // namespace chepiao
