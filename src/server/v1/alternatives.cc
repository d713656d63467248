#include "server/v1/alternatives.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <utility>

#include "catalog/fare/refusals.h"
#include "catalog/timetable/local_dates.h"
#include "sales/command/refusals.h"
#include "sales/journeys/offer_text.h"
#include "server/common/place_lookup.h"
#include "server/v1/after_sale.h"
#include "server/v1/alternative_routes.h"
#include "server/v1/booking_json.h"

namespace chepiao::api::v1 {
namespace {

// Each route costs the writer one quote. With a date the buyer browses that whole day.
constexpr auto kAlternativesMax = std::size_t{12};
constexpr auto kAlternativesOfDateMax = std::size_t{64};

struct change_candidate {
  std::vector<journey_leg> legs;
  contract::BookingChange body;
  after_sale_request<change_tickets> request{};
  result<quote_view> cost{};
};
using change_candidates = std::vector<change_candidate>;

result<party_journey> journey_in_path(public_context const& c, found_booking const& booking) {
  if (auto const ticket = parse_ticket_id(c.path(1))) {
    for (auto const& journey : booking.journeys) {
      for (auto const& leg : journey.legs) {
        if (std::ranges::find(leg.tickets, *ticket) != leg.tickets.end()) return journey;
      }
    }
  }
  return refuse(refusal_code::unknown_ticket, "journey_id");
}

// A change takes along the most of each extra that a passenger has on any leg.
void add_extras_to_party(found_booking const& booking, party_journey& journey) {
  for (auto const& leg : journey.legs) {
    for (auto const id : leg.tickets) {
      auto const& ticket = booking.find(id.order)->tickets.at(id.index);
      auto& extras =
          std::ranges::find(journey.passengers, ticket.document, &passenger_ref::document)->extras;
      for (auto const& [name, units, price] : counted_extras(*ticket.offer)) {
        auto known = std::ranges::find(extras, name.code, &extra_request::code);
        if (known == extras.end()) known = extras.insert(known, {.code = name.code});
        known->quantity = std::max(known->quantity, static_cast<std::uint8_t>(units));
      }
    }
  }
}

result<alternative_criteria> alternative_criteria_of(public_context const& c,
                                                     contract::AlternativesQuery const& query,
                                                     sales_channel channel) {
  auto const now = c.time.now();
  if (query.date && *query.date < first_search_date(c.schedule, now)) {
    return refuse(refusal_code::past_date, "date");
  }
  if (query.date && *query.date - c.schedule.today(now) >= c.catalog.limits.presale_days) {
    return refuse(refusal_code::not_on_sale, "date");
  }
  auto out = alternative_criteria{.date = query.date, .channel = channel, .to = {}};
  if (query.to) out.to = TRY(stations_named(c.schedule, *query.to, "to"));
  return out;
}

contract::BookingChange change_body_of(timetable const& schedule, alternative_route const& route) {
  auto out = contract::BookingChange{.ticket_ids = ticket_ids_json(route.replaced), .legs = {}};
  for (auto const& leg : route.legs) {
    if (!leg.tickets.empty()) continue;
    out.legs.push_back(
        {.departure_id = to_text(leg.departure),
         .from = leg.route.sold.from.station.code,
         .to = leg.route.sold.to.station.code,
         .class_ = schedule.place_classes.at(std::to_underlying(leg.place_class)).code});
  }
  return out;
}

// The body takes the same way as when it is posted, so an offer and its acceptance cannot differ.
result<void> prepare_change(request_context const& c,
                            found_booking const& booking,
                            change_candidate& candidate) {
  candidate.request = TRY(booking_change_of(c, booking, candidate.body));
  candidate.request.command.admitted = TRY(admission_for(c, candidate.request.command));
  return {};
}

// All at once, so that they share a batch of the writer.
async_result<change_candidates> quote_routes(request_context const& c,
                                             found_booking const& booking,
                                             sales::order_service const& orders,
                                             std::vector<alternative_route> routes) {
  struct pending_quotes {
    change_candidates all;
    std::atomic<std::size_t> left{1};
  };
  auto const pending = std::make_shared<pending_quotes>();
  pending->all.reserve(routes.size());
  for (auto& route : routes) {
    auto body = change_body_of(c.schedule, route);
    pending->all.push_back({.legs = std::move(route.legs), .body = std::move(body)});
  }
  return async_result<change_candidates>::from([&](auto const& done) {
    auto const count_down = [pending, done] {
      if (--pending->left == 0) done(std::move(pending->all));
    };
    for (auto& each : pending->all) {
      if (auto const prepared = prepare_change(c, booking, each); !prepared) {
        each.cost = std::unexpected{prepared.error()};
        continue;
      }
      ++pending->left;
      orders.quote(each.request.command, [&slot = each.cost, count_down](result<quote_view> cost) {
        slot = std::move(cost);
        count_down();
      });
    }
    count_down();
  });
}

contract::JourneyAlternative alternative_json(request_context const& c,
                                              change_candidate const& candidate) {
  auto const quote = quote_json(c, *candidate.cost, candidate.request.subject);
  auto out = contract::JourneyAlternative{.legs = journey_legs_json(c, candidate.legs),
                                          .fee = quote.fee,
                                          .to_pay = quote.to_pay,
                                          .to_return = quote.to_return,
                                          .discount = quote.discount,
                                          .valid_until = quote.valid_until,
                                          .change = candidate.body};
  out.change.quote = quote.quote;
  return out;
}

// When the first of the trains that these passengers take after this journey is due to leave.
instant next_departure_after(found_booking const& booking, party_journey const& journey) {
  auto next = instant::max();
  for (auto const& other : booking.journeys) {
    auto const shared =
        std::ranges::find_first_of(other.passengers, journey.passengers, {},
                                   &passenger_ref::passenger, &passenger_ref::passenger);
    if (shared == other.passengers.end()) continue;
    for (auto const& leg : other.legs) {
      auto const departs = leg.route.current().from.at;
      if (leg.state != leg_state::lost && departs > journey.legs.back().route.current().from.at)
        next = std::min(next, departs);
    }
  }
  return next;
}

// The engine reports an overlap with the party's own return as it does one with any other ticket.
bool clashes_with_return(change_candidate const& refused, instant return_departs) {
  auto const code = refused.cost.error().code;
  return code == refusal_code::return_before_outward ||
         (code == refusal_code::journey_conflict &&
          refused.legs.back().route.current().to.at >= return_departs);
}

result<contract::JourneyAlternatives> alternatives_json(request_context const& c,
                                                        change_candidates const& all,
                                                        instant return_departs) {
  auto out = contract::JourneyAlternatives{};
  for (auto const& each : all) {
    if (each.cost) {
      out.alternatives.push_back(alternative_json(c, each));
    } else if (row_of(each.cost.error().code).http_status >= 500) {
      return std::unexpected{each.cost.error()};
    }
  }
  if (out.alternatives.empty() && !all.empty()) {
    auto code = all.front().cost.error().code;
    for (auto const& each : all) {
      if (clashes_with_return(each, return_departs)) code = refusal_code::return_before_outward;
    }
    auto const has_left_engine = code == refusal_code::unknown_order;
    auto const& why = row_of(has_left_engine ? refusal_code::change_too_late : code);
    out.refusal = contract::JourneyAlternativesRefusal{
        .code = why.wire_code, .detail = why.text_en, .detail_zh = why.text_zh};
  }
  return out;
}

}  // namespace

async_result<contract::JourneyAlternatives> quoted_alternatives(
    request_context const& c,
    sales::order_service orders,
    found_booking booking,
    contract::AlternativesQuery const& query) {
  auto journey = TRY(journey_in_path(c, booking));
  add_extras_to_party(booking, journey);
  auto const criteria = TRY(alternative_criteria_of(c, query, orders.channel()));
  auto const return_departs = next_departure_after(booking, journey);
  auto plan = [&c, orders, journey, criteria, found = std::move(booking)] {
    auto routes = alternative_routes(c, journey, criteria);
    routes.resize(
        std::min(routes.size(), criteria.date ? kAlternativesOfDateMax : kAlternativesMax));
    return quote_routes(c, found, orders, std::move(routes));
  };
  return c.run_on(pool_name::planners, std::move(plan))
      .then([&c, return_departs](change_candidates quoted) {
        return c.run_on(pool_name::readers, [&c, return_departs, all = std::move(quoted)] {
          return alternatives_json(c, all, return_departs);
        });
      });
}

}  // namespace chepiao::api::v1
