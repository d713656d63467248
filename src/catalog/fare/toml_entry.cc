#include "catalog/fare/toml_entry.h"

#include <algorithm>
#include <array>
#include <charconv>

#include <fmt/format.h>

#include "catalog/feed/import_report.h"

namespace chepiao {
namespace {

std::optional<lead_time> parse_lead(std::string_view text) {
  auto amount = std::int32_t{0};
  auto const* const last = text.data() + text.size();
  auto const [end, error] = std::from_chars(text.data(), last, amount);
  constexpr auto kMax = 10'000;
  if (error != std::errc{} || amount < 0 || amount > kMax) {
    return std::nullopt;
  }
  auto const unit = std::string_view{end, last};
  if (unit == "d") return lead_time{.days = amount};
  if (unit == "h") return lead_time{.time = seconds{amount * 3600}};
  if (unit == "min") return lead_time{.time = seconds{amount * 60}};
  return std::nullopt;
}

}  // namespace

toml_entry::toml_entry(file const& f, toml::table const& table, std::string what)
    : file_{f}, table_{table}, what_{std::move(what)} {}

void toml_entry::fail(std::string const& why) const {
  throw unusable_feed{file_.code, fmt::format("{}, line {}, {}: {}", file_.name,
                                              table_.source().begin.line, what_, why)};
}

void toml_entry::knows(std::initializer_list<std::string_view> keys) const {
  for (auto const& [key, value] : table_) {
    if (std::ranges::find(keys, key.str()) == keys.end()) {
      fail(fmt::format("{} is not known here", key.str()));
    }
  }
}

std::string toml_entry::text(std::string_view key, std::string_view otherwise) const {
  if (!has(key)) {
    return std::string{otherwise};
  }
  auto value = table_[key].value_exact<std::string>();
  if (!value) {
    fail(fmt::format("{} is a text", key));
  }
  return *std::move(value);
}

std::string toml_entry::required_text(std::string_view key) const {
  auto value = text(key);
  if (value.empty()) {
    fail(fmt::format("{} is missing", key));
  }
  return value;
}

std::int64_t toml_entry::number(std::string_view key,
                                std::int64_t min,
                                std::int64_t max,
                                std::int64_t otherwise) const {
  return has(key) ? required_number(key, min, max) : otherwise;
}

std::int64_t toml_entry::required_number(std::string_view key,
                                         std::int64_t min,
                                         std::int64_t max) const {
  auto const value = table_[key].value_exact<std::int64_t>();
  if (!value || *value < min || *value > max) {
    fail(fmt::format("{} is a whole number from {} to {}", key, min, max));
  }
  return *value;
}

std::optional<service_day> toml_entry::day(std::string_view key) const {
  if (!has(key)) {
    return std::nullopt;
  }
  auto const value = table_[key].value_exact<toml::date>();
  auto const made = value ? parse_service_day(fmt::format("{:04}-{:02}-{:02}", value->year,
                                                          value->month, value->day))
                          : std::nullopt;
  if (!made) {
    fail(fmt::format("{} is a date: 2026-11-22", key));
  }
  return made;
}

std::optional<lead_time> toml_entry::lead(std::string_view key) const {
  if (!has(key)) {
    return std::nullopt;
  }
  auto const made = parse_lead(text(key));
  if (!made) {
    fail(fmt::format("{} is a time: \"8d\", \"48h\" or \"30min\"", key));
  }
  return made;
}

std::vector<std::string> toml_entry::texts(std::string_view key) const {
  auto out = std::vector<std::string>{};
  if (!has(key)) {
    return out;
  }
  auto const* const list = table_[key].as_array();
  if (list == nullptr) {
    fail(fmt::format("{} is a list of texts", key));
  }
  for (auto const& item : *list) {
    auto const value = item.value_exact<std::string>();
    if (!value || value->empty()) {
      fail(fmt::format("{} is a list of texts", key));
    }
    out.push_back(*value);
  }
  return out;
}

std::vector<day_range> toml_entry::periods(std::string_view key) const {
  auto made = std::vector<day_range>{};
  for (auto const& period : parts(key)) {
    period.knows({"from", "until"});
    auto const from = period.day("from");
    auto const until = period.day("until");
    if (!from || !until || *until < *from) {
      period.fail("a period has two days, from and until");
    }
    made.push_back({*from, *until});
  }
  return made;
}

rounding toml_entry::round(std::string_view key, rounding otherwise) const {
  auto const entry = part(key);
  if (!entry) {
    return otherwise;
  }
  entry->knows({"step", "mode"});
  constexpr auto kStepMax = 1'000'000;
  return {.step = static_cast<std::int32_t>(entry->required_number("step", 1, kStepMax)),
          .mode = entry->one_of<rounding_mode>("mode", {{"half_up", rounding_mode::half_up},
                                                        {"down", rounding_mode::down},
                                                        {"up", rounding_mode::up}})};
}

std::optional<toml_entry> toml_entry::part(std::string_view key) const {
  if (!has(key)) {
    return std::nullopt;
  }
  auto const* const table = table_[key].as_table();
  if (table == nullptr) {
    fail(fmt::format("{} is a table", key));
  }
  return toml_entry{file_, *table, fmt::format("{}.{}", what_, key)};
}

std::vector<toml_entry> toml_entry::parts(std::string_view key) const {
  auto out = std::vector<toml_entry>{};
  if (!has(key)) {
    return out;
  }
  auto const* const list = table_[key].as_array();
  if (list == nullptr) {
    fail(fmt::format("{} is a list of tables", key));
  }
  for (auto const& item : *list) {
    auto const* const table = item.as_table();
    if (table == nullptr) {
      fail(fmt::format("{} is a list of tables", key));
    }
    out.push_back(toml_entry{file_, *table, std::string{key}});
  }
  return out;
}

toml::table toml_entry::parse(file const& f, std::string_view text) {
  try {
    return toml::parse(text);
  } catch (toml::parse_error const& wrong) {
    throw unusable_feed{f.code, fmt::format("{}, line {}: {}", f.name, wrong.source().begin.line,
                                            wrong.description())};
  }
}

}  // namespace chepiao
