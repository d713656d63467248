#include "retail/catalog_versions/selling_settings.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <ranges>
#include <stdexcept>

#include <fmt/format.h>

#include "platform/text/nearest_name.h"
#include "platform/text/toml_reader.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

struct setting_targets {
  sale_limits& sale;
  change_rules& changes;
};

struct setting_row {
  std::string_view name;
  int min = 0;
  int max = 0;
  void (*apply)(setting_targets, int);
  std::array<std::string_view, 2> choices{};  // in the order of the enum; empty for a number

  bool is_choice() const { return !choices[0].empty(); }
};

constexpr auto kMinutesPerDay = 24 * 60;

constexpr auto kSettingRows = std::to_array<setting_row>({
    {"hold-seconds", 1, 86'400, [](setting_targets t, int v) { t.sale.hold_time = seconds{v}; }},
    {"presale-days", 1, 60, [](setting_targets t, int v) { t.sale.presale_days = v; }},
    {"passengers-per-order", 1, 16,
     [](setting_targets t, int v) { t.sale.passengers_per_order_max = v; }},
    {"unpaid-orders-per-account", 1, 1'000'000,
     [](setting_targets t, int v) { t.sale.unpaid_orders_per_account_max = v; }},
    {"open-orders-per-account", 1, 1'000'000'000,
     [](setting_targets t, int v) { t.sale.open_orders_per_account_max = v; }},
    {"cancellations-per-day", 0, 1'000'000,
     [](setting_targets t, int v) { t.sale.cancellations_per_day_max = v; }},
    {"unpaid",
     0,
     1,
     [](setting_targets t, int v) { t.sale.unpaid = static_cast<sale_limits::unpaid_rule>(v); },
     {"forgiven", "counted"}},
    {"documents",
     0,
     1,
     [](setting_targets t, int v) {
       t.sale.documents = static_cast<sale_limits::document_rule>(v);
     },
     {"one-journey", "any"}},
    {"children",
     0,
     1,
     [](setting_targets t, int v) { t.sale.children = static_cast<sale_limits::child_rule>(v); },
     {"accompanied", "alone"}},
    {"standing-percent", 0, 100, [](setting_targets t, int v) { t.sale.standing_percent_max = v; }},
    {"change-minutes", 0, kMinutesPerDay,
     [](setting_targets t, int v) { t.changes.at_station = minutes{v}; }},
    {"city-change-minutes", 0, kMinutesPerDay,
     [](setting_targets t, int v) { t.changes.between_stations = minutes{v}; }},
    {"change-wait-hours", 1, 48, [](setting_targets t, int v) { t.changes.wait_max = hours{v}; }},
    {"fee-free-shift-minutes", 1, kMinutesPerDay,
     [](setting_targets t, int v) { t.sale.fee_free_shift = minutes{v}; }},
    {"fee-free-delay-minutes", 1, kMinutesPerDay,
     [](setting_targets t, int v) { t.sale.fee_free_delay = minutes{v}; }},
    {"delay-notice-minutes", 1, kMinutesPerDay,
     [](setting_targets t, int v) { t.sale.delay_notice = minutes{v}; }},
    {"connection-minutes", 0, kMinutesPerDay,
     [](setting_targets t, int v) { t.sale.connection_min = minutes{v}; }},
});

setting_row const& setting_named(std::string_view name) {
  auto const* const found = std::ranges::find(kSettingRows, name, &setting_row::name);
  if (found != kSettingRows.end()) {
    return *found;
  }
  auto known = std::vector<std::string_view>{};
  for (auto const& each : kSettingRows) {
    known.push_back(each.name);
  }
  throw std::invalid_argument{
      fmt::format("{} is not a selling setting{}", shortened(name, 60), did_you_mean(name, known))};
}

[[noreturn]] void refuse_value(setting_row const& row) {
  throw std::invalid_argument{
      row.is_choice()
          ? fmt::format(R"({} is "{}" or "{}")", row.name, row.choices[0], row.choices[1])
          : fmt::format("{} is a whole number from {} to {}", row.name, row.min, row.max)};
}

}  // namespace

selling_settings selling_settings::parse(std::string_view toml,
                                         std::vector<catalog_problem>& problems) {
  auto out = selling_settings{};
  auto table = toml::table{};
  try {
    table = toml_file{.name = "selling.toml"}.parse(toml);
  } catch (std::runtime_error const& e) {
    problems.push_back(problem_in_text("settings", "bad_settings", e.what()));
  }
  for (auto const& [key, node] : table) {
    try {
      if (auto const* const number = node.as_integer()) {
        out.set(key.str(), number->get());
      } else {
        out.set(key.str(), node.value_or(std::string_view{}));
      }
    } catch (std::invalid_argument const& e) {
      problems.push_back({.part = "settings",
                          .field = shortened(key.str(), 60),
                          .code = "bad_settings",
                          .message = fmt::format("selling.toml: line {}: {}",
                                                 node.source().begin.line, e.what())});
    }
  }
  return out;
}

void selling_settings::set(std::string_view name, std::int64_t number) {
  auto const& row = setting_named(name);
  if (row.is_choice() || number < row.min || number > row.max) {
    refuse_value(row);
  }
  values_.insert_or_assign(std::string{name}, number);
}

void selling_settings::set(std::string_view name, std::string_view choice) {
  auto const& row = setting_named(name);
  auto const* const found = std::ranges::find(row.choices, choice);
  if (!row.is_choice() || found == row.choices.end()) {
    refuse_value(row);
  }
  values_.insert_or_assign(std::string{name}, found - row.choices.begin());
}

void selling_settings::apply_to(sale_limits& sale, change_rules& changes) const {
  for (auto const& [name, value] : values_) {
    setting_named(name).apply({sale, changes}, static_cast<int>(value));
  }
}

std::vector<std::string> selling_settings::names() const {
  auto const keys = std::views::keys(values_);
  return {keys.begin(), keys.end()};
}

}  // namespace chepiao
