#include "sales/booking/orders/check_party.h"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "sales/booking/orders/own_order.h"
#include "sales/booking/orders/passes.h"
#include "sales/command/product_refusals.h"
#include "sales/inventory/relay.h"
#include "sales/offer/order_size.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

result<void> check_documents(std::span<passenger_ref const> all) {
  for (auto i = std::size_t{1}; i < all.size(); ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (all[i].document == all[j].document) {
        return refuse(refusal_code::duplicate_passenger, passenger_field(i, "document_number"));
      }
    }
  }
  return {};
}

static_assert(kOrderTicketsMax <= book::kTicketsPerOrderMax);

result<void> check_legs_asked(hold_seats const& asked, sale_limits const& limits) {
  auto const legs = asked.legs.size();
  if (legs == 0 || std::cmp_greater(legs, limits.legs_per_order_max)) {
    return refuse(refusal_code::invalid_field, "legs");
  }
  auto parts = std::size_t{0};
  for (auto i = std::size_t{0}; i < legs; ++i) {
    auto const most = asked.legs[i].relay_parts_max;
    if (most == 0 || most > kRelayPartsMax) {
      return refuse(refusal_code::invalid_field, leg_field{i}("relay"));
    }
    parts += most;
  }
  if (asked.passengers.size() * parts > kOrderTicketsMax) {
    // A small party gets here only by changing seats, which earlier releases refused this way.
    auto const is_group = asked.passengers.size() > kTogetherMax;
    return refuse(is_group ? refusal_code::too_many_tickets : refusal_code::invalid_field, "legs");
  }
  return {};
}

// The ticket takes an adult along the class of the leg, from `at` on.
bool takes_on(book const& b, ticket_row const& t, leg_place const& leg, stop_index at) {
  return t.type != passenger_type::child && b.departure(t).id == leg.id &&
         t.place_class == leg.seats->place_class && t.from <= at && t.to > at;
}

// Do adults of the order travel all of the leg? They may change seats on the way.
bool is_travelled(book const& b, std::uint32_t slot, leg_place const& leg) {
  auto const& o = b.order(slot);
  auto const gone = b.refunded(slot);
  auto at = leg.stops.from;
  for (auto moved = true; moved && at < leg.stops.to;) {
    moved = false;
    for (auto i = std::size_t{0}; i < o.tickets; ++i) {
      auto const& t = b.ticket(o, i);
      if (!gone.has(i) && takes_on(b, t, leg, at)) {
        at = t.to;
        moved = true;
      }
    }
  }
  return at >= leg.stops.to;
}

}  // namespace

result<travel_party> identify_party(book const& b,
                                    selling_rules const& rules,
                                    std::span<passenger_ref const> all,
                                    sales_channel channel) {
  auto party = travel_party(all.begin(), all.end());
  TRY(resolve_types(rules.prices, party));
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (party[i].pass && !identify_holder(b, party[i], channel)) {
      return refuse(refusal_code::unknown_pass, passenger_field(i, "pass_id"));
    }
    if (party[i].pass) TRY(check_pass_paid(b, party[i], passenger_field(i, "pass_id")));
  }
  TRY(check_documents(party));
  TRY(assign_laps(party));
  return party;
}

result<travel_party> check_party(book const& b,
                                 selling_rules const& rules,
                                 hold_seats const& asked) {
  TRY(check_party_size(rules.limits, asked.passengers.size()));
  auto party = identify_party(b, rules, asked.passengers, asked.channel);
  if (party) TRY(check_legs_asked(asked, rules.limits));
  return party;
}

result<void> check_company(book const& b,
                           sale const& s,
                           account_id account,
                           std::span<passenger_ref const> party,
                           std::span<leg_place const> legs,
                           std::optional<order_id> accompanies) {
  if (!lacks_companion(s.rules, party)) return {};
  if (!accompanies) return refuse(refusal_code::child_alone, passenger_field(0, "type"));
  auto const slot = b.slot_of(*accompanies);
  if (slot == book::kNone || b.owner(b.order(slot)) != account) {
    return refuse(refusal_code::unknown_order, "accompanies");
  }
  auto const status = b.order(slot).status;
  auto const travels = status == order_status::reserved || status == order_status::ticketed;
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    if (!travels || !is_travelled(b, slot, legs[i])) {
      return refuse(refusal_code::child_alone, leg_field{i}("to"));
    }
  }
  return {};
}

}  // namespace chepiao
