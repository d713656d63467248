#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/station_places.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// A station, or all stations of a city.
struct place_match {
  std::string code;  // resolves to exactly this place: a station's code, or else the name
  std::string name;
  std::string name_en;  // never empty
  bool is_city = false;
  std::vector<station_id> stations;  // in order of id; several stations may share a name
  // Of one that has a namesake elsewhere: a station nearby, and its English name.
  std::string near{};
  std::string near_en{};
};

// The station resolver: finds stations and cities by what people type. Case, width, accents,
// punctuation, traditional characters and words such as 站 or "station" make no difference, and
// pinyin, English and translated names count. Immutable, so any thread may use it.
class place_index {
 public:
  // Longer texts match nothing.
  static constexpr std::size_t kTextBytesMax = 256;

  // A station's id is its position. `calls` says for each how many services call there: busier
  // stations rank first, and those with none are not offered. Empty: all count alike.
  explicit place_index(std::span<station const>,
                       std::span<std::uint32_t const> calls = {},
                       station_places const& = {});

  // The places that the text names in full, the busiest first. An exact code wins over an exact
  // name, and that over any other spelling. The name of a city means all its stations, but 北京站
  // means the one station. More than one result: the text is ambiguous.
  std::vector<place_match> named(std::string_view text) const;
  // Like named(), but codes do not count. For running text, where many words and numbers are codes.
  std::vector<place_match> called(std::string_view text) const;
  // The one place that the text names; nothing when it is unknown or ambiguous.
  std::optional<place_match> resolve(std::string_view text) const;
  // What to offer for a text that does not resolve, the likeliest first.
  std::vector<place_match> suggest(std::string_view text, std::size_t limit = 5) const;

  // Stations for a picker: whole names first, then stations of that city, then names that begin
  // with the text or contain it. Stops of one place and name are offered once.
  std::vector<station_id> search(std::string_view text, std::size_t limit) const;
  // The places with these initials, such as "bjn". Initials never resolve.
  std::vector<place_match> abbreviated(std::string_view text) const;
  // The places that the text would name but for the fewest typing errors, the likeliest first.
  std::vector<place_match> misspelled(std::string_view text) const;

  // The English name of the station's city; empty when it has no city.
  std::string_view city_en(station_id) const;

 private:
  struct entry {
    std::string code;
    std::string name;
    std::string name_en;
    std::optional<std::uint32_t> city;
    std::uint32_t calls = 0;
    std::optional<station_id> head{};  // of its place; none if it has no position or no service
    std::optional<station_id> landmark{};
  };
  struct city {
    std::string name;
    std::string name_en;
    std::vector<station_id> stations;
  };
  enum class key_kind : std::uint8_t {
    own_name,    // as the timetable writes it, but for case and accents
    any_name,    // in any language or spelling
    short_name,  // without its word for a station or city
    first_word,
    code,
    initials
  };
  struct key {
    std::string text;
    key_kind kind{};
    bool is_city = false;
    std::uint32_t target = 0;      // index into cities_ or stations_
    std::uint64_t characters = 0;  // character_bits(text)
    auto operator<=>(key const&) const = default;
  };
  using matches = std::vector<key const*>;
  using texts = std::span<std::string const>;

  void add_station(station const&, std::uint32_t index);
  void add_city(std::span<station const>, std::uint32_t index);
  void add_name(std::string_view name, bool is_city, std::uint32_t target);
  void add_keys(texts, key_kind, bool is_city, std::uint32_t target);

  matches keys_equal_to(texts, key_kind) const;
  std::vector<place_match> whole_matches(std::string_view text, bool with_codes) const;
  matches exact_matches(std::string_view text, bool with_codes) const;
  matches loose_matches(std::string_view text, bool with_codes) const;
  matches station_matches(texts stems, key_kind) const;
  std::vector<place_match> beginning_of(std::string_view text) const;

  std::string const& name_of(key const&) const;
  std::vector<place_match> places_for(matches const&) const;
  std::vector<place_match> served_places_for(matches const&) const;
  bool is_part_of(entry const&, place_match const&) const;
  place_match station_place(station_id) const;
  std::uint64_t calls_at(place_match const&) const;

  std::vector<entry> stations_;
  std::vector<city> cities_;
  std::vector<key> keys_;  // sorted by text
};

// The resolver of a timetable. It is built on first use, so that start-up does not wait for it.
place_index const& place_index_of(timetable const&);

}  // namespace chepiao
