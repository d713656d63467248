#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/departure_status.h"
#include "sales/event/itinerary.h"

namespace chepiao {

// The seats of one class on a departure, and how many sold tickets use each segment. Standing
// tickets count and lap tickets do not, so `sold` may exceed `seats`.
struct class_occupancy {
  place_class_id place_class{};
  std::uint16_t seats = 0;
  std::vector<std::int32_t> sold;  // by segment
};

// A departure as the journal last described it, or as the timetable has it if it was never opened.
struct departure_record {
  departure_id id;
  std::uint16_t stops = 0;
  dated_itinerary route{};  // without stops if release 0.1.0 did not record it
  stop_index runs_from{};   // equal to runs_to: cancelled
  stop_index runs_to{};
  std::uint64_t layout = 0;  // as in departure_opened
  std::string formation{};   // empty: that of the service
  departure_status status{};
  std::vector<seat_block> blocks{};  // kept after the departure has closed
  bool is_opened = false;            // the journal has it
  bool is_closed = false;            // it has left the engine

  std::vector<class_occupancy> classes{};
  std::int32_t sold = 0;  // tickets of every kind, not given back
  std::int32_t held = 0;
  std::int32_t waiting_orders = 0;  // paid and in the queue
  std::int32_t waiting_passengers = 0;

  bool is_cancelled() const { return runs_from == runs_to; }
  bool is_shortened() const;
  bool carries(stop_index from, stop_index to) const;
  instant departs_at(stop_index) const;  // as scheduled; these two require a route
  instant arrives_at(stop_index) const;
};

// Sums over the part of a departure that runs; all zero if it is cancelled.
struct occupancy_sums {
  std::int64_t seats = 0;
  std::int64_t sold_segments = 0;
  std::int64_t seat_segments = 0;
  std::int64_t peak = 0;  // the most tickets on one segment

  std::int64_t peak_permille() const { return seats > 0 ? peak * 1000 / seats : 0; }
  std::int64_t load_permille() const {
    return seat_segments > 0 ? sold_segments * 1000 / seat_segments : 0;
  }
};
occupancy_sums occupancy_of(departure_record const&);

// The longest delay announced for a stop that is served; if there is none, the most negative one.
seconds longest_delay(departure_record const&);

enum class departure_phase : std::uint8_t { scheduled, under_way, finished };
// Delays count. Requires a route.
departure_phase phase_of(departure_record const&, instant now);

// A departure that was never opened. The service must exist.
departure_record scheduled_record(timetable const&, departure_id);

// The formation with exactly the seats that the departure was sold with; null if the catalog no
// longer has one. Requires a route.
formation const* formation_sold(timetable const&, departure_record const&);

}  // namespace chepiao
