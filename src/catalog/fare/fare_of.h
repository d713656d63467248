#pragma once

#include <optional>
#include <span>

#include "catalog/fare/tariff.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao {

struct fare_question {
  service const& run;
  service_day day;
  stop_index from{};
  stop_index to{};
  place_class_id place_class{};
  passenger_type passenger = passenger_type::adult;
  instant sold_at;
  std::int32_t load_permille = 0;                // sold share of the class's places, 0 to 1000
  std::optional<seat_position> berth;            // none: where berths differ, the dearest
  passenger_category const* category = nullptr;  // if there is one, it replaces `passenger`

  station_id origin() const { return run.calls[std::to_underlying(from)].at; }
  station_id destination() const { return run.calls[std::to_underlying(to)].at; }
  instant departs(timetable const& schedule) const { return schedule.departs_at(run, day, from); }
  instant arrives(timetable const& schedule) const { return schedule.arrives_at(run, day, to); }
};

struct fare_answer {
  minor_units public_price{};  // the ceiling, of an adult
  minor_units executed{};      // what an adult pays on this departure at this moment
  minor_units to_pay{};        // what this passenger pays
  friend bool operator==(fare_answer const&, fare_answer const&) = default;
};

// Refusals: no_fare. Requires a timetable with its index where multipliers, dated rules or
// timeframes are in the tariff.
result<fare_answer> fare_of(tariff const&, timetable const&, fare_question const&);

// The least that the legs cost together, in the order of travel: each its own fare, or what
// through fares, joins and transfer rules make of them.
result<minor_units> fare_of_journey(tariff const&,
                                    timetable const&,
                                    std::span<fare_question const> legs);

// What transfer fares take off tickets for these legs that cost `total` together: the share that
// they take off the standard fares. Nothing where they add to them, or a leg has no fare.
minor_units transfer_discount(tariff const&,
                              timetable const&,
                              std::span<fare_question const> legs,
                              minor_units total);

}  // namespace chepiao
