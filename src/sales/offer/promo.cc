#include "sales/offer/promo.h"

#include <algorithm>

#include "catalog/fare/rounding.h"
#include "sales/command/promo_refusals.h"

namespace chepiao {
namespace {

bool covers_day(promo_share const& terms, ticket_price const& ticket) {
  auto const day = ticket.leg->travel_day;
  return terms.first_travel_day.value_or(day) <= day && day <= terms.last_travel_day.value_or(day);
}

// What a percentage can be taken off.
minor_units promo_base_now(ticket_price const& ticket) {
  return ticket.promo != nullptr && covers_day(*ticket.promo, ticket) ? ticket.before_promo()
                                                                      : minor_units{};
}

minor_units percent_of(promo_share const& terms, minor_units base) {
  return rounded_share(base, terms.percent_off, 100, {});
}

// An amount; or of a percentage, what the sale's rounding gave this ticket more or less than its
// own. Passing that on keeps a change at the same fare free to the cent.
minor_units fixed_share(ticket_price const& sold) {
  if (sold.promo == nullptr) return {};
  if (sold.promo->percent_off == 0) return sold.promo_amount + sold.promo_unused;
  return sold.promo_amount > minor_units{}
             ? sold.promo_amount - percent_of(*sold.promo, sold.promo_base)
             : minor_units{};
}

// For one sold ticket, or for one passenger's new ones.
void share_promo(std::span<ticket_price* const> tickets, minor_units fixed, bool is_earned) {
  auto const& terms = *tickets.front()->promo;
  auto const base = sum_of(tickets, [](auto const* each) { return promo_base_now(*each); });
  auto const worth = fixed + sum_of(tickets, [&](auto const* each) {
                       return percent_of(terms, promo_base_now(*each));
                     });
  auto const discount = is_earned ? std::clamp(worth, minor_units{}, base) : minor_units{};
  auto shares = proportional_shares{discount, base};
  for (auto* const each : tickets) {
    each->promo_amount = shares.next(promo_base_now(*each));
    each->promo_unused = {};
  }
  if (terms.percent_off == 0) tickets.front()->promo_unused = fixed - discount;
}

}  // namespace

result<void> apply_promo(promo_share const& whole, std::span<ticket_price> tickets) {
  if (!std::ranges::all_of(tickets, [&](auto const& each) { return covers_day(whole, each); })) {
    return refuse(refusal_code::promo_code_not_applicable, "promo_code");
  }
  auto const total = sum_of(tickets, &ticket_price::before_promo);
  if (total < whole.minimum_total) {
    return refuse(refusal_code::promo_code_below_minimum, "promo_code");
  }
  auto const discount = std::min(percent_of(whole, total) + whole.unused, total);
  if (discount == minor_units{}) {
    return refuse(refusal_code::promo_code_not_applicable, "promo_code");
  }
  auto shares = proportional_shares{discount, total};
  for (auto& each : tickets) {
    each.promo = &whole;
    each.promo_amount = shares.next(each.before_promo());
  }
  return {};
}

void earn_promo(std::span<ticket_price> booking, std::span<ticket_price const> replaced) {
  for (auto& each : booking) {
    auto const old = std::ranges::find_if(replaced, [&](ticket_price const& one) {
      return one.who == each.who && one.promo != nullptr;
    });
    if (!each.is_sold && old != replaced.end()) each.promo = old->promo;
  }
  auto const total = sum_of(booking, promo_base_now);
  for (auto& each : booking) {
    if (each.promo == nullptr) continue;
    auto own = boost::container::small_vector<ticket_price*, 4>{};
    for (auto& other : booking) {
      auto const is_own_new = !each.is_sold && !other.is_sold && other.who == each.who;
      if (&other == &each || is_own_new) own.push_back(&other);
    }
    if (own.front() != &each) continue;
    auto const fixed = each.is_sold ? fixed_share(each) : sum_of(replaced, [&](auto const& old) {
      return old.who == each.who ? fixed_share(old) : minor_units{};
    });
    share_promo({own.data(), own.size()}, fixed, total >= each.promo->minimum_total);
  }
}

}  // namespace chepiao
