#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "planning/realtime/feed_ids.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::gtfs_rt {

class FeedMessage;

struct translation {
  std::string language;  // BCP 47; may be empty
  std::string text;      // UTF-8
};

// Whom an alert concerns: those to whom all of its fields that are set apply.
struct alert_subject {
  std::string agency{};
  std::string route{};
  std::optional<service_id> run{};
  std::optional<service_day> day{};
  std::optional<station_id> station{};
  std::optional<std::int32_t> route_type{};
  std::optional<bool> direction{};

  bool names_trains() const {
    return !agency.empty() || !route.empty() || run || route_type || direction;
  }
  bool covers(timetable const&, service const&, service_day) const;
  bool covers_line(timetable const&, service const&) const;  // its agency, route and route type
};

struct alert_period {
  std::optional<instant> from;
  std::optional<instant> until;
};

enum class alert_severity : std::uint8_t { severe, warning, info };

// A message of the operator to passengers, from a realtime feed.
struct alert {
  std::string id;
  alert_severity severity{};
  std::vector<translation> header;
  std::vector<translation> description;
  std::vector<translation> url;       // http or https
  std::vector<alert_period> periods;  // empty: always
  std::vector<alert_subject> subjects;

  bool is_active_within(instant from, instant until) const;
};

constexpr auto kAlertsPerFeedMax = std::size_t{500};

// The alerts that have a text, have not ended and concern something in the timetable. Long texts
// and lists are cut.
std::vector<alert> read_alerts(FeedMessage const&, feed_ids const&, instant now);

}  // namespace chepiao::gtfs_rt
