#include "planning/realtime/alerts.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string_view>
#include <utility>

#include "catalog/timetable/route_of_service.h"
#include "platform/text/utf8.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kIdBytesMax = std::size_t{128};
constexpr auto kLanguageBytesMax = std::size_t{35};
constexpr auto kHeaderBytesMax = std::size_t{400};
constexpr auto kDescriptionBytesMax = std::size_t{2'000};
constexpr auto kUrlBytesMax = std::size_t{500};
constexpr auto kTranslationsMax = std::size_t{6};
constexpr auto kPeriodsMax = std::size_t{32};
constexpr auto kSubjectsMax = std::size_t{256};

std::string bounded(std::string_view text, std::size_t bytes_max) {
  return shortened(repaired_utf8(text.substr(0, bytes_max + 4)), bytes_max);
}

std::vector<translation> translations_of(TranslatedString const& all, std::size_t bytes_max) {
  auto out = std::vector<translation>{};
  for (auto const& each : all.translation()) {
    if (!each.text().empty() && out.size() < kTranslationsMax) {
      out.push_back({bounded(each.language(), kLanguageBytesMax), bounded(each.text(), bytes_max)});
    }
  }
  return out;
}

// They become links, so other schemes such as javascript: are dropped, and so are those cut short.
std::vector<translation> links_of(TranslatedString const& all) {
  auto out = translations_of(all, 2 * kUrlBytesMax);
  std::erase_if(out, [](translation const& each) {
    return each.text.size() > kUrlBytesMax ||
           !(each.text.starts_with("https://") || each.text.starts_with("http://"));
  });
  return out;
}

std::optional<instant> period_bound(std::uint64_t posix_time) {
  auto const latest = std::uint64_t{std::numeric_limits<std::uint32_t>::max()};
  if (posix_time == 0) {
    return std::nullopt;
  }
  return instant{seconds{static_cast<std::int64_t>(std::min(posix_time, latest))}};
}

// A basic route type includes the extended ones of its kind.
bool is_of_type(std::int32_t type, std::int32_t wanted) {
  // By hundreds: rail, coach, suburban, urban, metro, underground, bus, trolleybus, tram, water,
  // air, ferry, aerial lift, funicular.
  constexpr auto kBasic = std::to_array<std::int32_t>({2, 3, 2, 1, 1, 1, 3, 11, 0, 4, -1, 4, 6, 7});
  auto const group = static_cast<std::size_t>(type / 100);
  return type == wanted || (group >= 1 && group <= kBasic.size() &&
                            (kBasic[group - 1] == wanted || type - type % 100 == wanted));
}

// One for each service that the selector's trip may be. None if it selects nothing.
std::vector<alert_subject> subjects_of(Alert::EntitySelector const& given, feed_ids const& ids) {
  auto const& trip = given.trip();
  auto const& schedule = ids.schedule();
  auto base = alert_subject{
      .agency = bounded(given.agency_id(), kIdBytesMax),
      .route = bounded(given.route_id().empty() ? trip.route_id() : given.route_id(), kIdBytesMax),
      .day = parse_compact_service_day(trip.start_date()),
      .station = given.stop_id().empty() ? std::nullopt : ids.stop(given.stop_id()),
      .route_type = given.has_route_type() ? std::optional{given.route_type()} : std::nullopt};
  if (given.has_direction_id() || trip.has_direction_id()) {
    base.direction = (given.has_direction_id() ? given.direction_id() : trip.direction_id()) != 0;
  }
  if ((!given.stop_id().empty() && !base.station) ||
      (!base.station && !base.names_trains() && trip.trip_id().empty())) {
    return {};
  }
  if (trip.trip_id().empty() && trip.start_time().empty()) {
    auto const has_line = [&](auto const& route) {
      return base.covers_line(schedule, *route.second.front());
    };
    auto const named = ids.routes().find(base.route);
    auto const exists = base.route.empty() ? std::ranges::any_of(ids.routes(), has_line)
                                           : named != ids.routes().end() && has_line(*named);
    return exists ? std::vector{base} : std::vector<alert_subject>{};
  }
  auto trips = ids.trips(trip);
  std::ranges::copy(ids.added_trips(trip.trip_id()), std::back_inserter(trips));
  auto out = std::vector<alert_subject>{};
  for (auto const& each : trips) {
    auto const dated = base.day ? ids.on_day({&each, 1}, *base.day) : std::nullopt;
    if (base.covers_line(schedule, *each.run)) {
      out.emplace_back(base).run = dated ? dated->run->id : each.run->id;
    }
  }
  return out;
}

alert_severity severity_of(int level) {
  constexpr auto kWarningLevel = 3;
  constexpr auto kSevereLevel = 4;
  if (level == kSevereLevel) {
    return alert_severity::severe;
  }
  return level == kWarningLevel ? alert_severity::warning : alert_severity::info;
}

std::optional<alert> alert_of(FeedEntity const& entity, feed_ids const& ids, instant now) {
  auto const& given = entity.alert();
  auto out = alert{.id = bounded(entity.id(), kIdBytesMax),
                   .severity = severity_of(given.severity_level()),
                   .header = translations_of(given.header_text(), kHeaderBytesMax),
                   .description = translations_of(given.description_text(), kDescriptionBytesMax),
                   .url = links_of(given.url()),
                   .periods = {},
                   .subjects = {}};
  for (auto const& each : given.active_period()) {
    auto const until = period_bound(each.end());
    if ((!until || now < *until) && out.periods.size() < kPeriodsMax) {
      out.periods.push_back({period_bound(each.start()), until});
    }
  }
  for (auto const& each : given.informed_entity()) {
    if (out.subjects.size() < kSubjectsMax) {
      std::ranges::move(subjects_of(each, ids), std::back_inserter(out.subjects));
    }
  }
  out.subjects.resize(std::min(out.subjects.size(), kSubjectsMax));
  auto const has_ended = out.periods.empty() && given.active_period_size() > 0;
  if (has_ended || out.subjects.empty() || (out.header.empty() && out.description.empty())) {
    return std::nullopt;
  }
  return out;
}

}  // namespace

