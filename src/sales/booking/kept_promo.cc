#include "sales/booking/kept_promo.h"

#include <algorithm>

#include "sales/booking/booking_orders.h"
#include "sales/booking/promo_discount.h"
#include "sales/booking/wanted_tickets.h"

namespace chepiao {
namespace {

// A promo code does not reduce extras.
minor_units discounted_fare(book const& b, ticket_row const& t) {
  return t.price() - b.offer(t)->extras_price();
}

// Of the booking's other live tickets, before their discount.
minor_units fares_that_stay(book const& b, ticket_set const& replaced) {
  auto staying = ticket_set{};
  for (auto const slot : booking_slots(b, b.slot_of(replaced.front().order))) {
    if (auto const& o = b.order(slot); o.status == order_status::ticketed) {
      add_to(staying,
             order_tickets{o.id, all_tickets(o) & ~b.refunded(slot) & ~mask_in(replaced, o.id)});
    }
  }
  return b.worth(staying) + promo_share(b, staying).value_or(promo_use{}).discount;
}

// A change of extras keeps the fares.
bool has_waitlist_fares(book const& b, order_id order) {
  auto slot = b.slot_of(order);
  while (slot != book::kNone && b.supplement(slot).keeps_places) {
    slot = b.slot_of(b.changes().find(slot)->old_order);
  }
  return slot != book::kNone && b.waitlist().find(slot) != nullptr;
}

}  // namespace

std::optional<promo_use> promo_share(book const& b, ticket_set const& tickets) {
  __extension__ using wide = __int128;
  auto out = promo_use{};
  for (auto const& part : tickets) {
    auto const use = b.promos().use_of(b.slot_of(part.order));
    if (!use) continue;
    auto const& o = b.order(part.order);
    // A code that has paid for everything leaves no prices to go by.
    auto const by_price = std::ranges::any_of(ticket_indices(all_tickets(o)), [&](std::uint8_t i) {
      return discounted_fare(b, b.ticket(o, i)) > minor_units{};
    });
    auto own = wide{0};
    auto all = wide{0};
    for (auto i = std::size_t{0}; i < o.tickets; ++i) {
      auto const t = b.ticket(o, i);
      auto const weight = count(by_price ? discounted_fare(b, t) : t.public_price());
      all += weight;
      own += (part.tickets >> i & 1U) != 0 ? weight : 0;
    }
    if (all == 0) continue;
    out.code = use->code;
    out.discount +=
        minor_units{static_cast<std::int64_t>((own * count(use->discount) + all / 2) / all)};
  }
  return out.discount > minor_units{} ? std::optional{out} : std::nullopt;
}

minor_units promo_after_bundles(book const& b, ticket_set const& tickets) {
  auto const use = promo_share(b, tickets);
  if (!use) return {};
  // The waitlist applies a code before the group discount, which a percentage has so reduced too.
  auto const is_percentage = b.promos().find(use->code)->definition.terms.percent_off > 0;
  return is_percentage && has_waitlist_fares(b, tickets.front().order) ? minor_units{}
                                                                       : use->discount;
}

std::optional<promo_use> keep_promo(book const& b,
                                    ticket_set const& replaced,
                                    std::vector<held_ticket>& tickets) {
  auto use = promo_share(b, replaced);
  if (!use) return std::nullopt;
  auto terms = b.promos().find(use->code)->definition.terms;
  terms.amount_off = terms.percent_off > 0 ? minor_units{} : use->discount;
  terms.minimum_total = terms.minimum_total - fares_that_stay(b, replaced);
  auto const discount = discount_on(terms, tickets, b.money(b.order(replaced.front().order)));
  if (!discount) return std::nullopt;
  use->discount = *discount;
  spread_discount(*discount, tickets);
  return use;
}

}  // namespace chepiao
