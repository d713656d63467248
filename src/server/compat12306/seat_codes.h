#pragma once

#include <array>
#include <cstddef>
#include <string_view>

namespace chepiao::api::wire12306 {

// What this wire calls a place class, and where a row of left tickets counts its seats.
struct seat_code {
  std::string_view place_class;  // our code
  char letter = 0;
  std::size_t field = 0;
};

// In the order in which rows list prices.
inline constexpr auto kSeatCodes = std::to_array<seat_code>({
    {"business", '9', 32},
    {"premium_first", 'D', 20},
    {"first", 'M', 31},
    {"second", 'O', 30},
    {"standard", 'O', 30},  // a feed's only class
    {"deluxe_soft_sleeper", '6', 21},
    {"emu_sleeper", 'F', 33},
    {"first_sleeper", 'I', 23},
    {"second_sleeper", 'J', 28},
    {"soft_sleeper", '4', 23},
    {"hard_sleeper", '3', 28},
    {"soft_seat", '2', 24},
    {"hard_seat", '1', 29},
    {"seat", '1', 29},
});
// Where clients say a train is sold; nothing of ours depends on it.
inline constexpr auto kTrainLocation = std::string_view{"P2"};

// Some clients read the count of EMU sleepers from the soft sleepers' field.
inline constexpr auto kEmuSleeperField = std::size_t{33};
inline constexpr auto kSoftSleeperField = std::size_t{23};
// All numbers of a run that has several: "K101/K104". Our extension, in a field that no client
// reads.
inline constexpr auto kAllNumbersField = std::size_t{56};

inline constexpr auto kStandingField = std::size_t{26};
// For a place to stand some clients order '1' and some the class in which one stands.
inline constexpr auto kStandingLetter = 'W';

// Null: a class that this wire does not know.
constexpr seat_code const* seat_code_of(std::string_view place_class) {
  for (auto const& each : kSeatCodes) {
    if (each.place_class == place_class) {
      return &each;
    }
  }
  return nullptr;
}

}  // namespace chepiao::api::wire12306
