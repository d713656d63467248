#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/offer/point_of_sale.h"

// The party: who travels, with what. It needs no names, so searches and orders share it.

namespace chepiao {

// A pass that is paid for and open.
struct usable_pass {
  order_id id;
  card_terms const* terms = nullptr;
  std::optional<int> rides_left{};  // none: any number
  bool is_test = false;
};

// Nothing for a pass without a limit.
inline std::optional<int> rides_left(card_terms const& pass, std::uint32_t used) {
  return pass.rides > 0 ? std::optional{pass.rides - static_cast<int>(used)} : std::nullopt;
}

struct buying_party {
  std::span<passenger_ref const> members;  // with resolved types and laps
  std::span<usable_pass const> passes{};   // those that the members name
  promo_share const* promo = nullptr;      // as whole_promo() gives it

  usable_pass const* pass_of(passenger_ref const&) const;  // may be null
};

// A code's terms for a new order. `unused` is the whole of an amount.
promo_share whole_promo(promo_code_defined const&);
// Whether anybody may use the code now. Refusals: promo_code_not_valid_now, promo_code_used_up, and
// promo_code_not_applicable for an amount of another currency.
result<void> check_promo_open(point_of_sale const&, promo_code_view const&);

// Refusals: invalid_field (nobody), too_many_passengers.
result<void> check_party_size(sale_limits const&, std::size_t passengers);
// Each adult takes one child on the lap, and further ones get a seat. Requires resolved types.
// Refusal: invalid_field, for somebody on a lap who is no child.
result<void> assign_laps(std::span<passenger_ref>);
std::size_t seats_needed(std::span<passenger_ref const>);
// Whether somebody needs a companion, and the party has none.
bool lacks_companion(selling_rules const&, std::span<passenger_ref const>);

// Refusal: age_does_not_fit, for the field "type" or "on_lap".
result<void> check_age(
    tariff const&, sale_limits const&, std::string_view type, bool on_lap, int age);
// The code of the cheapest type for this age that needs no proof.
std::string type_for_age(tariff const&, sale_limits const&, int age);

// Whether the channel sells it to this passenger on some ride and day.
bool is_sold_to(product const&, sales_channel, passenger_ref const&);
// What is wrong with the extras whatever the ride. Refusals: unknown_product, product_not_offered,
// too_many_extras.
result<void> check_party_extras(product_book const&, sales_channel, std::span<passenger_ref const>);

}  // namespace chepiao
