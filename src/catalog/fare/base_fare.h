#pragma once

#include <optional>
#include <type_traits>

#include "catalog/fare/fare_trace.h"
#include "catalog/fare/tariff.h"
#include "platform/base/instant.h"

namespace chepiao {

// A journey as the tables see it.
struct fare_journey {
  timetable const& schedule;
  service const& run;
  stop_index from{};
  stop_index to{};
  place_class_id place_class{};
  std::optional<seat_position> berth;
  std::optional<service_day> day;  // none: fares that need it are left out
  fare_trace* trace = nullptr;     // if set, receives the rows that are used

  template <typename Value>
  void record(Value fare_trace::* field, std::type_identity_t<Value> value) const {
    if (trace != nullptr) {
      trace->*field = value;
    }
  }

  station_id origin() const { return run.calls[std::to_underlying(from)].at; }
  station_id destination() const { return run.calls[std::to_underlying(to)].at; }
  // Nothing where the kilometres are not usable.
  std::optional<std::int64_t> metres() const;
};

// The public price of an adult before factors, in its parts; nothing: there is none.
std::optional<fare_parts> base_fare(tariff const&, fare_journey const&);

// The fare of the areas for this kind of passenger; null: none. Fares for other kinds are left
// out.
area_fare const* area_fare_for(tariff const&, fare_journey const&, passenger_type);

}  // namespace chepiao
