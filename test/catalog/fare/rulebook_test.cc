#include "catalog/fare/rulebook.h"

#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/feed/import_report.h"
#include "platform/base/bytes.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

service_day day(std::string_view text) {
  return *parse_service_day(text);
}

timetable two_lines() {
  auto t = timetable{};
  t.stations = {
      {"AAA", "A", "", "", "", ""}, {"BBB", "B", "", "", "", ""}, {"XJA", "X", "", "", "", ""}};
  t.build_index();
  return t;
}

service run_of(std::string const& kind, std::string const& number) {
  return {.key = number, .numbers = {number}, .kind = kind, .calls = {}};
}

constexpr auto kAll = R"(
[[set]]
id = 9
name = "all"
valid_from = 2026-01-01
)";

std::string set(int id, std::string const& more) {
  return "[[set]]\nid = " + std::to_string(id) + "\nname = \"n\"\nvalid_from = 2026-01-01\n" +
         more + "\n";
}

std::string why(std::string const& toml) {
  try {
    rulebook::parse(toml, "rules.toml");
  } catch (unusable_feed const& wrong) {
    EXPECT_EQ(wrong.code(), "bad_rules");
    return wrong.what();
  }
  return "read";
}

class chosen_rules : public testing::Test {
 protected:
  int id(service const& s, std::uint32_t from, std::uint32_t to, std::string_view sold) {
    return std::to_underlying(
        book_.choose(s, station_id{from}, station_id{to}, day(sold), schedule_, channel_).id);
  }
  void take(std::string const& toml) {
    book_ = rulebook::parse(toml, "rules.toml");
    book_.bind(schedule_);
  }

  timetable schedule_ = two_lines();
  rulebook book_;
  std::string channel_;
};

TEST_F(chosen_rules, are_those_of_the_day_of_sale) {
  take("extends = \"built-in\"");
  EXPECT_EQ(id(run_of("G", "G1"), 0, 1, "2020-05-09"), 1);
  EXPECT_EQ(id(run_of("G", "G1"), 0, 1, "2020-05-10"), 2);
  EXPECT_EQ(id(run_of("G", "G1"), 0, 1, "2010-01-01"), 2) << "no set is so old";
}

TEST_F(chosen_rules, are_those_of_the_line) {
  take("extends = \"built-in\"");
  EXPECT_EQ(id(run_of("G", "G5601"), 0, 2, "2026-06-01"), 3);
  EXPECT_EQ(id(run_of("G", "G5601"), 2, 0, "2026-06-01"), 3);
  EXPECT_EQ(id(run_of("G", "G5601"), 0, 1, "2026-06-01"), 2);
}

TEST_F(chosen_rules, go_by_kind_number_pair_and_channel) {
  take(set(1, "kinds = [\"D\", \"C*\"]") + set(2, "numbers = [\"G9##\"]") +
       set(3, "pairs = [{ ends = [\"AAA\", \"XJA\"] }]") + set(4, "channel = \"agency\"") + kAll);
  EXPECT_EQ(id(run_of("D", "D1"), 0, 1, "2026-06-01"), 1);
  EXPECT_EQ(id(run_of("C7", "C7"), 0, 1, "2026-06-01"), 1);
  EXPECT_EQ(id(run_of("G", "G901"), 0, 1, "2026-06-01"), 2);
  EXPECT_EQ(id(run_of("G", "G1"), 2, 0, "2026-06-01"), 3);
  EXPECT_EQ(id(run_of("G", "G1"), 2, 1, "2026-06-01"), 9);
  channel_ = "agency";
  EXPECT_EQ(id(run_of("G", "G1"), 2, 1, "2026-06-01"), 4);
}

