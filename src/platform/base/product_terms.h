#pragma once

#include <cstdint>
#include <string>
#include <vector>

// The parts of a product that both the catalog and the record of a sale have.

namespace chepiao {

// A code with the names that passengers read.
struct coded_name {
  std::string code;
  std::string name_zh{};
  std::string name_en{};
  friend bool operator==(coded_name const&, coded_name const&) = default;
};

// The values of these two enums are stored in the journal.
enum class product_kind : std::uint8_t { fare, extra, pass, gift_card };
enum class extra_category : std::uint8_t {
  other,
  luggage,
  bicycle,
  pet,
  wheelchair,
  seat_choice,  // added by the engine to a ticket whose seat was named
};

// The rides that a product is for. Every list that is not empty must fit.
struct ride_scope {
  std::vector<std::string> kinds{};     // of service; patterns
  std::vector<std::string> numbers{};   // patterns
  std::vector<std::string> classes{};   // codes
  std::vector<std::string> stations{};  // sorted codes; the ride begins and ends among them
  friend bool operator==(ride_scope const&, ride_scope const&) = default;
};

}  // namespace chepiao
