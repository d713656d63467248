#include "server/common/journeys_text.h"

#include <memory>
#include <string>

#include "catalog/timetable/local_offsets.h"
#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_fare.h"
#include "sales/availability/live_places.h"
#include "server/common/dated_answer.h"
#include "server/common/leg_text.h"
#include "server/common/place_counts_text.h"

namespace chepiao::api {
namespace {

constexpr std::size_t kBytesPerJourney = 960;

// One journey with what its pieces need, so that each is looked up once.
struct offer {
  direct_journey const& way;
  service const& run;
  free_counts const* counts = nullptr;
  formation const& coaches;
};

// What the journeys of one answer have in common.
struct repeated {
  local_offsets offsets;
  sale_start start;
  instant now{};
  service_day day{};
  std::string day_text = to_compact_text(day);

  std::string_view text_of(service_day other) {
    if (other != day) {
      day = other;
      day_text = to_compact_text(day);
    }
    return day_text;
  }
};

void append_classes(std::string& out, journeys_text const& with, offer const& o, instant now) {
  auto first = true;
  auto const places = live_places{with.schedule, with.limits, with.quotas, now}.of(
      o.run, o.way.departure, o.counts);
  for (auto const& each : o.coaches.classes) {
    out += first ? "{" : ",{";
    first = false;
    out += with.names.place_class(each.place_class);
    out += ',';
    auto const fare = live_fare(with.prices, with.schedule, o.run, o.way, each, o.counts, now);
    append_places(out, places, o.run, each, o.way.from, o.way.to);
    out += ",\"price\":";
    if (fare) {
      append_money(out, fare->to_pay, with.schedule.money);
    } else {
      out += "null";
    }
    out += '}';
  }
}

void append_journey(std::string& out, journeys_text const& with, offer const& o, repeated& shared) {
  out += out.back() == '[' ? "{\"legs\":[" : ",{\"legs\":[";
  append_leg_open(out, with.names, o.run, o.way, status_of(o.counts, o.run, o.way.from, o.way.to),
                  shared.text_of(o.way.departure.day), shared.start, shared.offsets);
  out += "}],\"duration_minutes\":";
  append_number(out, minutes_between(o.way.departs, o.way.arrives));
  out += ",\"classes\":[";
  append_classes(out, with, o, shared.now);
  out += "],\"fares_assumed\":";
  out += json_bool(with.prices.assumed);
  out += ",\"formation_assumed\":";
  out += json_bool(o.coaches.assumed);
  out += '}';
}

}  // namespace

search_answer journeys_text::operator()(std::vector<direct_journey> const& ways,
                                        service_day date,
                                        instant now) const {
  auto shared = repeated{.offsets = local_offsets{schedule},
                         .start = sale_start{schedule, limits, now},
                         .now = now,
                         .day = date};
  auto out = std::string{};
  out.reserve(64 + kBytesPerJourney * ways.size());
  out += "{\"date\":\"";
  out += to_text(date);
  out += "\",\"journeys\":[";
  auto answer = dated_answer{schedule, limits, seats, quotas, now}.over(
      ways,
      [&](direct_journey const& way, service const& run, free_counts const* counts, auto const&) {
        append_journey(out, *this,
                       {.way = way,
                        .run = run,
                        .counts = counts,
                        .coaches = coaches_run(schedule, run, counts)},
                       shared);
      });
  out += "]}";
  answer.body = std::make_shared<std::string const>(std::move(out));
  return answer;
}

}  // namespace chepiao::api
