#include "sales/booking/lost_discounts.h"

#include <algorithm>

#include "sales/booking/booking_orders.h"
#include "sales/booking/lost_tickets.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

using offer_list = std::vector<ticket_offer const*>;

// Of the booking's issued tickets that have not been given back.
offer_list live_offers(book const& b, std::uint32_t slot, ticket_set const& except) {
  auto out = offer_list{};
  for (auto const each : booking_slots(b, slot)) {
    auto const& o = b.order(each);
    auto const gone = b.refunded(each) | mask_in(except, o.id);
    for (auto i = std::uint8_t{0}; o.status == order_status::ticketed && i < o.tickets; ++i) {
      if ((gone & ticket_bit(i)) == 0) {
        out.push_back(&*b.offer(b.ticket(o, i)));
      }
    }
  }
  return out;
}

// What these tickets were given beyond what they earn as a part of `booking`.
minor_units unearned_among(offer_list const& tickets, offer_list const& booking) {
  auto bundles = bundle_states{};
  for (auto const* const offer : booking) {
    add_bundles(bundles, *offer);
  }
  auto sum = minor_units{};
  for (auto const* const offer : tickets) {
    auto given = minor_units{};
    auto for_return = minor_units{};
    auto for_group = minor_units{};
    for (auto const& each : offer->discounts) {
      auto const is_earned = bundles[{each.kind, each.bundle}].is_whole();
      auto const earned = is_earned ? each.amount + each.unused : minor_units{};
      if (each.kind == discount_kind::transfer) {
        sum += each.amount - earned;
      } else {
        given += each.amount;
        (each.kind == discount_kind::group ? for_group : for_return) += earned;
      }
    }
    sum += std::max(given - std::max(for_return, for_group), minor_units{});
  }
  return sum;
}

// What the booking should have paid back once the tickets are removed.
minor_units discounts_owed(book const& b, std::uint32_t slot, bundle_removal const& removal) {
  auto const before = live_offers(b, slot, {});
  auto const staying = live_offers(b, slot, removal.removed);
  auto after = staying;
  for (auto const& t : removal.added) {
    after.push_back(&*t.offer);
  }
  auto const lost_earlier = unearned_among(staying, before);
  auto const lost_anyway = unearned_among(staying, live_offers(b, slot, removal.excused));
  auto const lost_in_all = unearned_among(before, before);
  if (auto const reclaimed = reclaimed_discounts(b, slot); reclaimed > minor_units{}) {
    // What was never charged is still owed if a refund was too small for it, and else was excused.
    auto const is_in_debt = std::ranges::any_of(
        booking_slots(b, slot), [&](std::uint32_t each) { return b.has_empty_refund(each); });
    auto const still_lost = removal.added.empty() ? lost_earlier : lost_in_all;
    auto const excused =
        is_in_debt ? minor_units{} : std::clamp(lost_in_all - reclaimed, minor_units{}, still_lost);
    return std::max(unearned_among(after, after) - (lost_anyway - lost_earlier) - excused,
                    minor_units{});
  }
  // An earlier loss that was never charged for was excused, and a change passes it on.
  auto const passes_on_loss = lost_in_all > lost_earlier;
  return unearned_among(passes_on_loss ? staying : after, after) - lost_anyway;
}

// A change has reclaimed nothing until it is paid.
minor_units reclaimed_by_order(book const& b, std::uint32_t slot) {
  return b.order(slot).status == order_status::reserved ? minor_units{}
                                                        : b.supplement(slot).reclaimed;
}

}  // namespace

void add_bundles(bundle_states& to, ticket_offer const& offer) {
  for (auto const& discount : offer.discounts) {
    auto& bundle = to[{discount.kind, discount.bundle}];
    bundle.parts.insert(discount.part);
    bundle.parts_min = discount.parts_min;
    bundle.amount += discount.amount;
    bundle.unused += discount.unused;
  }
}

bundle_states bundles_of_booking(book const& b, std::uint32_t slot) {
  auto out = bundle_states{};
  for (auto const* const offer : live_offers(b, slot, {})) {
    add_bundles(out, *offer);
  }
  return out;
}

minor_units reclaimed_discounts(book const& b, std::uint32_t slot) {
  auto sum = minor_units{};
  for (auto const each : booking_slots(b, slot)) {
    sum += reclaimed_by_order(b, each);
  }
  return sum;
}

result<minor_units> discounts_to_reclaim(book const& b,
                                         std::uint32_t slot,
                                         bundle_removal const& removal) {
  auto const has_discount = [&](ticket_id id) {
    return !has_ticket(removal.excused, id) && !b.offer(b.ticket(id))->discounts.empty();
  };
  if (!b.has_offers() || std::ranges::none_of(ticket_ids_in(removal.removed), has_discount)) {
    return minor_units{};
  }
  for (auto const each : booking_slots(b, slot)) {
    // Its fee was worked out with these tickets still there.
    if (b.order(each).status == order_status::reserved && !b.supplement(each).keeps_places) {
      return refuse(refusal_code::change_pending);
    }
  }
  return std::max(discounts_owed(b, slot, removal) - reclaimed_discounts(b, slot), minor_units{});
}

std::vector<discount_returned> discounts_to_return(book const& b,
                                                   std::uint32_t slot,
                                                   bundle_removal const& removal,
                                                   refund_cause cause) {
  auto out = std::vector<discount_returned>{};
  auto left = reclaimed_discounts(b, slot);
  if (left == minor_units{}) {
    return out;
  }
  left = left - discounts_owed(b, slot, removal);
  auto slots = booking_slots(b, slot);
  std::ranges::sort(slots, {}, [&](std::uint32_t each) { return b.order(each).id; });
  for (auto const each : slots) {
    if (auto const amount = std::min(left, reclaimed_by_order(b, each)); amount > minor_units{}) {
      out.push_back({.order = b.order(each).id, .amount = amount, .cause = cause});
      left = left - amount;
    }
  }
  return out;
}

}  // namespace chepiao
