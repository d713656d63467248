#include <algorithm>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include <fmt/format.h>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "platform/text/ascii.h"

// Station names in other languages, from translations.txt in the specification's form and in
// Google's older one (trans_id, lang, translation).

namespace chepiao {
namespace {

constexpr std::uint64_t kTranslationsMax = 2'000'000;
constexpr std::size_t kLanguagesMax = 64;  // of one station
constexpr std::size_t kTranslationBytesMax = 200;
constexpr std::size_t kLanguageBytesMax = 35;
// Bounds the work of one row.
constexpr std::size_t kNamesakesMax = 100;

// How a row names its station. A later one overrides an earlier one in the same language.
enum class translation_match : std::uint8_t { by_value, by_platform, by_record };

bool is_english(std::string_view language) {
  auto const primary = language.substr(0, language.find_first_of("-_"));
  return equals_ignoring_case(primary, "en") || equals_ignoring_case(primary, "eng");
}

class translation_reader {
 public:
  translation_reader(gtfs_table& table, gtfs_feed& feed)
      : table_{table},
        feed_{feed},
        older_form_{table.optional("trans_id") && !table.optional("table_name")},
        text_{table.required("translation")},
        language_{table.required(older_form_ ? "lang" : "language")},
        value_{table.optional(older_form_ ? "trans_id" : "field_value")},
        record_{table.optional("record_id")} {
    if (!older_form_) {
      table_name_ = table.required("table_name");
      field_name_ = table.required("field_name");
    }
    for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
      if (feed.stops[i].station == i) {
        auto& namesakes = by_name_[feed.stops[i].name];
        if (namesakes.size() < kNamesakesMax) {
          namesakes.push_back(i);
        }
      }
    }
  }

  void read() {
    while (table_.next()) {
      read_row();
    }
    for (auto const& [station, languages] : names_) {
      name_station(feed_.stops[station], languages);
    }
  }

 private:
  struct name {
    std::string text;
    translation_match match{};
    std::uint32_t line = 0;
  };
  using names_by_language = std::map<std::string, name>;

  bool is_about_stop_names() const {
    auto const file = lower_case(table_[table_name_]);
    return older_form_ || ((file == "stops" || file == "stops.txt") &&
                           equals_ignoring_case(table_[field_name_], "stop_name"));
  }

  void read_row() {
    if (!is_about_stop_names() || table_[text_].empty()) {
      ignore_row();
      return;
    }
    if (table_[text_].size() > kTranslationBytesMax) {
      // The older form does not say what it translates, and descriptions are long.
      older_form_ ? ignore_row()
                  : table_.reject("name_too_long", fmt::format("the translation has more than {} "
                                                               "bytes",
                                                               kTranslationBytesMax));
    } else if (table_[language_].empty() || table_[language_].size() > kLanguageBytesMax) {
      table_.reject("bad_language", table_.problem(language_, "is not a language code such as en"));
    } else if (!table_[record_].empty()) {
      read_by_record();
    } else if (auto const found = by_name_.find(table_[value_]); found != by_name_.end()) {
      add(found->second, translation_match::by_value);
    } else {
      ignore_row();
    }
  }

  void read_by_record() {
    auto const stop = feed_.stops.find(table_[record_]);
    if (!stop) {
      table_.reject("orphan_stop", table_.problem(record_, "is not in stops.txt"));
      return;
    }
    auto const station = feed_.stops[*stop].station;
    if (station == *stop) {
      add({station}, translation_match::by_record);
    } else if (feed_.stops[*stop].name == feed_.stops[station].name) {
      add({station}, translation_match::by_platform);
    } else {
      ignore_row();
    }
  }

  void ignore_row() { table_.ignore("translation_not_used", "it is not the name of a station"); }

  void add(std::vector<std::uint32_t> const& stations, translation_match match) {
    auto const language = lower_case(table_[language_]);
    auto const row = name{std::string{table_[text_]}, match, table_.line()};
    auto problem = std::string{};
    for (auto const station : stations) {
      auto& languages = names_[station];
      if (languages.size() >= kLanguagesMax && !languages.contains(language)) {
        problem = fmt::format("the station has names in {} languages already", kLanguagesMax);
        continue;
      }
      auto& known = languages.emplace(language, row).first->second;
      if (known.match < match) {
        known = row;
      } else if (known.match == match && known.text != row.text) {
        problem =
            fmt::format("line {} has another name in {}, which is used", known.line, language);
      }
    }
    if (!problem.empty()) {
      table_.reject("duplicate_translation", std::move(problem));
    }
  }

  // "en" sorts before "en-gb", and so becomes the English name.
  static void name_station(gtfs_stop& station, names_by_language const& languages) {
    for (auto const& [language, each] : languages) {
      if (is_english(language) && station.name_en.empty()) {
        station.name_en = each.text;
      } else if (each.text != station.name &&
                 std::ranges::find(station.other_names, each.text) == station.other_names.end()) {
        station.other_names.push_back(each.text);
      }
    }
  }

  gtfs_table& table_;
  gtfs_feed& feed_;
  bool older_form_;
  std::size_t text_;
  std::size_t language_;
  gtfs_table::column value_;
  gtfs_table::column record_;
  gtfs_table::column table_name_;
  gtfs_table::column field_name_;
  std::unordered_map<std::string_view, std::vector<std::uint32_t>> by_name_;
  std::map<std::uint32_t, names_by_language> names_;  // by station
};

}  // namespace

void read_gtfs_translations(gtfs_input& input, gtfs_feed& feed) {
  input.read_dispensable("translations.txt", kTranslationsMax,
                         [&](gtfs_table& table) { translation_reader{table, feed}.read(); });
  if (!is_english(feed.language)) {
    return;
  }
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    auto& stop = feed.stops[i];
    if (stop.station == i && stop.name_en.empty()) {
      stop.name_en = stop.name;
    }
  }
}

}  // namespace chepiao
