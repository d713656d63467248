#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "platform/text/json_text.h"
#include "sales/event/itinerary.h"
#include "server/common/answers.h"
#include "server/v1/journey_wish.h"
#include "server/v1/realtime_routes.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kAlertsListedMax = std::size_t{200};
constexpr auto kSeverityNames = std::array<std::string_view, 3>{"severe", "warning", "info"};

// Which alerts concern a search: those for its stations, its direct trains, or everybody.
class alert_filter {
 public:
  alert_filter(timetable const& schedule, journey_places const& places, instant now)
      : schedule_{schedule},
        places_{places},
        ways_{direct_journeys(schedule, places.from, places.to, places.day)},
        from_{std::max(now, schedule.day_start(places.day))},
        until_{std::max(from_, schedule.day_start(places.day + 1))} {
    std::erase_if(ways_, [&](direct_journey const& way) { return way.departs <= now; });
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

void append_translations(std::string& out,
                         std::string_view name,
                         std::vector<gtfs_rt::translation> const& all) {
  out += ',';
  append_quoted(out, name);
  out += ":[";
  for (auto const& each : all) {
    out += out.back() == '[' ? "{\"language\":" : ",{\"language\":";
    append_quoted(out, each.language);
    out += ",\"text\":";
    append_quoted(out, each.text);
    out += '}';
  }
  out += ']';
}

void append_periods(std::string& out, timetable const& schedule, gtfs_rt::alert const& alert) {
  auto const append_bound = [&](std::optional<instant> at) {
    if (at) {
      append_time(out, *at, schedule.operator_offset(*at));
    } else {
      out += "null";
    }
  };
  out += ",\"periods\":[";
  for (auto const& each : alert.periods) {
    out += out.back() == '[' ? "{\"from\":" : ",{\"from\":";
    append_bound(each.from);
    out += ",\"until\":";
    append_bound(each.until);
    out += '}';
  }
  out += ']';
}

void append_subject(std::string& out, timetable const& schedule, gtfs_rt::alert_subject const& of) {
  auto const member = [&](std::string_view name, std::string_view value) {
    if (!value.empty()) {
      out += out.back() == '{' ? "" : ",";
      append_quoted(out, name);
      out += ':';
      append_quoted(out, value);
    }
  };
  auto const* const run = of.run ? schedule.find(*of.run) : nullptr;
  auto const* const at = of.station ? schedule.find(*of.station) : nullptr;
  if ((of.run && run == nullptr) || (of.station && at == nullptr)) {
    return;  // of another catalog version
  }
  out += out.back() == '[' ? "{" : ",{";
  member("agency", of.agency);
  member("route", of.route);
  member("service", run != nullptr ? train_title(run->numbers) : "");
  member("date", of.day ? to_text(*of.day) : "");
  member("station", at != nullptr ? at->code : "");
  out += '}';
}

void append_alert(std::string& out, timetable const& schedule, gtfs_rt::alert const& alert) {
  out += out.back() == '[' ? "{\"id\":" : ",{\"id\":";
  append_quoted(out, alert.id);
  out += ",\"severity\":";
  append_quoted(out, kSeverityNames.at(std::to_underlying(alert.severity)));
  append_translations(out, "header", alert.header);
  append_translations(out, "description", alert.description);
  append_translations(out, "url", alert.url);
  append_periods(out, schedule, alert);
  out += ",\"concerns\":[";
  for (auto const& each : alert.subjects) {
    append_subject(out, schedule, each);
  }
  out += "]}";
}

http::response alerts_answer(realtime_dependencies const& with,
                             std::optional<journey_places> const& search) {
  auto const now = with.time.now();
  auto alerts = with.alerts.current(now);
  if (search && !alerts.empty()) {
    auto const concerns = alert_filter{with.schedule, *search, now};
    std::erase_if(alerts, [&](auto const& each) { return !concerns(*each); });
  }
  auto const more = alerts.size() > kAlertsListedMax;
  alerts.resize(std::min(alerts.size(), kAlertsListedMax));
  auto out = std::string{"{\"alerts\":["};
  for (auto const& each : alerts) {
    append_alert(out, with.schedule, *each);
  }
  out += "],\"more\":";
  out += json_bool(more);
  out += '}';
  return private_json(200, std::move(out));
}

}  // namespace

void list_alerts::operator()(http::request const& request, reply_to reply) const {
  auto search = std::optional<journey_places>{};
  if (request.query_value("from") || request.query_value("to") || request.query_value("date")) {
    auto places = read_places(with.schedule, with.limits, request, with.time.now());
    if (!places) {
      return reply->respond(refused_search(with.schedule, request, places.error()));
    }
    search = *std::move(places);
  }
  respond_from(with.readers, urgency::browse, std::move(reply),
               [with = with, search = std::move(search)] { return alerts_answer(with, search); });
}

}  // namespace chepiao::api::v1
