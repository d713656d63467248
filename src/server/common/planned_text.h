#pragma once

#include <span>
#include <string>

#include "catalog/timetable/timetable.h"
#include "platform/base/service_day.h"
#include "sales/availability/sale_start.h"
#include "server/common/journey_offers.h"
#include "server/common/wire_names.h"

namespace chepiao::api {

// How a search with changes is answered.
struct planned_text {
  timetable const& schedule;
  wire_names const& names;
  sale_start const& start;
  bool fares_assumed = false;
  bool has_fare_choice = false;

  // {"date":...,"journeys":[...],"more":false}: the offers in their order; `more` when there are
  // others.
  std::string operator()(std::span<journey_offer const>, service_day date, bool more) const;
};

}  // namespace chepiao::api
