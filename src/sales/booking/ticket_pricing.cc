#include "sales/booking/ticket_pricing.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "catalog/fare/passenger_fare.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/passes.h"
#include "sales/booking/ticket_terms.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

constexpr auto kExtrasPerTicketMax = std::size_t{20};
// Far above any real price. Together they keep a ticket's price within its bits.
constexpr auto kFareMax = minor_units{count(ticket_row::kPriceMax) / 2};
constexpr auto kExtraMax = minor_units{count(ticket_row::kPriceMax) / 64};

std::string pass_field(std::size_t passenger) {
  return "passengers[" + std::to_string(passenger) + "].pass_id";
}

// The units of an extra among these, without the first `skipped`.
sold_extra const* find_unit(std::span<sold_extra const> units,
                            std::string const& code,
                            std::ptrdiff_t skipped) {
  for (auto const& unit : units) {
    if (unit.name.code == code && skipped-- == 0) {
      return &unit;
    }
  }
  return nullptr;
}

result<void> add_unit(pricing const& at,
                      std::string const& code,
                      std::span<sold_extra const> owned,
                      std::string const& field,
                      held_ticket& ticket) {
  auto const has = std::ranges::count_if(
      ticket.offer->extras, [&](sold_extra const& unit) { return unit.name.code == code; });
  if (auto const* const unit = find_unit(owned, code, has)) {
    if (!unit->is_seat_fee()) {
      add_extra(ticket, *unit);
    }
    return {};
  }
  auto const* const extra = at.rules.products->find(code, product_kind::extra);
  if (extra == nullptr) return refuse(refusal_code::unknown_product, field);
  if (extra->category == extra_category::seat_choice) return {};
  if (!is_offered_for(at, *extra, ticket)) return refuse(refusal_code::product_not_offered, field);
  if (has >= extra->per_ticket_max || ticket.offer->extras.size() >= kExtrasPerTicketMax) {
    return refuse(refusal_code::too_many_extras, field);
  }
  add_extra(ticket, extra_at_current_price(at, *extra, ticket));
  return {};
}

}  // namespace

std::string_view channel_name(sales_channel channel) {
  switch (channel) {
    case sales_channel::web:
      return "web";
    case sales_channel::counter:
      return "counter";
    case sales_channel::agency:
      return "agency";
  }
  std::unreachable();
}

product_ride ride_of(timetable const& schedule, leg_place const& place) {
  return {.schedule = schedule,
          .run = *place.train,
          .from = place.stops.from,
          .to = place.stops.to,
          .place_class = place.seats->place_class};
}

bool is_offered_for(pricing const& at, product const& what, held_ticket const& ticket) {
  auto const& place = at.places[ticket.leg];
  return is_offered(what, ride_of(at.rules.schedule, place),
                    {.sold_on = at.rules.schedule.today(at.now),
                     .travel_day = boarding_day(*place.train, place.id, place.stops.from),
                     .channel = channel_name(at.channel),
                     .passenger_type = type_code(ticket.type, ticket.offer->passenger.code)});
}

rule_set_id rules_for(pricing const& at, held_ticket const& ticket, std::string_view product) {
  return terms_of(at.rules, at.places[ticket.leg], at.now, product).rules;
}

result<product const*> find_fare(product_book const& products,
                                 std::string_view code,
                                 std::string const& field) {
  // Callers that know of one fare only may name it, whatever the operator calls the default.
  auto const* const fare = code.empty() || code == kStandardFare
                               ? &products.default_fare()
                               : products.find(code, product_kind::fare);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, field);
  return fare;
}

void set_fare(pricing const& at, product const& fare, held_ticket& ticket) {
  auto const& products = *at.rules.products;
  if (&fare == &products.default_fare() && !products.has_own_default) {
    return;
  }
  auto const is_charged = ticket.place != ticket_place::lap && at.begins_leg(ticket);
  ticket.price = std::min(is_charged ? product_price(fare, at.rules.prices, ticket.price)
                                     : share_of_fare(at.rules.prices, ticket.price, fare.percent),
                          kFareMax);
  ticket.rules = rules_for(at, ticket, fare.name.code);
  auto& offer = ticket.offer.edit();
  offer.product = fare.name;
  offer.is_outside_contingent = !is_charged;
}

result<void> set_fares(pricing const& at,
                       std::span<leg_request const> legs,
                       std::span<passenger_ref const> party,
                       std::span<held_ticket> tickets) {
  auto uses_pass = std::uint64_t{0};  // by passenger
  for (auto& ticket : tickets) {
    auto const who = std::ranges::find(party, ticket.document, &passenger_ref::document);
    auto const field = [&] { return leg_field{ticket.leg}("product"); };
    auto const* const pass = who->pass ? find_open_pass(at.state, *who->pass) : nullptr;
    if (pass != nullptr && ticket.place != ticket_place::lap &&
        is_pass_valid(pass->terms, at.rules.schedule, at.places[ticket.leg])) {
      pay_with_pass(at, *who->pass, ticket);
      uses_pass |= std::uint64_t{1} << (who - party.begin());
      continue;
    }
    auto const& code = legs[ticket.leg].product;
    auto const* const fare = code.empty() ? &at.rules.products->default_fare()
                                          : TRY(find_fare(*at.rules.products, code, field()));
    if (!code.empty() && ticket.place != ticket_place::lap && !is_offered_for(at, *fare, ticket)) {
      return refuse(refusal_code::product_not_offered, field());
    }
    set_fare(at, *fare, ticket);
  }
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (party[i].pass && (uses_pass >> i & 1U) == 0) {
      return refuse(refusal_code::pass_not_valid, pass_field(i));
    }
  }
  return {};
}

void add_extra(held_ticket& ticket, sold_extra unit) {
  ticket.price += unit.price;
  ticket.offer.edit().extras.push_back(std::move(unit));
}

sold_extra extra_at_current_price(pricing const& at,
                                  product const& extra,
                                  held_ticket const& ticket) {
  auto const price = at.begins_leg(ticket)
                         ? product_price(extra, at.rules.prices, ticket.public_price)
                         : minor_units{};
  return {.name = extra.name, .category = extra.category, .price = std::min(price, kExtraMax)};
}

void add_seat_fee(pricing const& at, held_ticket& ticket) {
  auto const& all = at.rules.products->products;
  auto const fee = std::ranges::find_if(all, [&](product const& each) {
    return each.kind == product_kind::extra && each.category == extra_category::seat_choice &&
           is_offered_for(at, each, ticket);
  });
  if (fee != all.end() && ticket.place == ticket_place::seat) {
    add_extra(ticket, extra_at_current_price(at, *fee, ticket));
  }
}

result<void> add_extras(pricing const& at,
                        std::span<extra_request const> requests,
                        std::span<sold_extra const> owned,
                        std::string const& field,
                        held_ticket& ticket) {
  for (auto const& request : requests) {
    for (auto i = 0; (request.legs >> ticket.leg & 1U) != 0 && i < request.quantity; ++i) {
      TRY(add_unit(at, request.code, owned, field, ticket));
    }
  }
  return {};
}

}  // namespace chepiao
