#include "retail/realtime/alerts.h"

#include <algorithm>
#include <limits>
#include <string_view>
#include <utility>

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

bool is_rail(int route_type) {
  return route_type == 2 || (route_type >= 100 && route_type < 200);
}

std::optional<alert_subject> subject_of(Alert::EntitySelector const& given, feed_ids const& ids) {
  auto out = alert_subject{};
  if (!given.trip().trip_id().empty()) {
    auto const* const run = ids.trip(given.trip());
    if (run == nullptr) {
      return std::nullopt;
    }
    out.day = parse_compact_service_day(given.trip().start_date());
    auto const* const on_day = out.day ? ids.on_day(*run, *out.day) : nullptr;
    out.run = on_day != nullptr ? on_day->id : run->id;
  } else {
    out.route =
        bounded(given.route_id().empty() ? given.trip().route_id() : given.route_id(), kIdBytesMax);
    out.agency = out.route.empty() ? bounded(given.agency_id(), kIdBytesMax) : "";
  }
  if (!given.stop_id().empty()) {
    out.station = ids.stop(given.stop_id());
    if (!out.station) {
      return std::nullopt;
    }
  }
  // The timetable keeps no route types: a selector for all buses is dropped.
  auto const is_specific = out.run || !out.route.empty() || out.station;
  auto const applies = given.has_route_type() ? is_rail(given.route_type()) : !out.agency.empty();
  return is_specific || applies ? std::optional{std::move(out)} : std::nullopt;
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
    if (auto subject = subject_of(each, ids); subject && out.subjects.size() < kSubjectsMax) {
      out.subjects.push_back(*std::move(subject));
    }
  }
  auto const has_ended = out.periods.empty() && given.active_period_size() > 0;
  if (has_ended || out.subjects.empty() || (out.header.empty() && out.description.empty())) {
    return std::nullopt;
  }
  return out;
}

}  // namespace

bool alert_subject::covers(service const& train, service_day on) const {
  // Only an imported GTFS feed has agencies; any other timetable is of a single one.
  auto const is_of_agency = agency.empty() || !train.key.starts_with("gtfs:") ||
                            train.key.starts_with("gtfs:" + agency + ':');
  return is_of_agency && (route.empty() || route == train.route) && (!run || *run == train.id) &&
         (!day || *day == on);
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
