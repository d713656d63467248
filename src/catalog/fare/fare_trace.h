#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "catalog/fare/fare_of.h"

namespace chepiao {

// A fare with the rows of the tariff that produced it. The pointers refer to that tariff.
struct fare_trace {
  tariff const* tables = nullptr;  // those of the day, which have the rows below
  std::optional<std::int64_t> metres{};

  // The source of `base`: one of the pair, the area fare, the band with its table, and the rate.
  pair_fare const* pair = nullptr;
  area_fare const* area = nullptr;
  band_table const* bands = nullptr;
  fare_band const* band = nullptr;
  distance_rate const* rate = nullptr;
  minor_units base{};

  std::vector<fare_multiplier const*> multipliers{};
  minor_units unbounded{};  // the executed price before its floor and cap

  // What sets this passenger's price; none of them for the full adult price.
  area_fare const* passenger_area = nullptr;
  passenger_rule const* rule = nullptr;
  passenger_rate const* discount = nullptr;

  fare_answer prices{};
};

// fare_of, with a trace.
result<fare_trace> trace_fare(tariff const&, timetable const&, fare_question const&);

}  // namespace chepiao
