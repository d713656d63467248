#include <chrono>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/passes.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/point_of_sale.h"

// Buying a pass or a gift card.

namespace chepiao {
namespace {

constexpr auto kGiftCardRefundable = std::chrono::days{14};
constexpr auto kPassDaysAheadMax = 366;

result<card_terms> pass_terms(selling_rules const& rules,
                              product const& pass,
                              order_card const& asked,
                              service_day today) {
  auto holder = asked.holder;
  if (!holder) return refuse(refusal_code::invalid_field, "holder");
  if (!resolve_type(rules.prices, *holder)) {
    return refuse(refusal_code::invalid_field, "holder.type");
  }
  auto const first_day = asked.first_day.value_or(today);
  if (first_day < today || first_day - today > kPassDaysAheadMax) {
    return refuse(refusal_code::invalid_field, "first_day");
  }
  if (!is_on_sale(pass, {today, first_day, channel_name(asked.channel),
                         type_code(holder->type, holder->category)})) {
    return refuse(refusal_code::product_not_offered, "product");
  }
  return terms_of_pass(rules, pass, *holder, first_day, first_day + (pass.pass.valid_days - 1));
}

result<card_terms> terms_of_card(selling_rules const& rules, order_card const& asked, instant now) {
  auto const today = rules.schedule.today(now);
  if (auto const* const pass = rules.products->find(asked.product, product_kind::pass)) {
    return pass_terms(rules, *pass, asked, today);
  }
  auto const* const gift = rules.products->find(asked.product, product_kind::gift_card);
  if (gift == nullptr) return refuse(refusal_code::unknown_product, "product");
  if (asked.holder || asked.first_day) {
    return refuse(refusal_code::invalid_field, asked.holder ? "holder" : "first_day");
  }
  if (!is_on_sale(*gift, {today, today, channel_name(asked.channel)})) {
    return refuse(refusal_code::product_not_offered, "product");
  }
  return card_terms{.kind = product_kind::gift_card,
                    .name = gift->name,
                    .price = gift->amount,
                    .refundable_until = now + kGiftCardRefundable,
                    .closes_at = now + kGiftCardRefundable};
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, order_card const& asked, instant now) {
  auto terms = TRY(terms_of_card(s.rules, asked, now));
  if (asked.expected_price.value_or(terms.price) != terms.price) {
    return refuse(refusal_code::quote_outdated);
  }
  TRY(check_account(b, s, asked.account, asked.channel, now));
  if (b.slot_of(asked.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");
  return outcome{.events = {card_ordered{.order = asked.order,
                                         .account = asked.account,
                                         .money = s.rules.schedule.money,
                                         .expires_at = now + s.rules.limits.hold_time,
                                         .channel = asked.channel,
                                         .card = std::move(terms),
                                         .accepted_terms = asked.accepted_terms}},
                 .answer = recorded_result{.order = asked.order, .status = order_status::reserved}};
}

}  // namespace chepiao
