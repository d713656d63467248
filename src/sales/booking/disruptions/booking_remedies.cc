#include "sales/booking/disruptions/booking_remedies.h"

#include <algorithm>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/disruptions/journey_rights.h"
#include "sales/booking/money/credit_rule.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/waitlist/outlook.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

void add_legs_to_offer(book const& b,
                       travel_plan const& plan,
                       std::span<journey_leg const> legs,
                       instant now,
                       refund_offer& offer) {
  for (auto const& leg : legs) {
    offer.until = std::min(offer.until, leg_unused_until(b, plan, leg, now));
    if (leg.state != leg_state::lost) {
      std::ranges::copy(leg.tickets, std::back_inserter(offer.tickets));
    }
  }
}

// Nothing unless the refund would be accepted now, without a fee.
std::optional<refund_offer> quoted_offer(book const& b,
                                         sale const& s,
                                         refund_offer offer,
                                         instant now) {
  if (offer.tickets.empty()) return std::nullopt;
  auto const order = offer.tickets.front().order;
  auto const cost = quote(b, s,
                          refund_tickets{.order = order,
                                         .account = b.owner(b.order(order)),
                                         .tickets = {},
                                         .booking_tickets = offer.tickets},
                          now);
  if (!cost || cost->fee != minor_units{}) return std::nullopt;
  offer.amount = cost->to_return;
  return offer;
}

journey_remedies remedies_of(book const& b,
                             sale const& s,
                             party_journey const& journey,
                             std::span<travel_plan const> plans,
                             instant now) {
  // By their times, passengers are further on than an unused ticket says, and that comes first.
  auto const is_for_unused = !is_disrupted(b, journey, now);
  auto const open = is_for_unused ? unused_legs(b, journey, now) : open_legs(b, journey, now);
  auto out = journey_remedies{.first_open_leg = journey.legs.size() - open.size(),
                              .not_before = now,
                              .is_for_unused = is_for_unused};
  if (out.first_open_leg > 0) {
    auto const arrives = expected_arrival(journey.legs[out.first_open_leg - 1].route);
    out.not_before = std::max(now, arrives + s.rules.limits.connection_min);
  }
  // A departure that release 0.1.0 opened may have no closing time.
  auto const latest = std::max(now, expected_arrival(open.back().route));
  auto offer = refund_offer{.tickets = {}, .until = latest + s.rules.limits.close_after};
  add_legs_to_offer(b, {journey}, open, now, offer);
  out.refund = quoted_offer(b, s, offer, now);

  auto const own_tickets = offer.tickets.size();
  for (auto const& plan : plans) {
    auto const own = std::ranges::find_if(plan, [&](party_journey const& each) {
      return std::ranges::count(journey.legs[0].tickets, each.legs[0].tickets[0]) > 0;
    });
    auto is_given_up = false;
    for (auto each = plan.begin(); own != plan.end() && each != plan.end(); ++each) {
      is_given_up = is_given_up || each == own || strands_traveller(b, *each, *own, now);
      if (is_given_up && each != own)
        add_legs_to_offer(b, plan, open_legs(b, *each, now), now, offer);
    }
  }
  if (offer.tickets.size() > own_tickets) {
    out.refund_with_return = quoted_offer(b, s, std::move(offer), now);
  }
  return out;
}

}  // namespace

result<booking_view> view_booking(book const& b, sale const& s, std::uint32_t slot, instant now) {
  auto out = booking_view{.orders = booking_orders(b, slot), .journeys = {}};
  if (out.orders.empty()) return refuse(refusal_code::unknown_order);
  std::ranges::stable_sort(out.orders, {}, &order_view::created_at);
  out.no_credit = !allows_credit(b, slot);
  auto& first = out.orders.front();
  first.outlook = outlook_of(b, b.slot_of(first.order));
  out.journeys = booking_journeys(out.orders, s.rules.schedule, s.rules.limits);
  auto const plans = travel_plans(out.orders, s.rules.schedule, s.rules.limits);
  for (auto& journey : out.journeys) {
    if (first.status != order_status::reserved &&
        (is_disrupted(b, journey, now) || !unused_legs(b, journey, now).empty())) {
      journey.remedies = remedies_of(b, s, journey, plans, now);
    }
  }
  return out;
}

}  // namespace chepiao
