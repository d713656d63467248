#pragma once

#include <optional>
#include <span>
#include <type_traits>
#include <vector>

#include "catalog/fare/fare_of.h"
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
  // If set, the fare is for all these legs, as if they had this one's service and class.
  std::span<fare_question const> legs{};
  std::span<std::int32_t const> leg_groups{};  // if set, only their area fares count

  template <typename Value>
  void record(Value fare_trace::* field, std::type_identity_t<Value> value) const {
    if (trace != nullptr) {
      trace->*field = value;
    }
  }

  station_id origin() const {
    return legs.empty() ? run.calls[std::to_underlying(from)].at : legs.front().origin();
  }
  station_id destination() const {
    return legs.empty() ? run.calls[std::to_underlying(to)].at : legs.back().destination();
  }
  // Nothing where the kilometres are not usable.
  std::optional<std::int64_t> metres() const;
};

fare_journey journey_of(timetable const&, fare_question const&);
// An operator's own type is priced as an adult first.
passenger_type priced_type(fare_question const&);
// As fare_of, for a journey that the caller has made of the question.
result<fare_answer> fare_asked(tariff const&, fare_journey const&, fare_question const&);

// The public price of an adult before factors, in its parts; nothing: there is none.
std::optional<fare_parts> base_fare(tariff const&, fare_journey const&);

// The fare of the areas for this kind of passenger; null: none. Fares for other kinds are left
// out. With a category, only the fares for that own type count.
area_fare const* area_fare_for(tariff const&,
                               fare_journey const&,
                               passenger_type,
                               std::string_view category = {});

// The leg groups that have a fare for the journey, in any class and for any passenger. Sorted.
std::vector<std::int32_t> leg_groups_for(tariff const&, fare_journey const&);

bool fits_network(tariff const&, std::int32_t network, service const&);

}  // namespace chepiao
