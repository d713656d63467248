#include "server/console/pricing/priced_service.h"

#include <algorithm>

#include "catalog/timetable/known_names.h"
#include "platform/text/ascii.h"

namespace chepiao::api::console {

service const* service_to_price(timetable const& schedule, std::string_view key_or_number) {
  auto const number = upper_case(plain_code(key_or_number));
  auto const* numbered = static_cast<service const*>(nullptr);
  for (auto const& run : schedule.services) {
    if (run.calls.empty()) {
      continue;
    }
    if (run.key == key_or_number) {
      return &run;
    }
    if (numbered == nullptr && std::ranges::count(run.numbers, number) > 0) {
      numbered = &run;
    }
  }
  return numbered;
}

std::string_view fare_source_name(fare_trace const& trace) {
  if (trace.pair != nullptr) {
    return "fare";
  }
  if (trace.area != nullptr) {
    return "area";
  }
  return trace.band != nullptr ? "band" : "rate";
}

}  // namespace chepiao::api::console
