#include <algorithm>
#include <bit>
#include <iterator>
#include <tuple>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/place_keys.h"
#include "catalog/timetable/position.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"

// The parts of place_index that offer stations for a text that is incomplete or mistyped.

namespace chepiao {
namespace {

// Best first.
enum class search_rank : std::uint8_t { exact, name, abbreviation, city, prefix, part, none };

// A text in the forms that keys are compared with.
struct search_query {
  explicit search_query(std::string_view text)
      : keys{place_keys(text)}, words{place_words_of(text)}, stems{without_station_word(keys)} {
    std::ranges::move(without_city_word(keys), std::back_inserter(stems));
    // Each word is compared with every key, so their number is limited.
    constexpr auto kWordsMax = std::size_t{6};
    if (words.size() < 2 || words.size() > kWordsMax) {
      words.clear();
    }
  }

  // Name, prefix, part or none.
  search_rank rank_of_name(std::string_view name) const {
    auto const equals = [name](std::string const& each) { return name == each; };
    auto const is_part = [name](std::string const& each) { return name.contains(each); };
    if (std::ranges::any_of(keys, equals) || std::ranges::any_of(stems, equals)) {
      return search_rank::name;
    }
    if (std::ranges::any_of(keys, is_part)) {
      return begins(name) ? search_rank::prefix : search_rank::part;
    }
    // "Frankfurt Hbf" for "Frankfurt (Main) Hbf"
    return !words.empty() && std::ranges::all_of(words, is_part) ? search_rank::part
                                                                 : search_rank::none;
  }

  search_rank rank_of_abbreviation(std::string_view letters) const {
    if (!begins(letters)) {
      return search_rank::none;
    }
    return std::ranges::find(keys, letters) != keys.end() ? search_rank::abbreviation
                                                          : search_rank::prefix;
  }

  bool begins(std::string_view name) const {
    return std::ranges::any_of(keys, [name](auto const& each) { return name.starts_with(each); });
  }

  std::vector<std::string> keys;
  std::vector<std::string> words;
  std::vector<std::string> stems;
};

}  // namespace

std::vector<station_id> place_index::search(std::string_view text, std::size_t limit) const {
  if (text.size() > kTextBytesMax) {
    return {};
  }
  auto const query = search_query{text};
  auto ranks = std::vector<search_rank>(stations_.size(), search_rank::none);
  auto const improve = [&ranks](std::size_t at, search_rank rank) {
    ranks[at] = std::min(ranks[at], rank);
  };
  for (auto const& each : keys_) {
    auto rank = search_rank::none;
    if (each.kind == key_kind::any_name || each.kind == key_kind::short_name) {
      rank = query.rank_of_name(each.text);
    } else if (each.kind == key_kind::code || each.kind == key_kind::initials) {
      rank = query.rank_of_abbreviation(each.text);
    }
    if (rank != search_rank::none && each.is_city) {
      for (auto const id : cities_[each.target].stations) {
        improve(position(id), std::max(rank, search_rank::city));
      }
    } else if (rank != search_rank::none) {
      improve(each.target, rank);
    }
  }
  for (auto const* each : exact_matches(text, true)) {
    if (!each->is_city) {
      improve(each->target, search_rank::exact);
    }
  }

  auto out = std::vector<station_id>{};
  for (auto i = std::uint32_t{0}; i < stations_.size(); ++i) {
    auto const head = position(stations_[i].head.value_or(station_id{i}));
    auto const is_offered_by_head =
        head != i && stations_[head].name == stations_[i].name && ranks[head] <= ranks[i];
    if (ranks[i] != search_rank::none && stations_[i].calls > 0 && !is_offered_by_head) {
      out.push_back(station_id{i});
    }
  }
  auto const kept = std::min(limit, out.size());
  std::ranges::partial_sort(
      out, out.begin() + static_cast<std::ptrdiff_t>(kept), [&](station_id a, station_id b) {
        return std::tuple{ranks[position(a)], stations_[position(b)].calls, a} <
               std::tuple{ranks[position(b)], stations_[position(a)].calls, b};
      });
  out.resize(kept);
  return out;
}

std::vector<place_match> place_index::served_places_for(matches const& found) const {
  auto out = places_for(found);
  std::erase_if(out, [this](place_match const& place) { return calls_at(place) == 0; });
  return out;
}

std::vector<place_match> place_index::abbreviated(std::string_view text) const {
  if (text.size() > kTextBytesMax) {
    return {};
  }
  return served_places_for(keys_equal_to(place_keys(text), key_kind::initials));
}

std::vector<place_match> place_index::misspelled(std::string_view text) const {
  auto const keys = text.size() > kTextBytesMax ? std::vector<std::string>{} : place_keys(text);
  if (keys.empty()) {
    return {};
  }
  auto const stems = without_station_word(keys);
  auto const& typed = stems.empty() ? keys.front() : stems.back();
  auto const characters = character_bits(typed);
  for (auto errors = std::size_t{1}; errors <= typing_errors_max(typed); ++errors) {
    for (auto const kind : {key_kind::any_name, key_kind::first_word}) {
      auto found = matches{};
      for (auto const& each : keys_) {
        auto const differing =
            static_cast<std::size_t>(std::popcount(each.characters ^ characters));
        // A character has at most four bytes.
        if (each.kind == kind && differing <= 2 * errors &&
            typed.size() <= each.text.size() + 4 * errors &&
            edit_distance(each.text, typed, errors) <= errors) {
          found.push_back(&each);
        }
      }
      if (auto places = served_places_for(found); !places.empty()) {
        // A Chinese name of two characters is one error away from dozens. The first is seldom
        // wrong.
        auto rest = std::string_view{typed};
        auto const first = take_code_point(rest);
        std::ranges::stable_partition(places, [first](place_match const& place) {
          auto name = std::string_view{place.name};
          return take_code_point(name) == first;
        });
        return places;
      }
    }
  }
  return {};
}

// The places with the longest name that begins the text: 北京 for 北京高铁站.
std::vector<place_match> place_index::beginning_of(std::string_view text) const {
  constexpr auto kNameBytesMin = std::size_t{4};
  auto const keys = place_keys(text);
  for (auto start = keys.empty() ? std::string{} : keys.front(); start.size() >= kNameBytesMin;
       start.pop_back()) {
    auto places = served_places_for(keys_equal_to(std::span{&start, 1}, key_kind::any_name));
    if (!places.empty()) {
      return places;
    }
  }
  return {};
}

std::vector<place_match> place_index::suggest(std::string_view text, std::size_t limit) const {
  if (text.size() > kTextBytesMax) {
    return {};
  }
  auto out = named(text);
  if (out.empty()) {
    std::ranges::transform(search(text, limit), std::back_inserter(out),
                           [this](station_id id) { return station_place(id); });
  }
  if (out.empty()) {
    out = misspelled(text);
  }
  if (out.empty()) {
    out = beginning_of(text);
  }
  out.resize(std::min(limit, out.size()));
  return out;
}

}  // namespace chepiao
