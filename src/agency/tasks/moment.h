#pragma once

#include <cstdint>

#include "platform/base/instant.h"

namespace chepiao::bureau {

// Where in the journal something happened. Numbers made from it are the same each time that the
// books are made.
class moment {
 public:
  moment(std::uint64_t seq, instant at) : seq_{seq}, at_{at} {}

  std::uint64_t seq() const { return seq_; }
  instant at() const { return at_; }
  void move_to(instant at) { at_ = at; }
  // Rises within the row and over rows.
  std::uint64_t next_number() { return (seq_ << kPlaceBits) | place_++; }

 private:
  static constexpr auto kPlaceBits = 20;  // of one row; the writer sees to it that they suffice

  std::uint64_t seq_;
  instant at_;
  std::uint64_t place_ = 0;
};

}  // namespace chepiao::bureau