// The test the issue asks for: the table changes between sale and refund.
TEST_F(chosen_rules, stay_with_the_ticket_when_newer_ones_come) {
  take("extends = \"built-in\"");
  auto const sold =
      book_.choose(run_of("G", "G1"), station_id{0}, station_id{1}, day("2026-06-01"), schedule_)
          .id;
  auto const t = ticket_terms{.price = minor_units{55'300},
                              .departs = instant{std::chrono::days{day("2026-08-20").days}},
                              .travel_day_ends = instant{std::chrono::days{day("2026-08-21").days}},
                              .travel_day = day("2026-08-20"),
                              .marks = {}};
  auto const now = t.departs - std::chrono::hours{49};
  auto const before = refund_fee(*book_.find(sold), t, now);
  take("extends = \"built-in\"\n[[end]]\nid = 2\nvalid_until = 2026-06-30\n" +
       set(100, "[set.refund]\ntiers = [{ at_least = \"0h\", percent = 90 }]\n"));
  EXPECT_EQ(refund_fee(*book_.find(sold), t, now), before);
  auto const& newer =
      book_.choose(run_of("G", "G1"), station_id{0}, station_id{1}, day("2026-07-01"), schedule_);
  EXPECT_EQ(refund_fee(newer, t, now), minor_units{49'770});
}

TEST_F(chosen_rules, know_the_festivals_of_their_book) {
  take(
      "extends = \"built-in\"\n[[festival]]\nname = \"spring_festival\"\n"
      "periods = [{ from = 2030-01-01, until = 2030-01-31 }]");
  EXPECT_THAT(book_.find(rule_set_id{2})->festival_periods,
              ElementsAre(day_range{day("2030-01-01"), day("2030-01-31")}));
  EXPECT_THAT(book_.find(rule_set_id{3})->festival_periods, IsEmpty());
}

TEST(rules_text, is_refused_with_line_and_reason) {
  EXPECT_THAT(why("[[set]\n"), HasSubstr("rules.toml, line 1"));
  EXPECT_THAT(why(""), HasSubstr("one set must be for all sales"));
  EXPECT_THAT(why(set(1, "kinds = [\"G\"]")), HasSubstr("one set must be for all sales"));
  EXPECT_THAT(why(set(1, "valid_until = 2027-01-01")), HasSubstr("without an end"));
  EXPECT_THAT(why(set(1, "valid_until = 2025-01-01")), HasSubstr("before valid_from"));
  EXPECT_THAT(why(set(1, "kind = [\"G\"]")), HasSubstr("kind is not a valid key here"));
  EXPECT_THAT(why(set(0, "")), HasSubstr("id is a whole number from 1 to 65535"));
  EXPECT_THAT(why(set(1, "") + set(1, "")), HasSubstr("line 6, set: id 1 comes twice"));
  EXPECT_THAT(why("extends = \"built-in\"\n" + set(2, "")), HasSubstr("id 2 comes twice"));
  EXPECT_THAT(why("extends = \"mine\"\n"), HasSubstr("extends knows only"));
  EXPECT_THAT(why(set(1, "pairs = [{ ends = [\"A\"] }]")), HasSubstr("ends names two stations"));
  auto const refund = [](std::string const& text) { return why(set(1, "[set.refund]\n" + text)); };
  EXPECT_THAT(refund("tiers = [{ at_least = \"8 days\", percent = 0 }]"), HasSubstr("is a time"));
  EXPECT_THAT(refund("tiers = [{ at_least = \"8d\", percent = 101 }]"), HasSubstr("0 to 100"));
  EXPECT_THAT(refund("tiers = [{ at_least = \"8d\" }]"), HasSubstr("percent is a whole number"));
  EXPECT_THAT(
      refund("tiers = [{ at_least = \"1h\", percent = 0 }, { at_least = \"8d\", percent = 0 }]"),
      HasSubstr("shorter"));
  EXPECT_THAT(refund("rounding = { step = 0, mode = \"up\" }"), HasSubstr("step"));
  EXPECT_THAT(refund("rounding = { step = 1, mode = \"banker\" }"), HasSubstr("banker"));
  EXPECT_THAT(refund("last_moment = \"2d\""), HasSubstr("hours or minutes"));
  EXPECT_THAT(why(set(1, "[set.change]\nfestival = \"easter\"")),
              HasSubstr("easter is not defined"));
  EXPECT_THAT(why(set(1, "[set.change]\ntimes = \"often\"")), HasSubstr("often"));
  EXPECT_THAT(why(std::string{kAll} + "[[end]]\nid = 7\nvalid_until = 2026-02-02"),
              HasSubstr("an end names the id of a set"));
  EXPECT_EQ(why(kAll), "read");
}

class following_book : public testing::Test {
 protected:
  static std::vector<std::string> conflicts(std::string const& before, std::string const& after) {
    return rulebook_conflicts(rulebook::parse(before, "old"), rulebook::parse(after, "new"),
                              day("2026-06-15"));
  }
};

TEST_F(following_book, may_add_sets_and_end_old_ones) {
  auto const before = set(1, "kinds = [\"G\"]\n") + kAll;
  EXPECT_THAT(conflicts(before, before), IsEmpty());
  EXPECT_THAT(conflicts(before, set(5, "kinds = [\"K\"]\n") + before), IsEmpty());
  EXPECT_THAT(conflicts(before, before + "[[end]]\nid = 1\nvalid_until = 2026-06-30\n"), IsEmpty());
}

TEST_F(following_book, must_not_lose_or_change_what_was_in_force) {
  auto const before = set(1, "kinds = [\"G\"]\n") + kAll;
  EXPECT_THAT(conflicts(before, kAll),
              ElementsAre(HasSubstr("set 1 (n) was in force and is missing")));
  EXPECT_THAT(conflicts(before, set(1, "kinds = [\"D\"]\n") + kAll),
              ElementsAre(HasSubstr("differs")));
  EXPECT_THAT(conflicts(before, set(1, "kinds = [\"G\"]\n[set.refund]\nminimum = 1\n") + kAll),
              ElementsAre(HasSubstr("differs")));
  EXPECT_THAT(conflicts(before, before + "[[end]]\nid = 1\nvalid_until = 2026-05-01\n"),
              ElementsAre(HasSubstr("a day that is over")));
}

TEST_F(following_book, may_drop_what_is_still_to_come) {
  auto const future = "[[set]]\nid = 3\nname = \"later\"\nvalid_from = 2026-12-01\n";
  EXPECT_THAT(conflicts(std::string{future} + kAll, kAll), IsEmpty());
}

class rulebook_file : public testing::Test {
 protected:
  test::temporary_folder folder_;
  system_io files_;
};

TEST_F(rulebook_file, comes_back_as_it_was) {
  EXPECT_FALSE(load_rulebook(files_, folder_.path()).has_value());
  auto const book = rulebook::parse(
      "extends = \"built-in\"\n[[end]]\nid = 3\nvalid_until = 2026-12-31\n" + set(77, ""), "mine");
  save_rulebook(files_, folder_.path(), book);
  auto const back = load_rulebook(files_, folder_.path());
  ASSERT_TRUE(back.has_value());
  EXPECT_EQ(back->sources, book.sources);
  EXPECT_THAT(rulebook_conflicts(book, *back, day("2026-06-15")), IsEmpty());
  EXPECT_THAT(rulebook_conflicts(*back, book, day("2026-06-15")), IsEmpty());
  ASSERT_EQ(back->sets.size(), 4U);
  EXPECT_EQ(back->sets.front().id, rule_set_id{77});
  EXPECT_EQ(back->find(rule_set_id{3})->sold.until, day("2026-12-31"));
}

TEST_F(rulebook_file, says_so_when_a_byte_is_wrong) {
  save_rulebook(files_, folder_.path(), rulebook::parse(kAll, "mine"));
  auto const bytes = *files_.read(folder_.path() / "rules.bin", 1 << 20);
  for (auto i = std::size_t{0}; i < bytes.size(); ++i) {
    auto damaged = bytes;
    damaged[i] ^= std::byte{0x10};
    files_.write_atomic(folder_.path() / "rules.bin", damaged);
    EXPECT_THROW(load_rulebook(files_, folder_.path()), corrupt_bytes) << "byte " << i;
  }
}

}  // namespace
}  // namespace chepiao
