#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "agency/reports/wording.h"
#include "platform/base/service_day.h"

namespace chepiao::reports {

inline instant begin_of(service_day day, seconds utc_offset) {
  return instant{std::chrono::days{day.days}} - utc_offset;
}

inline std::string text_of(days const& d) {
  return to_text(d.first) + " – " + to_text(d.last);
}

// "2026-12-01 00:00 – 2027-01-01 00:00"; what is open is left out.
inline std::string period_text(std::optional<instant> from,
                               std::optional<instant> until,
                               seconds utc_offset) {
  auto const text = [&](std::optional<instant> at) {
    return at ? to_rfc3339(*at, utc_offset).substr(0, 16).replace(10, 1, " ") : std::string{};
  };
  return from || until ? text(from) + " – " + text(until) : std::string{};
}

}  // namespace chepiao::reports