bool alert_subject::covers_line(timetable const& schedule, service const& train) const {
  // Only an imported GTFS feed has agencies; any other timetable is of a single one. Earlier
  // releases kept the agency in the key alone.
  auto const* const known = schedule.route_of(train);
  auto const is_of_agency =
      agency.empty() || (known != nullptr ? known->agency_id.empty() || known->agency_id == agency
                                          : !train.key.starts_with("gtfs:") ||
                                                train.key.starts_with("gtfs:" + agency + ':'));
  return is_of_agency && (route.empty() || route == gtfs_route_id(train)) &&
         (!route_type || is_of_type(gtfs_route_type(schedule, train), *route_type));
}

bool alert_subject::covers(timetable const& schedule, service const& train, service_day on) const {
  return covers_line(schedule, train) && (!run || *run == train.id) && (!day || *day == on) &&
         (!direction || !train.direction || *direction == *train.direction);
}

bool alert::is_active_within(instant from, instant until) const {
  return periods.empty() || std::ranges::any_of(periods, [&](alert_period const& each) {
           return (!each.from || *each.from < until) && (!each.until || from < *each.until);
         });
}

std::vector<alert> read_alerts(FeedMessage const& feed, feed_ids const& ids, instant now) {
  auto out = std::vector<alert>{};
  for (auto const& entity : feed.entity()) {
    if (entity.has_alert() && !entity.is_deleted() && out.size() < kAlertsPerFeedMax) {
      if (auto read = alert_of(entity, ids, now)) {
        out.push_back(*std::move(read));
      }
    }
  }
  return out;
}

}  // namespace chepiao::gtfs_rt
