#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>
#include <vector>

#include "sales/availability/live_status.h"
#include "server/common/answers.h"
#include "server/common/bookable_legs.h"
#include "server/common/journey_offers.h"
#include "server/common/planned_text.h"
#include "server/v1/journey_wish.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {
namespace {

constexpr std::size_t kShownMax = 50;

leg_filter filter_of(plan_journeys const& with,
                     journey_wish const& wish,
                     sale_start const& start,
                     live_places const& places) {
  auto const on_sale = legs_on_sale{.schedule = with.schedule, .last_day = start.last_day()};
  if (!wish.only_available) {
    return on_sale;
  }
  return bookable_legs{.on_sale = on_sale,
                       .prices = with.prices,
                       .seats = with.sales.seats(),
                       .passengers = wish.passengers,
                       .start = &start,
                       .places = places.quotas == nullptr ? nullptr : &places};
}

// All departures of the day, not only those that no other betters: as without any wish.
std::vector<planned_journey> direct_ones(plan_journeys const& with,
                                         journey_wish const& wish,
                                         leg_filter const& filter,
                                         instant now) {
  auto const& places = wish.places;
  auto out = std::vector<planned_journey>{};
  for (auto const& way : direct_journeys(with.schedule, places.from, places.to, places.day)) {
    if (way.departs > now && filter(way.departure, way.from, way.to)) {
      out.push_back({.legs = {way}});
    }
  }
  return out;
}

// Changes are planned around cancelled trains, which would hide slower ways that work. Cancelled
// direct trains are still listed, so that nobody wonders where theirs is.
std::vector<planned_journey> ones_with_changes(plan_journeys const& with,
                                               journey_wish const& wish,
                                               leg_filter const& filter,
                                               instant now) {
  auto const cancelled = [&with](departure_id id, stop_index from, stop_index to) {
    return is_cancelled(with.sales.seats().find(id), *with.schedule.find(id.service), from, to);
  };
  auto out = with.plan({.from = wish.places.from,
                        .to = wish.places.to,
                        .date = wish.places.day,
                        .not_before = now + milliseconds{1},
                        .changes_max = wish.changes_max},
                       [&](departure_id id, stop_index from, stop_index to) {
                         return !cancelled(id, from, to) && filter(id, from, to);
                       });
  auto const is_listed = [&](departure_id id, stop_index from, stop_index to) {
    return cancelled(id, from, to) && filter(id, from, to);
  };
  for (auto& each : direct_ones(with, wish, is_listed, now)) {
    auto const later = std::ranges::find_if(
        out, [&](planned_journey const& other) { return other.departs() > each.departs(); });
    out.insert(later, std::move(each));
  }
  return out;
}

void sort_offers(std::vector<journey_offer>& all, journey_order order) {
  auto const rank = [order](journey_offer const& j) -> std::int64_t {
    switch (order) {
      case journey_order::departure:
        return j.way.departs().time_since_epoch().count();
      case journey_order::arrival:
        return j.way.arrives().time_since_epoch().count();
      case journey_order::duration:
        return (j.way.arrives() - j.way.departs()).count();
      case journey_order::price:
        return j.price ? count(*j.price) : std::numeric_limits<std::int64_t>::max();
      case journey_order::changes:
        return static_cast<std::int64_t>(j.way.changes());
    }
    return 0;
  };
  std::ranges::stable_sort(all, {}, rank);
}

http::response answer(plan_journeys const& with, journey_wish const& wish) {
  auto const now = with.time.now();
  auto const start = sale_start{with.schedule, with.limits, now};
  auto const places = live_places{with.schedule, with.limits, with.quotas, now};
  auto const filter = filter_of(with, wish, start, places);
  auto ways = wish.changes_max == 0 ? direct_ones(with, wish, filter, now)
                                    : ones_with_changes(with, wish, filter, now);
  auto offers =
      offers_of(places, with.prices, with.sales.seats(), std::move(ways), wish.passengers);
  sort_offers(offers, wish.order);
  auto const more = wish.changes_max > 0 && offers.size() > kShownMax;
  auto const shown = std::span{offers}.first(more ? kShownMax : offers.size());
  auto const text = planned_text{.schedule = with.schedule,
                                 .names = with.names,
                                 .start = start,
                                 .fares_assumed = with.prices.assumed};
  return private_json(200, text(shown, wish.places.day, more));
}

}  // namespace

void plan_journeys::operator()(http::request const& request, reply_to reply) const {
  auto wish = read_wish(schedule, limits, request, time.now());
  if (!wish) {
    return reply->respond(refused_search(schedule, request, wish.error()));
  }
  respond_from(planners, urgency::browse, std::move(reply),
               [with = *this, wish = std::move(*wish)] { return answer(with, wish); });
}

void search_journeys::operator()(http::request request, reply_to reply) const {
  if (wishes_more(request)) {
    return with_wishes(request, std::move(reply));
  }
  auto found = plain(request);
  reply->respond(found ? std::move(*found)
                       : refused_search(plain.schedule, request, found.error()));
}

}  // namespace chepiao::api::v1
