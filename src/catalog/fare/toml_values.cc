#include "catalog/fare/toml_values.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/text/scan.h"

namespace chepiao {
namespace {

std::optional<lead_time> parse_lead(std::string_view text) {
  constexpr auto kMax = 10'000;
  auto const digits = std::min(text.find_first_not_of("-0123456789"), text.size());
  auto const amount = parse_non_negative(text.substr(0, digits)).value_or(kMax + 1);
  if (amount > kMax) {
    return std::nullopt;
  }
  auto const unit = text.substr(digits);
  if (unit == "d") return lead_time{.days = amount};
  if (unit == "h") return lead_time{.time = seconds{amount * 3600}};
  if (unit == "min") return lead_time{.time = seconds{amount * 60}};
  return std::nullopt;
}

}  // namespace

std::optional<service_day> read_day(toml_reader const& e, std::string_view key) {
  if (!e.has(key)) {
    return std::nullopt;
  }
  auto const value = e.table()[key].value_exact<toml::date>();
  auto const made = value ? parse_service_day(fmt::format("{:04}-{:02}-{:02}", value->year,
                                                          value->month, value->day))
                          : std::nullopt;
  if (!made) {
    e.fail(fmt::format("{} is a date: 2026-11-22", key));
  }
  return made;
}

std::optional<lead_time> read_lead(toml_reader const& e, std::string_view key) {
  if (!e.has(key)) {
    return std::nullopt;
  }
  auto const made = parse_lead(e.text(key));
  if (!made) {
    e.fail(fmt::format("{} is a time: \"8d\", \"48h\" or \"30min\"", key));
  }
  return made;
}

std::vector<day_range> read_periods(toml_reader const& e, std::string_view key) {
  auto made = std::vector<day_range>{};
  for (auto const& period : e.subtables(key)) {
    period.allow_keys({"from", "until"});
    auto const from = read_day(period, "from");
    auto const until = read_day(period, "until");
    if (!from || !until || *until < *from) {
      period.fail("a period has two days, from and until");
    }
    made.push_back({*from, *until});
  }
  return made;
}

rounding read_rounding(toml_reader const& e, std::string_view key, rounding otherwise) {
  auto const entry = e.subtable(key);
  if (!entry) {
    return otherwise;
  }
  entry->allow_keys({"step", "mode"});
  constexpr auto kStepMax = 1'000'000;
  return {.step = static_cast<std::int32_t>(entry->required_number("step", 1, kStepMax)),
          .mode = entry->one_of<rounding_mode>("mode", {{"half_up", rounding_mode::half_up},
                                                        {"down", rounding_mode::down},
                                                        {"up", rounding_mode::up}})};
}

}  // namespace chepiao
