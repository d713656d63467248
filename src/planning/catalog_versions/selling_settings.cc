#include "planning/catalog_versions/selling_settings.h"

#include <algorithm>
#include <ranges>
#include <stdexcept>

#include <fmt/format.h>

#include "planning/catalog_versions/selling_setting_table.h"
#include "platform/base/check.h"
#include "platform/text/nearest_name.h"
#include "platform/text/toml_reader.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

selling_setting const& setting_named(std::string_view name) {
  auto const rows = selling_setting_table();
  auto const found = std::ranges::find(rows, name, &selling_setting::name);
  if (found != rows.end()) {
    return *found;
  }
  auto known = std::vector<std::string_view>{};
  for (auto const& each : rows) {
    known.push_back(each.name);
  }
  throw std::invalid_argument{
      fmt::format("{} is not a selling setting{}", shortened(name, 60), did_you_mean(name, known))};
}

[[noreturn]] void refuse_value(selling_setting const& row) {
  throw std::invalid_argument{
      row.is_choice()
          ? fmt::format(R"({} is "{}" or "{}")", row.name, row.choices[0].value,
                        row.choices[1].value)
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

selling_settings selling_settings::of(catalog_preset const& preset) {
  auto problems = std::vector<catalog_problem>{};
  auto out = parse(preset.settings, problems);
  CHECK(problems.empty());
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
  auto const* const found = std::ranges::find(row.choices, choice, &setting_choice::value);
  if (!row.is_choice() || found == row.choices.end()) {
    refuse_value(row);
  }
  values_.insert_or_assign(std::string{name}, found - row.choices.begin());
}

void selling_settings::apply_to(sale_limits& sale, change_rules& changes) const {
  for (auto const& [name, value] : values_) {
    setting_named(name).field.write(sale, changes, static_cast<int>(value));
  }
}

std::vector<std::string> selling_settings::names() const {
  auto const keys = std::views::keys(values_);
  return {keys.begin(), keys.end()};
}

}  // namespace chepiao
