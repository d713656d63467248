#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/command/command.h"
#include "sales/inventory/seat_place.h"

namespace chepiao {

// The seats of every formation in the forms that decisions need, each made at its first use, so
// that a new timetable does not hold up selling. The timetable outlives it. One thread.
class seat_plans {
 public:
  explicit seat_plans(timetable const&);

  // Where the seats of a class are, by seat_index; empty when the formation, one of the
  // timetable's by index, has no such class.
  std::span<seat_place const> places(std::uint32_t coaches, place_class_id) const;
  std::optional<seat_index> find(std::uint32_t coaches, place_class_id, named_seat const&) const;

 private:
  struct plan {
    place_class_id place_class{};
    std::vector<seat_place> places;
    std::unordered_map<std::string, seat_index> by_name;  // coach, a zero byte, label
  };
  plan const* find_plan(std::uint32_t coaches, place_class_id) const;

  static std::vector<plan> plans_of(formation const&);

  timetable const* schedule_;
  mutable std::vector<std::vector<plan>> by_formation_;
};

}  // namespace chepiao
