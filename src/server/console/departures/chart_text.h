#pragma once

#include <string>

#include "back_office/departure_board/departure_chart.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"

namespace chepiao {
class quota_policies;
}

namespace chepiao::api {

struct chart_context {
  timetable const& schedule;
  quota_policies const* quotas;  // may be null
  instant now;
  bool is_up_to_date;
};

// Schema DepartureChart.
std::string chart_text(departure_chart const&, chart_context const&);

}  // namespace chepiao::api
