#include "sales/quota/quota_reader.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

#include "catalog/fare/toml_values.h"

namespace chepiao {
namespace {

constexpr auto kPlansMax = std::size_t{10'000};
constexpr auto kLinesMax = std::size_t{100};
constexpr auto kStepsMax = std::size_t{20};
constexpr auto kSegmentsMax = std::int64_t{1'000};
constexpr auto kSeatsMax = std::int64_t{60'000};
constexpr auto kHoursMax = std::int64_t{24 * 400};

std::vector<release_step> read_releases(toml_reader const& e) {
  auto steps = std::vector<release_step>{};
  for (auto const& step : e.subtables("release")) {
    step.allow_keys({"hours", "left_percent"});
    auto const before = std::chrono::hours{step.required_number("hours", 0, kHoursMax)};
    auto const left = step.required_number("left_percent", 0, 100);
    if (!steps.empty() && before >= steps.back().before) {
      step.fail("hours fall from one release to the next");
    }
    if (left * 10 > (steps.empty() ? 1000 : steps.back().left_permille)) {
      step.fail("what is left never rises");
    }
    steps.push_back({before, static_cast<std::uint16_t>(left * 10)});
  }
  if (steps.size() > kStepsMax) {
    e.fail("at most 20 releases");
  }
  return steps;
}

}  // namespace

void quota_reader::read_channels(toml_reader const& whole) {
  made_.channels_ = whole.texts("channels");
  auto sorted = made_.channels_;
  std::ranges::sort(sorted);
  if (std::ranges::adjacent_find(sorted) != sorted.end()) {
    whole.fail("a channel comes twice");
  }
  if (made_.channels_.size() >= kChannelsMax) {
    whole.fail("at most 63 channels");
  }
}

std::uint64_t quota_reader::channels_of(toml_reader const& e) const {
  if (!e.has("channels")) {
    return ~std::uint64_t{0};
  }
  auto bits = std::uint64_t{0};
  for (auto const& name : e.texts("channels")) {
    auto const known = made_.channel(name);
    if (!known) {
      e.fail("channel " + name + " is not in the list");
    }
    bits |= std::uint64_t{1} << std::to_underlying(*known);
  }
  return bits;
}

quota_book::line quota_reader::read_line(toml_reader const& e) const {
  e.allow_keys(
      {"class", "part", "boards_at", "min_segments", "channels", "seats", "percent", "release"});
  auto made = quota_book::line{.place_class = e.text("class"),
                               .part = std::nullopt,
                               .boards_at = e.texts("boards_at"),
                               .rule = {}};
  if (auto const ends = e.texts("part"); !ends.empty()) {
    if (ends.size() != 2) {
      e.fail("part names two stations");
    }
    made.part = {ends[0], ends[1]};
  }
  auto& rule = made.rule;
  rule.segments_min = static_cast<std::uint16_t>(e.number("min_segments", 0, kSegmentsMax, 0));
  rule.channels = channels_of(e);
  rule.seats = static_cast<std::uint16_t>(e.number("seats", 0, kSeatsMax, 0));
  rule.permille = static_cast<std::uint16_t>(e.number("percent", 0, 100, 0) * 10);
  rule.releases = read_releases(e);
  if (rule.seats == 0 && rule.permille == 0) {
    e.fail("seats or percent are missing");
  }
  if (rule.segments_min == 0 && made.boards_at.empty() && !e.has("channels")) {
    e.fail("for whom: min_segments, boards_at or channels");
  }
  return made;
}

quota_book::plan quota_reader::read_plan(toml_reader const& e) const {
  e.allow_keys({"name", "version", "kind", "number", "from", "until", "policy", "protect"});
  auto made = quota_book::plan{.name = e.required_text("name"),
                               .version = static_cast<std::uint32_t>(e.required_number(
                                   "version", 1, std::numeric_limits<std::int32_t>::max())),
                               .kind = e.text("kind"),
                               .number = e.text("number"),
                               .from = read_day(e, "from"),
                               .until = read_day(e, "until"),
                               .lines = {}};
  auto const policy = e.text("policy");
  made.uses_bid_prices = policy == "bid_prices";
  if (!made.uses_bid_prices && !policy.empty() && policy != "first_come") {
    e.fail(R"(policy is "first_come" or "bid_prices")");
  }
  if (made.from && made.until && *made.until < *made.from) {
    e.fail("until comes before from");
  }
  for (auto const& line : e.subtables("protect")) {
    made.lines.push_back(read_line(line));
  }
  if (made.lines.size() > kLinesMax) {
    e.fail("at most 100 protections");
  }
  return made;
}

quota_book quota_reader::read(std::string_view toml) {
  auto const table = file_.parse(toml);
  auto const whole = toml_reader{file_, table, "file"};
  whole.allow_keys({"channels", "plan"});
  read_channels(whole);
  for (auto const& e : whole.subtables("plan")) {
    auto plan = read_plan(e);
    auto const same = [&](auto const& other) {
      return other.name == plan.name && other.version == plan.version;
    };
    if (std::ranges::any_of(made_.plans_, same)) {
      e.fail("this version of the plan comes twice");
    }
    made_.plans_.push_back(std::move(plan));
    if (made_.plans_.size() > kPlansMax) {
      e.fail("at most 10,000 plans");
    }
  }
  return std::move(made_);
}

}  // namespace chepiao
