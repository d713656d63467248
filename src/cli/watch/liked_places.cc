#include "cli/watch/liked_places.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace chepiao::upstream {
namespace {

constexpr auto kWishes =
    std::to_array<std::string_view>({"window", "aisle", "middle", "lower", "upper"});

// The seats of a row, as a host lets them be chosen.
struct seat_row {
  char letter = 0;  // of the class
  std::string_view window;
  std::string_view aisle;
  std::string_view middle;
};
constexpr auto kRows = std::to_array<seat_row>(
    {{'O', "AF", "CD", "B"}, {'M', "AF", "CD", ""}, {'9', "AF", "C", ""}, {'P', "AF", "C", ""}});

std::string_view seats_in(seat_row const& row, std::string_view wish) {
  return wish == "window"   ? row.window
         : wish == "aisle"  ? row.aisle
         : wish == "middle" ? row.middle
                            : std::string_view{};
}

// Which of the three digits; -1: the class has no such berth.
int berth_in(seat_kind const& kind, std::string_view wish) {
  constexpr auto kSleepers = std::string_view{"346FIJ"};
  constexpr auto kThreeHigh = std::string_view{"3J"};
  return !kSleepers.contains(kind.letter)                       ? -1
         : wish == "lower"                                      ? 0
         : wish == "middle" && kThreeHigh.contains(kind.letter) ? 1
         : wish == "upper"                                      ? 2
                                                                : -1;
}

// Two rows may be chosen from: who finds no seat of the wished kind there takes any.
std::string next_seat(seat_row const& row, std::string_view wish, std::string const& taken) {
  auto const all = std::string{row.window}.append(row.aisle).append(row.middle);
  for (auto const letters : {seats_in(row, wish), std::string_view{all}}) {
    for (auto const number : {'1', '2'}) {
      for (auto const letter : letters) {
        auto seat = std::string{number, letter};
        if (!taken.contains(seat)) {
          return seat;
        }
      }
    }
  }
  return {};
}

}  // namespace

bool is_place_wish(std::string_view text) {
  return std::ranges::find(kWishes, text) != kWishes.end();
}

liked_places liked_places_of(std::vector<std::string> const& liked,
                             seat_kind const& kind,
                             std::size_t people) {
  auto const row = std::ranges::find(kRows, kind.letter, &seat_row::letter);
  auto here = std::vector<std::string>{};
  std::ranges::copy_if(liked, std::back_inserter(here), [&](std::string const& wish) {
    return row == kRows.end() ? berth_in(kind, wish) >= 0 : !seats_in(*row, wish).empty();
  });
  auto out = liked_places{};
  for (auto i = std::size_t{0}; i < people && !here.empty(); ++i) {
    auto const& wish = here[i % here.size()];
    if (row != kRows.end()) {
      out.seats += next_seat(*row, wish, out.seats);
    } else {
      ++out.berths.at(static_cast<std::size_t>(berth_in(kind, wish)));
    }
  }
  return out;
}

}  // namespace chepiao::upstream
