#include "server/common/journeys_text.h"

#include <string>
#include <vector>

#include "catalog/timetable/local_offsets.h"
#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "sales/availability/published_leg.h"
#include "sales/offer/fares.h"
#include "server/common/fare_offers.h"
#include "server/common/leg_text.h"
#include "server/common/place_counts_text.h"

namespace chepiao::api {
namespace {

constexpr std::size_t kBytesPerJourney = 1'040;
constexpr std::size_t kBytesPerFare = 400;  // in all classes of a journey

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
  service_day day{};
  std::string day_text{};
  passenger_ref const adult{};
  // Kept only for their memory.
  std::vector<fare_offer> fares_of_ride{};
  std::vector<fare_offer> fares_of_class{};

  std::string_view text_of(service_day other) {
    if (other != day) {
      day = other;
      day_text = to_compact_text(day);
    }
    return day_text;
  }
};

void append_classes(std::string& out, journeys_text const& with, offer const& o, repeated& shared) {
  auto const& schedule = with.places.rules.schedule;
  auto const leg = published_leg(o.run, o.way, o.counts);
  auto first = true;
  auto const places = with.places.of(o.run, o.way.departure, o.counts);
  with.fares.of_ride(leg, o.counts, shared.fares_of_ride);
  for (auto const& each : o.coaches.classes) {
    out += first ? "{" : ",{";
    first = false;
    out += with.names.place_class(each.place_class);
    out += ',';
    auto const fare =
        standard_fare(with.places, in_class(leg, each, o.counts), leg.stops, shared.adult);
    append_places(out, places, o.run, each, o.way.from, o.way.to);
    out += ",\"price\":";
    if (fare) {
      append_money(out, with.fares.default_price(fare->to_pay), schedule.money);
      with.fares.of_class(shared.fares_of_ride,
                          {schedule, o.run, o.way.from, o.way.to, each.place_class}, fare->to_pay,
                          std::nullopt, shared.fares_of_class);
      append_fares(out, shared.fares_of_class, schedule.money);
    } else {
      out += "null";
    }
    out += '}';
  }
}

void append_journey(std::string& out, journeys_text const& with, offer const& o, repeated& shared) {
  out += "{\"legs\":[";
  append_leg_open(out, with.names, o.run, o.way, status_of(o.counts, o.run, o.way.from, o.way.to),
                  shared.text_of(o.way.departure.day), with.start, shared.offsets);
  out += "}],\"duration_minutes\":";
  append_number(out, minutes_between(o.way.departs, o.way.arrives));
  out += ",\"classes\":[";
  append_classes(out, with, o, shared);
  out += "],\"fares_assumed\":";
  out += json_bool(with.places.rules.prices.assumed);
  out += ",\"formation_assumed\":";
  out += json_bool(o.coaches.assumed);
  out += '}';
}

}  // namespace

void journeys_text::append(http::text_items& out, std::span<planned_journey const> journeys) const {
  auto const& schedule = places.rules.schedule;
  auto shared = repeated{.offsets = local_offsets{schedule}};
  out.text.reserve(64 + (kBytesPerJourney + kBytesPerFare * fares.size()) * journeys.size());
  for (auto const& each : journeys) {
    auto const& way = each.legs.front();
    auto const& run = *schedule.find(way.departure.service);
    auto const* const counts = seats.find(way.departure);
    out.text += &each == journeys.data() ? "" : ",";
    append_journey(
        out.text, *this,
        {.way = way, .run = run, .counts = counts, .coaches = coaches_run(schedule, run, counts)},
        shared);
    out.end_item();
  }
}

}  // namespace chepiao::api
