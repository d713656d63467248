#include "server/common/translated_places.h"

#include <algorithm>
#include <array>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <utility>

#include "catalog/timetable/place_keys.h"
#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable_index.h"
#include "platform/i18n/operator_translations.h"

namespace chepiao::api {
namespace {

// The search keys of one language's translations. They lead to source texts, which the timetable's
// own index resolves, so a new timetable does not outdate them.
struct translation_keys {
  struct entry {
    std::string key;
    std::string_view source;  // into `texts`
  };
  std::shared_ptr<text_map const> texts;
  std::vector<entry> entries = {};
};

std::shared_ptr<translation_keys const> translation_keys_of(language in) {
  static auto mutex = std::mutex{};
  static auto all = std::array<std::shared_ptr<translation_keys const>, kLanguages.size()>{};
  auto const lock = std::lock_guard{mutex};
  auto& known = all.at(std::to_underlying(in));
  if (auto texts = current_translations(in); !known || known->texts != texts) {
    auto next = translation_keys{std::move(texts)};
    for (auto const& [source, text] : *next.texts) {
      if (std::max(source.size(), text.size()) > place_index::kTextBytesMax) continue;
      for (auto& key : place_keys(text)) next.entries.push_back({std::move(key), source});
    }
    known = std::make_shared<translation_keys const>(std::move(next));
  }
  return known;
}

bool is_whole_key(std::string_view key, std::string_view typed) {
  return key == typed;
}
bool is_start_of_key(std::string_view key, std::string_view typed) {
  return key.starts_with(typed);
}
bool is_part_of_key(std::string_view key, std::string_view typed) {
  return key.contains(typed);
}

// Each once, and about `limit` at most.
std::vector<place_match> translated_matches(timetable const& schedule,
                                            std::string_view text,
                                            bool (*matches)(std::string_view, std::string_view),
                                            std::size_t limit) {
  auto out = std::vector<place_match>{};
  if (text.size() > place_index::kTextBytesMax) return out;
  auto const typed = place_keys(text);
  for (auto const in : kLanguages) {
    auto const keys = translation_keys_of(in);
    for (auto const& entry : keys->entries) {
      if (out.size() >= limit) return out;
      if (std::ranges::none_of(typed, [&](auto const& each) { return matches(entry.key, each); })) {
        continue;
      }
      for (auto& place : place_index_of(schedule).called(entry.source)) {
        // The index also accepts other spellings, and the source may be a product's name.
        if (place.name_en == entry.source &&
            std::ranges::find(out, place.code, &place_match::code) == out.end()) {
          out.push_back(std::move(place));
        }
      }
    }
  }
  return out;
}

}  // namespace

std::vector<place_match> places_named(timetable const& schedule, std::string_view text) {
  constexpr auto kNamesakesMax = std::size_t{20};
  auto out = place_index_of(schedule).named(text);
  return out.empty() ? translated_matches(schedule, text, is_whole_key, kNamesakesMax) : out;
}

std::vector<place_match> suggested_places(timetable const& schedule, std::string_view text) {
  constexpr auto kSuggestionsMax = std::size_t{5};
  auto out = places_named(schedule, text);
  out.resize(std::min(out.size(), kSuggestionsMax));
  return out.empty() ? place_index_of(schedule).suggest(text, kSuggestionsMax) : out;
}

std::vector<station_id> stations_matching(timetable const& schedule,
                                          std::string_view text,
                                          std::size_t limit) {
  auto out = std::vector<station_id>{};
  auto const add = [&](station_id id) {
    if (out.size() < limit && schedule.lookup->calls[std::to_underlying(id)] > 0 &&
        std::ranges::find(out, id) == out.end()) {
      out.push_back(id);
    }
  };
  auto const add_translated = [&](auto matches) {
    if (out.size() >= limit) return;
    for (auto const& place : translated_matches(schedule, text, matches, limit)) {
      std::ranges::for_each(
          std::span{place.stations}.first(place.is_city ? place.stations.size() : 1), add);
    }
  };
  if (place_index_of(schedule).named(text).empty()) add_translated(is_whole_key);
  std::ranges::for_each(find_stations(schedule, text, limit), add);
  add_translated(is_start_of_key);
  add_translated(is_part_of_key);
  return out;
}

}  // namespace chepiao::api
