#pragma once

#include <cstddef>
#include <cstdint>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/admission.h"
#include "sales/inventory/availability.h"

namespace chepiao {

// What a stretch of a departure has left in one class.
struct place_counts {
  timetable const& schedule;
  sale_limits const& limits;
  // Null: nobody ever held a seat of the departure as it now is, all are free.
  free_counts const* counts = nullptr;
  // Null: no seats are kept for anybody else.
  admission_policy const* policy = nullptr;
  sale_request sale{};  // what the policy asks about, but for the stretch

  // Free all of the way, and for whoever asks.
  std::uint16_t available(service const&, class_seats const&, stop_index from, stop_index to) const;
  std::uint16_t standing(class_seats const&, stop_index from, stop_index to) const;
  bool lets_stand(class_seats const&) const;
  // Where no seat is free all the way: in how many parts, at the most three, seats are. 0: in none.
  std::size_t relay_parts(service const&, class_seats const&, stop_index from, stop_index to) const;
};

}  // namespace chepiao
