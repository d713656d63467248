#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/export/native_fares_export.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/feed/toml_text.h"
#include "catalog/timetable/position.h"
#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

// The lines of one TOML table. A value that is the default is left out.
class toml_lines {
 public:
  void put(std::string_view key, std::string_view value) {
    text_ += fmt::format("{} = {}\n", key, value);
  }

  void number(std::string_view key, std::int64_t value, std::int64_t usual) {
    if (value != usual) {
      put(key, std::to_string(value));
    }
  }

  void texts(std::string_view key, std::vector<std::string> const& values) {
    if (!values.empty()) {
      put(key, toml_strings(values));
    }
  }

  void classes(std::vector<place_class_id> const& ids, timetable const& schedule) {
    auto codes = std::vector<std::string>{};
    for (auto const id : ids) {
      codes.push_back(schedule.place_classes[position(id)].code);
    }
    texts("classes", codes);
  }

  void limits(rounding const& how, std::int32_t floor_percent, std::int32_t cap_percent) {
    constexpr auto kModes = std::to_array<std::string_view>({"half_up", "down", "up"});
    if (how != rounding{}) {
      put("rounding",
          fmt::format(R"({{ step = {}, mode = "{}" }})", how.step, enum_entry(kModes, how.mode)));
    }
    number("floor_percent", floor_percent, 0);
    number("cap_percent", cap_percent, executed_rules{}.cap_percent);
  }

  void range(std::string_view key, fare_multiplier::range const& values) {
    auto const open = fare_multiplier::range{};
    auto ends = std::vector<std::string>{};
    if (values.from != open.from) {
      ends.push_back(fmt::format("from = {}", values.from));
    }
    if (values.until != open.until) {
      ends.push_back(fmt::format("until = {}", values.until));
    }
    if (!ends.empty()) {
      put(key, fmt::format("{{ {} }}", fmt::join(ends, ", ")));
    }
  }

  std::string under(std::string_view heading) const {
    return text_.empty() ? "" : std::string{heading} + text_;
  }

 private:
  std::string text_;
};

std::string multiplier_text(fare_multiplier const& m, timetable const& schedule) {
  auto lines = toml_lines{};
  lines.put("group", toml_string(m.group));
  if (!m.name.empty()) {
    lines.put("name", toml_string(m.name));
  }
  lines.put("on", toml_string(m.on == fare_amount::executed ? "executed" : "public"));
  lines.put("permille", std::to_string(m.permille));
  lines.texts("kinds", m.kinds);
  lines.texts("numbers", m.numbers);
  lines.classes(m.classes, schedule);
  auto periods = std::vector<std::string>{};
  for (auto const& [from, until] : m.travel) {
    periods.push_back(fmt::format("{{ from = {}, until = {} }}", to_text(from), to_text(until)));
  }
  if (!periods.empty()) {
    lines.put("travel", fmt::format("[{}]", fmt::join(periods, ", ")));
  }
  if (m.weekdays != fare_multiplier{}.weekdays) {
    auto digits = std::string{};
    for (auto day = 0; day < 7; ++day) {
      digits += ((m.weekdays >> day) & 1) != 0 ? std::to_string(day + 1) : "";
    }
    lines.put("weekdays", toml_string(digits));
  }
  if (!m.departs_s.all()) {
    auto const time = [](std::int32_t s) { return short_clock_cell(std::clamp(s, 0, 86'400)); };
    lines.put("departs", fmt::format(R"({{ from = "{}", until = "{}" }})", time(m.departs_s.from),
                                     time(m.departs_s.until)));
  }
  lines.range("days_ahead", m.days_ahead);
  lines.range("load_permille", m.load_permille);
  return lines.under("\n[[multiplier]]\n");
}

std::string passenger_rule_text(passenger_rule const& r, timetable const& schedule) {
  auto lines = toml_lines{};
  lines.put("type", toml_string(passenger_name(r.type)));
  if (r.sold.from != passenger_rule{}.sold.from) {
    lines.put("valid_from", to_text(r.sold.from));
  }
  if (r.sold.until != kNoLastDay) {
    lines.put("valid_until", to_text(r.sold.until));
  }
  lines.texts("kinds", r.kinds);
  lines.classes(r.classes, schedule);
  lines.put("base", toml_string(r.base == fare_amount::executed ? "executed" : "public"));
  lines.put("percent", std::to_string(r.percents.front()));
  auto parts = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < kFareParts; ++i) {
    if (r.percents[i] != r.percents.front()) {
      parts.push_back(fmt::format("{} = {}", kFarePartNames[i], r.percents[i]));
    }
  }
  if (!parts.empty()) {
    lines.put("parts", fmt::format("{{ {} }}", fmt::join(parts, ", ")));
  }
  lines.limits(r.round, r.floor_percent, r.cap_percent);
  return lines.under("\n[[passenger_rule]]\n");
}

}  // namespace

std::string fare_rules_text(tariff const& prices,
                            timetable const& schedule,
                            std::int32_t usual_step) {
  auto top = toml_lines{};
  if (prices.assumed || !has_prices(prices)) {
    top.put("assumed", prices.assumed ? "true" : "false");
  }
  top.number("rounding_step", prices.rounding_step, usual_step);
  auto executed = toml_lines{};
  executed.limits(prices.executed.round, prices.executed.floor_percent,
                  prices.executed.cap_percent);
  auto out = top.under("") + executed.under("\n[executed]\n");
  for (auto const& multiplier : prices.multipliers) {
    out += multiplier_text(multiplier, schedule);
  }
  for (auto const& rule : prices.rules) {
    out += passenger_rule_text(rule, schedule);
  }
  return out;
}

}  // namespace chepiao
