#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/service_day.h"

namespace chepiao::intents {

enum class term_kind : std::uint8_t {
  airport,        // value: its code; empty for a place that the table lacks
  from,           // an origin follows
  to,             // a destination follows
  via,            // a connection follows
  departs,        // the place before is an origin
  connects,       // the place before is a connection
  round_trip,     // 往返
  return_leg,     // 回程: what stands with it is about the way back
  date,           // value: "2026-12-25"
  airline,        // value: "CA"
  flight,         // value: "CA1501"
  flight_or_pnr,  // six characters that may be either; the rest of the sentence decides
  pnr,
  cabin,           // value: "Y"
  passenger_type,  // value: "ADT", "CHD" or "INF"
  headcount,       // `count` passengers of the type in value
  birthday,        // value: "2018-05-01"
  born,            // a birthday follows
  passport,        // value: its number
  rail,            // a word that only a sentence about trains has
  unused,          // a condition that no task can have
  filler,
};

// A word or phrase of a sentence about flights.
struct flight_term {
  term_kind kind = term_kind::filler;
  std::string value{};
  std::size_t length = 0;  // in bytes; 0: no match
  bool says_air = false;   // no sentence about trains has it
  std::uint32_t count = 0;
  std::size_t begin = 0;  // in the sentence

  std::size_t end() const { return begin + length; }
};

// A position in a sentence, with what was read before it.
struct term_context {
  std::string_view sentence;
  std::string_view lower_sentence;
  std::size_t at = 0;
  std::span<flight_term const> earlier{};
  bool is_in_name = false;  // unrecognised words, which may be a name, come just before
  service_day today{};

  std::string_view typed() const { return sentence.substr(at); }
  std::string_view lower() const { return lower_sentence.substr(at); }

  // Whether a term of this kind ends here, spaces and slashes aside.
  bool follows(term_kind kind) const {
    return !earlier.empty() && earlier.back().kind == kind &&
           sentence.find_first_not_of(" /", earlier.back().end()) >= at;
  }
};

}  // namespace chepiao::intents
