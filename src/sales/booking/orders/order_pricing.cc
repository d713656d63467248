#include "sales/booking/orders/order_pricing.h"

#include <algorithm>
#include <utility>

#include "sales/booking/orders/passes.h"
#include "sales/command/promo_refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

static_assert(kTicketPriceMax == ticket_row::kPriceMax);

minor_units fare_paid(held_ticket const& ticket) {
  return ticket.price - ticket.offer->extras_price();
}

}  // namespace

ticket_prices prices_of(std::span<held_ticket const> tickets,
                        std::span<leg_place const> places,
                        std::span<passenger_ref const> party) {
  auto out = ticket_prices{};
  out.reserve(tickets.size());
  for (auto const& each : tickets) {
    out.push_back({.who = &*std::ranges::find(party, each.document, &passenger_ref::document),
                   .leg = &places[each.leg],
                   .stops = {each.from, each.to},
                   .standard = {.public_price = each.public_price, .to_pay = each.price},
                   .leg_index = each.leg});
  }
  return out;
}

void record_prices(point_of_sale const& at,
                   std::span<ticket_price const> prices,
                   std::span<held_ticket> tickets) {
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    record_price(at, prices[i], tickets[i]);
  }
}

std::vector<usable_pass> passes_of(book const& b, std::span<passenger_ref const> party) {
  auto out = std::vector<usable_pass>{};
  for (auto const& who : party) {
    if (auto const pass = who.pass ? usable_pass_of(b, *who.pass) : std::nullopt) {
      out.push_back(*pass);
    }
  }
  return out;
}

result<promo_share> claim_promo(book const& b,
                                point_of_sale const& at,
                                promo_claim const& claim,
                                account_id account) {
  auto const* const code = b.promos().find(claim.code);
  if (code == nullptr) return refuse(refusal_code::unknown_promo_code, "promo_code");
  auto const per_account = code->definition.terms.max_uses_per_account;
  auto const open = check_promo_open(at, *code);
  // That is more use to the buyer than that everybody together has used it up.
  if ((open || open.error().code != refusal_code::promo_code_not_valid_now) && per_account > 0 &&
      b.promos().uses_by(claim.code, account) >= per_account) {
    return refuse(refusal_code::promo_code_already_used, "promo_code");
  }
  TRY(open);
  if (per_account > 0 && claim.by_guest) {
    return refuse(refusal_code::promo_code_needs_account, "promo_code");
  }
  return whole_promo(code->definition);
}

minor_units total_price(std::span<held_ticket const> tickets) {
  return sum_of(tickets, &held_ticket::price);
}

minor_units total_fares(std::span<held_ticket const> tickets) {
  return sum_of(tickets, fare_paid);
}

std::size_t units_of(std::span<sold_extra const> units, std::string const& code) {
  return static_cast<std::size_t>(
      std::ranges::count_if(units, [&](sold_extra const& unit) { return unit.name.code == code; }));
}

void add_extra(held_ticket& ticket, sold_extra unit) {
  ticket.price += unit.price;
  ticket.offer.edit().extras.push_back(std::move(unit));
}

void keep_discount(minor_units amount, std::span<held_ticket> tickets) {
  auto shares = proportional_shares{amount, total_fares(tickets)};
  for (auto& each : tickets) {
    if (auto const share = shares.next(fare_paid(each)); share > minor_units{}) {
      each.price = each.price - share;
      auto& offer = each.offer.edit();
      offer.discounts.push_back({.kind = discount_kind::kept, .amount = share});
      offer.forfeit = std::min(offer.forfeit, each.price);
    }
  }
}

}  // namespace chepiao
