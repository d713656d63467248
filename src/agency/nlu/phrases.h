#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace chepiao::intents {

// What a phrase does to the sense of what is said.
enum class sense : std::uint8_t {
  query,  // the first eight say what to do
  book,
  look_up,
  cancel,
  refund,
  issue,
  ticket_numbers,
  authorize,
  from,     // a place follows, where the journey begins
  to,       // or ends
  leaves,   // it begins at the place before
  people,   // it is about single passengers
  unused,   // a condition that no task can have
  nothing,  // politeness
};
constexpr auto kDeeds = std::size_t{8};

struct phrase_read {
  sense is = sense::nothing;
  std::size_t length = 0;  // bytes; 0: there is none
};

// The longest that we know in front of a text in small letters.
phrase_read read_phrase(std::string_view);

}  // namespace chepiao::intents
