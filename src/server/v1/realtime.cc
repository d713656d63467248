#include <algorithm>
#include <array>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "contract/search.h"
#include "planning/realtime/alert_board.h"
#include "planning/realtime/published_feed.h"
#include "platform/base/enum_table.h"
#include "sales/availability/published_leg.h"
#include "sales/event/itinerary.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/v1/endpoints.h"
#include "server/v1/journey_wish.h"

// Service alerts and the published GTFS Realtime feed.

namespace chepiao::api::v1 {
namespace {

constexpr auto kAlertsListedMax = std::size_t{200};
constexpr auto kSeverityNames = std::to_array<std::string_view>({"severe", "warning", "info"});

// Which alerts concern a search: those for its stations, its direct trains, or everybody.
class alert_filter {
 public:
  alert_filter(timetable const& schedule,
               availability const& seats,
               journey_places const& places,
               instant now)
      : schedule_{schedule},
        places_{places},
        ways_{direct_journeys(schedule, places.from, places.to, places.day)},
        from_{std::max(now, schedule.day_start(places.day))},
        until_{std::max(from_, schedule.day_start(places.day + 1))} {
    std::erase_if(ways_, [&](direct_journey const& way) {
      return published_leg(schedule, seats, way).has_left(now);
    });
    for (auto const& way : ways_) {
      until_ = std::max(until_, way.arrives);
    }
  }

  bool operator()(gtfs_rt::alert const& alert) const {
    return alert.is_active_within(from_, until_) &&
           std::ranges::any_of(alert.subjects, [&](auto const& each) { return concerns(each); });
  }

 private:
  bool concerns(gtfs_rt::alert_subject const& subject) const {
    if (subject.station && std::ranges::count(places_.from, *subject.station) == 0 &&
        std::ranges::count(places_.to, *subject.station) == 0) {
      return false;
    }
    return !subject.names_trains() || std::ranges::any_of(ways_, [&](direct_journey const& way) {
      return subject.covers(schedule_, *schedule_.find(way.departure.service), way.departure.day);
    });
  }

  timetable const& schedule_;
  journey_places const& places_;
  std::vector<direct_journey> ways_;
  instant from_;
  instant until_;
};

contract::Translation alert_text_json(gtfs_rt::translation const& each) {
  return {.language = each.language, .text = each.text};
}

contract::Alert alert_json(public_context const& c, gtfs_rt::alert const& alert) {
  auto out = contract::Alert{.id = alert.id,
                             .severity = enum_entry(kSeverityNames, alert.severity),
                             .header = contract::list_of(alert.header, alert_text_json),
                             .description = contract::list_of(alert.description, alert_text_json),
                             .url = contract::list_of(alert.url, alert_text_json),
                             .periods = {},
                             .concerns = {}};
  for (auto const& each : alert.periods) {
    out.periods.push_back({.from = c.local(each.from), .until = c.local(each.until)});
  }
  for (auto const& each : alert.subjects) {
    auto const* const run = each.run ? c.schedule.find(*each.run) : nullptr;
    auto const* const at = each.station ? c.schedule.find(*each.station) : nullptr;
    if ((each.run && run == nullptr) || (each.station && at == nullptr)) {
      continue;  // of another catalog version
    }
    out.concerns.push_back(
        {.agency = contract::unless_empty(each.agency),
         .route = contract::unless_empty(each.route),
         .service = contract::unless_empty(run != nullptr ? train_title(run->numbers) : ""),
         .date = each.day,
         .station = contract::unless_empty(at != nullptr ? at->code : "")});
  }
  return out;
}

api_result<contract::Alerts> matching_alerts(public_context const& c,
                                             gtfs_rt::alert_board const& board) {
  auto const now = c.time.now();
  auto alerts = board.current(now);
  auto const& request = c.request;
  if (request.query_value("from") || request.query_value("to") || request.query_value("date")) {
    auto const places = read_journey_places(c, now);
    if (!places) return std::unexpected{search_error(c, places.error())};
    if (!alerts.empty()) {
      auto const concerns = alert_filter{c.schedule, c.inventory.seats(), *places, now};
      std::erase_if(alerts, [&](auto const& each) { return !concerns(*each); });
    }
  }
  auto page =
      paginate(alerts, {kAlertsListedMax}, [&](auto const& each) { return alert_json(c, *each); });
  return contract::Alerts{.alerts = std::move(page.items), .more = page.next.has_value()};
}

// Every results page asks, and most operators have no alerts. That answer is not worth a pool.
async_result<contract::Alerts> list_alerts(public_context const& c,
                                           gtfs_rt::alert_board const& board) {
  if (board.empty()) return matching_alerts(c, board);
  return c.run_on(pool_name::readers, [&c, &board] { return matching_alerts(c, board); });
}

// The published feed, made at most once a second however many ask.
class recent_trip_updates {
 public:
  result<http::response> response(public_context const& c) {
    auto const lock = std::scoped_lock{mutex_};
    auto const now = c.time.now();
    if (body_ == nullptr || version_ != c.catalog.version || now - made_at_ >= seconds{1}) {
      body_ = std::make_shared<std::string const>(gtfs_rt::trip_updates_feed(
          c.schedule, c.inventory.seats(), c.catalog.limits.presale_days, now));
      version_ = c.catalog.version;
      made_at_ = now;
    }
    return http::response{.status = 200,
                          .content_type = "application/x-protobuf",
                          .headers = {{"Cache-Control", "public, max-age=5"}},
                          .shared_body = body_};
  }

 private:
  std::mutex mutex_;
  std::shared_ptr<std::string const> body_;
  catalog_version version_{};
  instant made_at_{};
};

}  // namespace

void add_realtime_endpoints(endpoint_table& table, gtfs_rt::alert_board const& alerts) {
  auto const feed = std::make_shared<recent_trip_updates>();
  table.add<op::listAlerts>([&alerts](public_context const& c) { return list_alerts(c, alerts); });
  table.add<op::getTripUpdates>([feed](public_context const& c) { return feed->response(c); });
}

}  // namespace chepiao::api::v1
