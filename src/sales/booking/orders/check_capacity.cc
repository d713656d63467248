#include "sales/booking/orders/check_capacity.h"

#include <algorithm>
#include <limits>

#include "sales/booking/orders/check_leg.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/product_uses.h"

namespace chepiao {
namespace {

free_counts const* counts_of(book const& b, departure_id departure) {
  auto const* const row = b.find(departure);
  return row != nullptr && row->stock ? row->stock->counts().get() : nullptr;
}

template <typename Ticket>
void add_uses(book const& b,
              product_book const& products,
              Ticket const& t,
              departure_id departure,
              ticket_offer const& offer,
              int step,
              product_uses& uses) {
  if (offer.pass && offer.pass->takes_ride) {
    if (auto const* const card = b.cards().find(b.slot_of(offer.pass->pass))) {
      uses.add_ride(offer.pass->pass, rides_left(card->terms, card->rides_used), step);
    }
  }
  if (t.place == ticket_place::none) return;
  auto const on = product_uses::place{departure, counts_of(b, departure), {t.from, t.to}, t.leg};
  if (!offer.is_outside_contingent) {
    uses.add(products.find(offer.product.code, product_kind::fare), on, step);
  }
  for (auto const& unit : offer.extras) {
    uses.add(products.find(unit.name.code, product_kind::extra), on, step);
  }
}

}  // namespace

int contingent_left(book const& b,
                    product const& fare,
                    departure_id departure,
                    ticket_set const& replaced) {
  if (!fare.capacity) {
    return std::numeric_limits<int>::max();
  }
  auto const own = std::ranges::count_if(ticket_ids_in(replaced), [&](ticket_id id) {
    auto const t = b.ticket(id);
    return b.departure(t).id == departure && t.place != ticket_place::none &&
           b.offer(t)->product.code == fare.name.code && !b.offer(t)->is_outside_contingent;
  });
  return units_left(fare, counts_of(b, departure), {}).value() + static_cast<int>(own);
}

result<void> check_capacity(book const& b,
                            selling_rules const& rules,
                            std::span<held_ticket const> tickets,
                            ticket_set const& replaced) {
  auto uses = product_uses{};
  for (auto const& t : tickets) {
    add_uses(b, *rules.products, t, t.departure, *t.offer, 1, uses);
  }
  for (auto const id : ticket_ids_in(replaced)) {
    auto const t = b.ticket(id);
    add_uses(b, *rules.products, t, b.departure(t).id, *b.offer(t), -1, uses);
  }
  return uses.check();
}

}  // namespace chepiao
