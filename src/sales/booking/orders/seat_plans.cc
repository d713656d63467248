#include "sales/booking/orders/seat_plans.h"

#include <algorithm>
#include <cstdint>

namespace chepiao {
namespace {

std::string name_key(std::string const& coach, std::string const& label) {
  return coach + '\0' + label;
}

place_kind kind_of(seat_position position) {
  switch (position) {
    case seat_position::window:
      return place_kind::window;
    case seat_position::middle:
      return place_kind::middle;
    case seat_position::aisle:
      return place_kind::aisle;
    case seat_position::lower_berth:
      return place_kind::lower_berth;
    case seat_position::middle_berth:
      return place_kind::middle_berth;
    case seat_position::upper_berth:
      return place_kind::upper_berth;
    case seat_position::other:
      return place_kind::other;
  }
  return place_kind::other;
}

// Seats with letters are turned to face the way the train goes. Numbered benches stand in bays:
// every second row has its back to the front. Which way a sleeper lies nobody wishes.
place_facing facing_of(seat const& s, bool lettered) {
  if (lettered) {
    return place_facing::forward;
  }
  if (is_berth(kind_of(s.position)) || s.position == seat_position::other) {
    return place_facing::unknown;
  }
  return s.row % 2 == 1 ? place_facing::forward : place_facing::backward;
}

seat_place place_of(seat const& s) {
  auto const kind = kind_of(s.position);
  auto const last = s.label.empty() ? char{0} : s.label.back();
  auto const lettered = last >= 'A' && last <= 'Z' && !is_berth(kind);
  return {.coach = s.coach,
          .row = s.row,
          .column = s.column,
          .section = 0,
          .kind = kind,
          .letter = lettered ? last : char{0},
          .facing = facing_of(s, lettered)};
}

}  // namespace

seat_plans::seat_plans(timetable const& schedule)
    : schedule_{&schedule}, by_formation_(schedule.formations.size()) {}

std::vector<seat_plans::plan> seat_plans::plans_of(formation const& made_up) {
  auto plans = std::vector<plan>{};
  plans.reserve(made_up.classes.size());
  for (auto const& of_class : made_up.classes) {
    auto& one = plans.emplace_back();
    one.place_class = of_class.place_class;
    one.places.reserve(of_class.seats.size());
    for (auto const& s : of_class.seats) {
      auto const index = seat_index{static_cast<std::uint16_t>(one.places.size())};
      one.places.push_back(place_of(s));
      one.by_name.try_emplace(name_key(made_up.coaches[s.coach].number, s.label), index);
    }
    find_aisles(one.places);
  }
  return plans;
}

seat_plans::plan const* seat_plans::find_plan(std::uint32_t coaches, place_class_id wanted) const {
  auto& plans = by_formation_[coaches];
  if (plans.empty()) {
    plans = plans_of(schedule_->formations[coaches]);
  }
  auto const at = std::ranges::find(plans, wanted, &plan::place_class);
  return at == plans.end() ? nullptr : &*at;
}

std::span<seat_place const> seat_plans::places(std::uint32_t coaches, place_class_id wanted) const {
  auto const* const found = find_plan(coaches, wanted);
  return found == nullptr ? std::span<seat_place const>{} : found->places;
}

std::optional<seat_index> seat_plans::find(std::uint32_t coaches,
                                           place_class_id wanted,
                                           named_seat const& name) const {
  auto const* const found = find_plan(coaches, wanted);
  if (found == nullptr) {
    return std::nullopt;
  }
  auto const at = found->by_name.find(name_key(name.coach, name.label));
  return at == found->by_name.end() ? std::nullopt : std::optional{at->second};
}

}  // namespace chepiao
