#pragma once

#include <cstdint>
#include <string>

namespace chepiao::load {

// A made-up adult with a Chinese name and a resident ID number that passes validation.
struct resident {
  std::string name;
  std::string id_number;
};

// Maps a random number to one of about 10^13 residents.
resident resident_of(std::uint64_t number);

}  // namespace chepiao::load
