#include "catalog/timetable/place_index.h"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <set>
#include <unordered_map>
#include <utility>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/place_keys.h"
#include "catalog/timetable/position.h"
#include "platform/base/check.h"
#include "platform/text/text_fold.h"

// Building the index and resolving whole names. Partial and near matches are in place_search.cc.

namespace chepiao {
namespace {

// With the derived name also where the feed has an English one: "Harbin" and "Ha'erbin".
std::vector<std::string> names_of_station(station const& s) {
  auto out = std::vector<std::string>{s.name, s.name_en, s.pinyin, derived_name(s)};
  out.insert(out.end(), s.other_names.begin(), s.other_names.end());
  std::erase(out, "");
  return out;
}

bool has_station_word(std::string_view name) {
  return !without_station_word(place_keys(name)).empty();
}

}  // namespace

place_index::place_index(std::span<station const> all,
                         std::span<std::uint32_t const> calls,
                         station_places const& places) {
  CHECK(calls.empty() || calls.size() == all.size());
  auto city_by_name = std::unordered_map<std::string_view, std::uint32_t>{};
  for (auto i = std::uint32_t{0}; i < all.size(); ++i) {
    auto const& s = all[i];
    stations_.push_back({.code = s.code,
                         .name = s.name,
                         .name_en = english_name(s),
                         .city = {},
                         .calls = calls.empty() ? 1 : calls[i],
                         .landmark = places.landmark_of(station_id{i})});
    if (s.location && !calls.empty() && calls[i] > 0) {
      stations_.back().head = places.head_of(station_id{i});
    }
    if (!s.city.empty()) {
      auto const [at, is_new] =
          city_by_name.try_emplace(s.city, static_cast<std::uint32_t>(cities_.size()));
      if (is_new) {
        cities_.push_back({.name = s.city, .name_en = {}, .stations = {}});
      }
      cities_[at->second].stations.push_back(station_id{i});
      stations_.back().city = at->second;
    }
    add_station(s, i);
  }
  for (auto i = std::uint32_t{0}; i < cities_.size(); ++i) {
    add_city(all, i);
  }
  std::ranges::sort(keys_);
  keys_.erase(std::ranges::unique(keys_).begin(), keys_.end());
}

void place_index::add_station(station const& s, std::uint32_t index) {
  add_keys(std::array{folded(s.name)}, key_kind::own_name, false, index);
  add_keys(std::array{folded(s.code)}, key_kind::code, false, index);
  add_keys(place_keys(s.code), key_kind::code, false, index);
  add_keys(std::array{folded(s.initials)}, key_kind::initials, false, index);
  for (auto const& name : names_of_station(s)) {
    add_name(name, false, index);
  }
}

// Feeds translate only stations, so a city takes its other names from them.
void place_index::add_city(std::span<station const> all, std::uint32_t index) {
  auto& made = cities_[index];
  add_keys(std::array{folded(made.name)}, key_kind::own_name, true, index);
  add_name(made.name, true, index);
  auto derived = std::string{};
  for (auto const id : made.stations) {
    auto const& s = all[position(id)];
    if (derived.empty()) {
      derived = derived_city_name(s);
    }
    if (s.name != made.name) {
      continue;
    }
    add_keys(std::array{folded(s.initials)}, key_kind::initials, true, index);
    for (auto const& name : names_of_station(s)) {
      if (!has_station_word(name)) {
        add_name(name, true, index);
      }
    }
    if (!has_station_word(s.name_en)) {
      made.name_en = s.name_en;
    }
  }
  add_name(derived, true, index);
  if (made.name_en.empty()) {
    made.name_en = derived.empty() ? made.name : derived;
  }
}

void place_index::add_name(std::string_view name, bool is_city, std::uint32_t target) {
  auto const keys = place_keys(name);
  add_keys(keys, key_kind::any_name, is_city, target);
  add_keys(is_city ? without_city_word(keys) : without_station_word(keys), key_kind::short_name,
           is_city, target);
  if (auto const end = name.find_first_of(" -(,/"); end != std::string_view::npos) {
    add_keys(place_keys(name.substr(0, end)), key_kind::first_word, is_city, target);
  }
}

void place_index::add_keys(texts all, key_kind kind, bool is_city, std::uint32_t target) {
  for (auto const& text : all) {
    if (!text.empty()) {
      keys_.push_back({.text = text,
                       .kind = kind,
                       .is_city = is_city,
                       .target = target,
                       .characters = character_bits(text)});
    }
  }
}

place_index::matches place_index::keys_equal_to(texts all, key_kind kind) const {
  auto out = matches{};
  for (auto const& text : all) {
    for (auto const& each : std::ranges::equal_range(keys_, text, {}, &key::text)) {
      if (each.kind == kind) {
        out.push_back(&each);
      }
    }
  }
  return out;
}

place_index::matches place_index::exact_matches(std::string_view text, bool with_codes) const {
  auto const plain = std::array{folded(text)};
  for (auto const* each : keys_equal_to(plain, key_kind::code)) {
    if (with_codes && stations_[each->target].code == text) {
      return {each};
    }
  }
  auto const similar = keys_equal_to(plain, key_kind::own_name);
  auto same = similar;
  std::erase_if(same, [&](key const* each) { return name_of(*each) != text; });
  return same.empty() ? similar : same;
}

place_index::matches place_index::loose_matches(std::string_view text, bool with_codes) const {
  auto const keys = place_keys(text);
  if (auto found = keys_equal_to(keys, key_kind::any_name); !found.empty()) {
    // An exact English name wins too: "Jinan" is not "Jin'an".
    auto exact = found;
    std::erase_if(exact, [&](key const* each) {
      return (each->is_city ? cities_[each->target].name_en : stations_[each->target].name_en) !=
             text;
    });
    return exact.empty() ? found : exact;
  }
  if (auto found = keys_equal_to(keys, key_kind::code); with_codes && !found.empty()) {
    // "bjn" is the code of one station and the initials of another.
    std::ranges::copy(keys_equal_to(keys, key_kind::initials), std::back_inserter(found));
    return found;
  }
  if (auto found = keys_equal_to(keys, key_kind::short_name); !found.empty()) {
    return found;
  }
  for (auto const kind : {key_kind::any_name, key_kind::short_name}) {
    if (auto found = station_matches(without_station_word(keys), kind); !found.empty()) {
      return found;
    }
  }
  auto const city_stems = without_city_word(keys);
  auto found = keys_equal_to(city_stems, key_kind::any_name);
  std::ranges::copy(keys_equal_to(city_stems, key_kind::short_name), std::back_inserter(found));
  return found;
}

// For a text with a word for a station, which never means a whole city. Another city that sounds
// the same stays among the matches, since it makes the text ambiguous.
place_index::matches place_index::station_matches(texts stems, key_kind kind) const {
  auto const all = keys_equal_to(stems, kind);
  auto out = matches{};
  std::ranges::remove_copy_if(all, std::back_inserter(out), &key::is_city);
  if (out.empty()) {
    return out;
  }
  for (auto const* each : all) {
    auto const is_its_station = [&](key const* other) {
      return !other->is_city &&
             (stations_[other->target].city == each->target || name_of(*other) == name_of(*each));
    };
    if (each->is_city && std::ranges::none_of(all, is_its_station)) {
      out.push_back(each);
    }
  }
  return out;
}

std::string const& place_index::name_of(key const& k) const {
  return k.is_city ? cities_[k.target].name : stations_[k.target].name;
}

place_match place_index::station_place(station_id id) const {
  auto const& s = stations_[position(id)];
  auto const* const landmark = s.landmark ? &stations_[position(*s.landmark)] : nullptr;
  return {.code = s.code,
          .name = s.name,
          .name_en = s.name_en,
          .is_city = false,
          .stations = {id},
          .near = landmark != nullptr ? landmark->name : "",
          .near_en = landmark != nullptr ? landmark->name_en : ""};
}

// Without a position, a station is taken to be where its namesakes are.
bool place_index::is_part_of(entry const& s, place_match const& place) const {
  auto const is_at = [&](station_id id) {
    return s.head && stations_[position(id)].head == s.head;
  };
  auto const has_position = [this](station_id id) {
    return stations_[position(id)].head.has_value();
  };
  return (!place.is_city && std::ranges::any_of(place.stations, is_at)) ||
         (s.name == place.name &&
          (place.is_city || !s.head || std::ranges::none_of(place.stations, has_position)));
}

std::uint64_t place_index::calls_at(place_match const& place) const {
  auto sum = std::uint64_t{0};
  for (auto const id : place.stations) {
    sum += stations_[position(id)].calls;
  }
  return sum;
}

// A city stands for its stations.
std::vector<place_match> place_index::places_for(matches const& found) const {
  auto matched_cities = std::set<std::uint32_t>{};
  auto matched_stations = std::set<std::uint32_t>{};
  for (auto const* each : found) {
    (each->is_city ? matched_cities : matched_stations).insert(each->target);
  }
  auto out = std::vector<place_match>{};
  for (auto const index : matched_cities) {
    auto const& c = cities_[index];
    out.push_back({.code = c.name,
                   .name = c.name,
                   .name_en = c.name_en,
                   .is_city = true,
                   .stations = c.stations});
  }
  for (auto const index : matched_stations) {
    auto const& s = stations_[index];
    if (s.city && matched_cities.contains(*s.city)) {
      continue;
    }
    auto const place =
        std::ranges::find_if(out, [&](place_match const& each) { return is_part_of(s, each); });
    if (place == out.end()) {
      out.push_back(station_place(station_id{index}));
    } else if (!place->is_city) {
      // A station's code stands for its whole place, but not for namesakes without a position.
      auto const is_located = s.head && stations_[position(place->stations.front())].head;
      auto stations = std::move(place->stations);
      if (is_located || s.landmark) {
        *place = station_place(*s.head);
      } else if (place->near.empty()) {
        place->code = place->name;
      }
      stations.push_back(station_id{index});
      place->stations = std::move(stations);
    }
  }
  std::ranges::stable_sort(out, std::greater{},
                           [this](place_match const& place) { return calls_at(place); });
  return out;
}

std::vector<place_match> place_index::whole_matches(std::string_view text, bool with_codes) const {
  if (text.size() > kTextBytesMax) {
    return {};
  }
  auto const exact = exact_matches(text, with_codes);
  return places_for(exact.empty() ? loose_matches(text, with_codes) : exact);
}

std::vector<place_match> place_index::named(std::string_view text) const {
  return whole_matches(text, true);
}

std::vector<place_match> place_index::called(std::string_view text) const {
  return whole_matches(text, false);
}

std::optional<place_match> place_index::resolve(std::string_view text) const {
  auto found = named(text);
  if (found.size() != 1) {
    return std::nullopt;
  }
  return std::move(found.front());
}

std::string_view place_index::city_en(station_id id) const {
  auto const index = stations_[position(id)].city;
  return index ? std::string_view{cities_[*index].name_en} : std::string_view{};
}

}  // namespace chepiao
