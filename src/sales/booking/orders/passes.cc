#include "sales/booking/orders/passes.h"

#include <algorithm>

#include "sales/booking/orders/sandbox_orders.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {

card_terms terms_of_pass(selling_rules const& rules,
                         product const& pass,
                         passenger_ref const& holder,
                         service_day first_day,
                         service_day last_day) {
  auto const ends = rules.schedule.day_start(last_day + 1);
  return card_terms{.kind = product_kind::pass,
                    .name = pass.name,
                    .price = pass.amount,
                    .refundable_until = ends,
                    .closes_at = ends + rules.limits.close_after,
                    .holder = holder.passenger,
                    .document = holder.document,
                    .first_day = first_day,
                    .last_day = last_day,
                    .rides = pass.pass.rides,
                    .scope = pass.conditions.rides,
                    .refund_fee_percent = pass.pass.refund_fee_percent,
                    .holder_type = holder.type,
                    .holder_category = offer_of_type(rules, holder)->passenger};
}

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

bool is_pass_blocked(book const& b, order_id id) {
  return std::ranges::any_of(b.payments().parts_of(id), [&](refund_part const& part) {
    auto const& paid = *b.payments().find(part.payment);
    return paid.is_disputed() || paid.withdrawn() >= part.amount ||
           (part.method == payment_method::voucher &&
            b.payments().blocks().blocked(part.voucher) >
                b.payments().balance(part.voucher, paid.money));
  });
}

result<void> check_pass_paid(book const& b, passenger_ref const& who, std::string field) {
  auto const id = who.pass.value();
  if (is_pass_blocked(b, id)) return refuse(refusal_code::pass_blocked, std::move(field));
  if (!who.accepts_test_pass && is_test_order(b, b.slot_of(id), order_status::ticketed)) {
    return refuse(refusal_code::test_purchase, std::move(field));
  }
  return {};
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
