#include "sales/inventory/together.h"

#include <bit>
#include <optional>
#include <utility>

#include "platform/base/check.h"
#include "sales/inventory/seating_search.h"

namespace chepiao {
namespace {

// Calls visit(seat) for rising free seats, as long as it returns true.
template <typename Visit>
void visit_seats(std::span<std::uint64_t const> mask, Visit const& visit) {
  for (auto w = std::size_t{0}; w < mask.size(); ++w) {
    for (auto word = mask[w]; word != 0; word &= word - 1) {
      auto const bit = static_cast<std::size_t>(std::countr_zero(word));
      if (!visit(seat_index{static_cast<std::uint16_t>(w * 64 + bit)})) {
        return;
      }
    }
  }
}

bool next_to(seat_place const& a, seat_place const& b) {
  return a.coach == b.coach && a.row == b.row && a.column + 1 == b.column && a.section == b.section;
}

// The first `wanted` free neighbours in one row.
std::optional<chosen_seats> neighbours(std::span<std::uint64_t const> free,
                                       std::size_t wanted,
                                       std::span<seat_place const> places) {
  auto run = chosen_seats{};
  visit_seats(free, [&](seat_index seat) {
    if (!run.empty() &&
        !next_to(places[std::to_underlying(run.back())], places[std::to_underlying(seat)])) {
      run.clear();
    }
    run.push_back(seat);
    return run.size() < wanted;
  });
  return run.size() == wanted ? std::optional{run} : std::nullopt;
}

chosen_seats any_of(std::span<std::uint64_t const> free, std::size_t wanted) {
  auto seats = chosen_seats{};
  visit_seats(free, [&](seat_index seat) {
    seats.push_back(seat);
    return seats.size() < wanted;
  });
  return seats;
}

std::vector<seat_index> listed(std::span<std::uint64_t const> free) {
  auto seats = std::vector<seat_index>{};
  visit_seats(free, [&](seat_index seat) {
    seats.push_back(seat);
    return true;
  });
  return seats;
}

}  // namespace

chosen_seats choose_together(std::span<std::uint64_t const> free,
                             party const& p,
                             std::span<seat_place const> places) {
  CHECK(p.size > 0 && p.size <= kTogetherMax);
  if (places.empty()) {
    auto seats = any_of(free, p.size);
    CHECK(seats.size() == p.size);
    return seats;
  }
  if (p.wish.is_empty()) {
    if (auto const found = neighbours(free, p.size, places)) {
      return seated(*found, p, places);
    }
  }
  auto const seats = listed(free);
  CHECK(seats.size() >= p.size);
  return seated(seating_search{seats, p, places}.best(), p, places);
}

}  // namespace chepiao
