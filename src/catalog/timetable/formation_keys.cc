#include "catalog/timetable/formation_keys.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <ranges>
#include <string_view>

#include <fmt/format.h>

#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

enum class key_type : std::uint8_t { text, number, texts, tables };

struct formation_key {
  std::string_view table;  // the key of the table that has it; empty: the file
  std::string_view name;
  key_type type = key_type::text;
};

constexpr auto kFormationKeys = std::to_array<formation_key>({
    {"", "extends"},
    {"", "default"},
    {"", "class", key_type::tables},
    {"", "coach", key_type::tables},
    {"", "formation", key_type::tables},
    {"", "rule", key_type::tables},
    {"class", "code"},
    {"class", "zh"},
    {"class", "en"},
    {"class", "standing_percent", key_type::number},
    {"coach", "type"},
    {"coach", "blocks", key_type::tables},
    {"blocks", "class"},
    {"blocks", "letters"},
    {"blocks", "rows", key_type::number},
    {"blocks", "first_row", key_type::number},
    {"blocks", "missing", key_type::texts},
    {"blocks", "labels"},
    {"blocks", "berths"},
    {"blocks", "sides", key_type::number},
    {"blocks", "compartments", key_type::number},
    {"blocks", "numbering"},
    {"blocks", "seats", key_type::texts},
    {"formation", "name"},
    {"formation", "coaches", key_type::texts},
    {"formation", "numbers", key_type::texts},
    {"rule", "kind"},
    {"rule", "number"},
    {"rule", "formation"},
});

// What the value should have been; empty when it is that.
std::string_view type_wanted(key_type type, toml::node const& value) {
  auto const is_list_of = [&](toml::node_type item) {
    auto const* const list = value.as_array();
    return list != nullptr && (list->empty() || list->is_homogeneous(item));
  };
  switch (type) {
    case key_type::text:
      return value.is_string() ? "" : "a text in quotes";
    case key_type::number:
      return value.value<std::int64_t>() ? "" : "a whole number without quotes";
    case key_type::texts:
      return is_list_of(toml::node_type::string) ? "" : "a list of texts";
    case key_type::tables:
      return is_list_of(toml::node_type::table) ? "" : "a list of tables";
  }
  return {};
}

void check_keys_of(toml::table const& table,
                   std::string_view table_name,
                   std::string const& file,
                   std::vector<import_report::finding>& notes) {
  auto known = std::views::filter(
      kFormationKeys, [&](formation_key const& key) { return key.table == table_name; });
  for (auto const& [key, value] : table) {
    auto const line = value.source().begin.line;
    auto const entry = std::ranges::find(known, key.str(), &formation_key::name);
    if (entry == known.end()) {
      auto names = std::vector<std::string_view>{};
      std::ranges::transform(known, std::back_inserter(names), &formation_key::name);
      notes.push_back(
          {file, line, "unknown_key",
           fmt::format("{} is not known{}", key.str(), did_you_mean(key.str(), names))});
    } else if (auto const wanted = type_wanted(entry->type, value); !wanted.empty()) {
      throw unusable_feed{"bad_formations",
                          fmt::format("{}, line {}: {} is {}", file, line, key.str(), wanted)};
    } else if (entry->type == key_type::tables) {
      for (auto const& item : *value.as_array()) {
        check_keys_of(*item.as_table(), entry->name, file, notes);
      }
    }
  }
}

}  // namespace

std::vector<import_report::finding> check_formation_keys(toml::table const& table,
                                                         std::string const& file_name) {
  auto notes = std::vector<import_report::finding>{};
  check_keys_of(table, "", file_name, notes);
  return notes;
}

}  // namespace chepiao
