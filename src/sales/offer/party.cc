#include "sales/offer/party.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/type_code.h"
#include "sales/command/product_refusals.h"
#include "sales/command/promo_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/party.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

bool is_child_type(passenger_ref const& who) {
  return who.type == passenger_type::child;
}

}  // namespace

usable_pass const* buying_party::pass_of(passenger_ref const& who) const {
  auto const found =
      who.pass ? std::ranges::find(passes, *who.pass, &usable_pass::id) : passes.end();
  return found == passes.end() ? nullptr : &*found;
}

promo_share whole_promo(promo_code_defined const& code) {
  return {.code = code.code,
          .percent_off = code.terms.percent_off,
          .minimum_total = code.terms.minimum_total,
          .first_travel_day = code.terms.first_travel_day,
          .last_travel_day = code.terms.last_travel_day,
          .unused = code.terms.amount_off};
}

result<void> check_promo_open(point_of_sale const& at, promo_code_view const& code) {
  auto const& terms = code.definition.terms;
  if (!code.definition.enabled || at.now < terms.valid_from.value_or(instant::min()) ||
      at.now >= terms.valid_until.value_or(instant::max())) {
    return refuse(refusal_code::promo_code_not_valid_now, "promo_code");
  }
  if (code.uses >= terms.use_limit()) return refuse(refusal_code::promo_code_used_up, "promo_code");
  if (terms.amount_off + terms.minimum_total > minor_units{} &&
      terms.money != at.rules.schedule.money) {
    return refuse(refusal_code::promo_code_not_applicable, "promo_code");
  }
  return {};
}

result<void> check_party_size(sale_limits const& limits, std::size_t passengers) {
  if (passengers == 0) return refuse(refusal_code::invalid_field, "passengers");
  if (passengers > kPartyMax || std::cmp_greater(passengers, limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  return {};
}

result<void> assign_laps(std::span<passenger_ref> members) {
  auto laps = std::ranges::count_if(members, std::not_fn(is_child_type));
  for (auto i = std::size_t{0}; i < members.size(); ++i) {
    auto& who = members[i];
    if (who.on_lap && type_code(who.type, who.category) != "child") {
      return refuse(refusal_code::invalid_field, passenger_field(i, "on_lap"));
    }
    who.on_lap = who.on_lap && laps-- > 0;
  }
  return {};
}

std::size_t seats_needed(std::span<passenger_ref const> members) {
  return static_cast<std::size_t>(std::ranges::count(members, false, &passenger_ref::on_lap));
}

bool lacks_companion(selling_rules const& rules, std::span<passenger_ref const> members) {
  return std::ranges::all_of(members, is_child_type) &&
         std::ranges::any_of(members, [&](passenger_ref const& who) {
           return needs_companion(rules, who.type, who.category);
         });
}

result<void> check_age(
    tariff const& prices, sale_limits const& limits, std::string_view type, bool on_lap, int age) {
  auto const is_infant = type == "child" && on_lap;
  // An infant may be younger than the child fare begins.
  if (is_infant && age < limits.lap_age_limit) return {};
  auto const* const own = find_category(prices, type);
  auto const usual_max = type == "child" ? limits.child_age_limit - 1 : age;
  auto const age_min = own != nullptr ? own->age_min.value_or(age) : age;
  auto const age_max = own != nullptr ? own->age_max.value_or(usual_max) : usual_max;
  if (age < age_min || age > age_max) return refuse(refusal_code::age_does_not_fit, "type");
  if (is_infant) return refuse(refusal_code::age_does_not_fit, "on_lap");
  return {};
}

std::string type_for_age(tariff const& prices, sale_limits const& limits, int age) {
  auto best = passenger_category{.name = built_in_name(passenger_type::adult), .percent = 101};
  for (auto const& each : offered_passenger_types(prices)) {
    auto const goes_by_age = each.name.code == "child" || each.age_min || each.age_max;
    if (goes_by_age && each.proof_zh.empty() && each.proof_en.empty() &&
        each.percent < best.percent && check_age(prices, limits, each.name.code, false, age)) {
      best = each;
    }
  }
  auto const* const child = find_category(prices, "child");
  // Nobody pays as an adult for being younger than the child fare begins.
  auto const is_too_young = child != nullptr && age < child->age_min.value_or(0);
  return is_too_young && best.name.code == "adult" ? "child" : best.name.code;
}

bool is_sold_to(product const& what, sales_channel channel, passenger_ref const& who) {
  auto const allows = [](std::vector<std::string> const& list, std::string_view code) {
    return list.empty() || std::ranges::find(list, code) != list.end();
  };
  return allows(what.conditions.channels, channel_name(channel)) &&
         allows(what.conditions.passenger_types, type_code(who.type, who.category));
}

result<void> check_party_extras(product_book const& products,
                                sales_channel channel,
                                std::span<passenger_ref const> members) {
  for (auto i = std::size_t{0}; i < members.size(); ++i) {
    auto const refuse_extras = [i](refusal_id why) {
      return refuse(why, passenger_field(i, "extras"));
    };
    auto units = std::map<product const*, int>{};
    for (auto const& each : members[i].extras) {
      auto const* const extra = products.find(each.code, product_kind::extra);
      if (extra == nullptr) return refuse_extras(refusal_code::unknown_product);
      if (!is_sold_to(*extra, channel, members[i])) {
        return refuse_extras(refusal_code::product_not_offered);
      }
      units[extra] += each.quantity;
      if (units[extra] > extra->per_ticket_max) return refuse_extras(refusal_code::too_many_extras);
    }
  }
  return {};
}

}  // namespace chepiao
