#include "sales/booking/orders/passes.h"

#include <algorithm>

#include "sales/booking/orders/sandbox_orders.h"

namespace chepiao {

card_row const* find_open_pass(book const& b, order_id id) {
  auto const* const card = b.cards().find(b.slot_of(id));
  return card != nullptr && card->is_open && card->terms.kind == product_kind::pass ? card
                                                                                    : nullptr;
}

document_hash document_of_pass(order_id id, card_terms const& terms) {
  return terms.document != document_hash{}
             ? terms.document
             : document_hash{std::max(mixed(mixed(id.high) ^ id.low), std::uint64_t{1})};
}

bool identify_holder(book const& b, passenger_ref& who, sales_channel channel) {
  auto const* const card = who.pass ? find_open_pass(b, *who.pass) : nullptr;
  if (card == nullptr) {
    return false;
  }
  auto const& terms = card->terms;
  auto const is_holder = who.passenger == terms.holder ||
                         (terms.document == document_hash{} ? channel == sales_channel::counter
                                                            : who.document == terms.document);
  if (is_holder) {
    who.document = document_of_pass(*who.pass, terms);
  }
  return is_holder;
}

std::optional<usable_pass> usable_pass_of(book const& b, order_id id) {
  auto const* const card = find_open_pass(b, id);
  if (card == nullptr) return std::nullopt;
  return usable_pass{.id = id,
                     .terms = &card->terms,
                     .rides_left = rides_left(card->terms, card->rides_used),
                     .is_test = is_test_order(b, b.slot_of(id), order_status::ticketed)};
}

}  // namespace chepiao
