#include "sales/booking/promo_discount.h"

#include <algorithm>

#include "sales/command/promo_refusals.h"

namespace chepiao {
namespace {

constexpr auto kPromoField = "promo_code";

result<void> check_promo_available(promo_codes const& codes,
                                   promo_code_view const& code,
                                   promo_claim const& claim,
                                   account_id account,
                                   instant now) {
  auto const& terms = code.definition.terms;
  if (!code.definition.enabled || now < terms.valid_from.value_or(instant::min()) ||
      now >= terms.valid_until.value_or(instant::max())) {
    return refuse(refusal_code::promo_code_not_valid_now, kPromoField);
  }
  auto const per_account = terms.max_uses_per_account;
  if (per_account > 0 && codes.uses_by(claim.code, account) >= per_account) {
    return refuse(refusal_code::promo_code_already_used, kPromoField);
  }
  if (code.uses >= terms.use_limit()) {
    return refuse(refusal_code::promo_code_used_up, kPromoField);
  }
  if (per_account > 0 && claim.by_guest) {
    return refuse(refusal_code::promo_code_needs_account, kPromoField);
  }
  return {};
}

bool is_in_travel_period(promo_terms const& terms, held_ticket const& ticket) {
  auto const day = ticket.departure.day + ticket.boards_after;
  return terms.first_travel_day.value_or(day) <= day && day <= terms.last_travel_day.value_or(day);
}

}  // namespace

minor_units total_price(std::span<held_ticket const> tickets) {
  auto total = minor_units{};
  for (auto const& ticket : tickets) {
    total += ticket.price;
  }
  return total;
}

// A percentage is rounded half up.
result<minor_units> discount_on(promo_terms const& terms,
                                std::span<held_ticket const> tickets,
                                currency money) {
  auto const total = total_price(tickets);
  auto const names_amounts =
      terms.amount_off > minor_units{} || terms.minimum_total > minor_units{};
  auto const is_covered = [&](held_ticket const& t) { return is_in_travel_period(terms, t); };
  if ((names_amounts && terms.money != money) || !std::ranges::all_of(tickets, is_covered)) {
    return refuse(refusal_code::promo_code_not_applicable, kPromoField);
  }
  if (total < terms.minimum_total) {
    return refuse(refusal_code::promo_code_below_minimum, kPromoField);
  }
  auto const discount = terms.percent_off > 0
                            ? minor_units{(count(total) * terms.percent_off + 50) / 100}
                            : std::min(terms.amount_off, total);
  if (discount == minor_units{}) {
    return refuse(refusal_code::promo_code_not_applicable, kPromoField);
  }
  return discount;
}

// Rounding the running sum makes the shares add up to the discount, with none above its price.
void spread_discount(minor_units discount, std::span<held_ticket> tickets) {
  auto const total = total_price(tickets);
  __extension__ using wide = __int128;
  auto prices = minor_units{};
  auto taken = minor_units{};
  for (auto& ticket : tickets) {
    prices += ticket.price;
    auto const up_to_here = minor_units{
        static_cast<std::int64_t>(wide{count(prices)} * count(discount) / count(total))};
    ticket.price = ticket.price - (up_to_here - taken);
    taken = up_to_here;
  }
}

result<promo_terms> claim_promo_code(promo_codes const& codes,
                                     promo_claim const& claim,
                                     account_id account,
                                     instant now) {
  auto const* const code = codes.find(claim.code);
  if (code == nullptr) return refuse(refusal_code::unknown_promo_code, kPromoField);
  TRY(check_promo_available(codes, *code, claim, account, now));
  return code->definition.terms;
}

result<void> apply_promo_code(promo_codes const& codes,
                              promo_claim const& claim,
                              instant now,
                              order_reserved& order) {
  auto const terms = TRY(claim_promo_code(codes, claim, order.account, now));
  auto const discount = TRY(discount_on(terms, order.tickets, order.money));
  spread_discount(discount, order.tickets);
  order.promo = promo_use{.code = claim.code, .discount = discount};
  return {};
}

}  // namespace chepiao
