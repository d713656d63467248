#include "retail/watch/watch_products.h"

#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "catalog/fare/type_code.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

// The other conditions depend on the train or the day, and a sale that was stopped may resume.
bool is_sold_to_job(product const& what, passenger_ref const& who) {
  auto const allows = [](std::vector<std::string> const& list, std::string_view code) {
    return list.empty() || std::ranges::find(list, code) != list.end();
  };
  return allows(what.conditions.channels, "web") &&
         allows(what.conditions.passenger_types, type_code(who.type, who.category));
}

result<void> check_watched_extras(passenger_ref const& who,
                                  product_book const& products,
                                  std::string const& field) {
  auto units = std::map<std::string, int>{};
  for (auto const& each : who.extras) {
    auto const* const extra = products.find(each.code, product_kind::extra);
    if (extra == nullptr) return refuse(refusal_code::unknown_product, field);
    if (!is_sold_to_job(*extra, who)) return refuse(refusal_code::product_not_offered, field);
    units[each.code] += each.quantity;
    if (units[each.code] > extra->per_ticket_max) {
      return refuse(refusal_code::too_many_extras, field);
    }
  }
  return {};
}

}  // namespace

product const* fare_of_job(product_book const& products, watch_wish const& wish) {
  return wish.product.empty() || wish.product == kStandardFare
             ? &products.default_fare()
             : products.find(wish.product, product_kind::fare);
}

result<void> check_watch_products(watch_wish const& wish, product_book const& products) {
  auto const* const fare = fare_of_job(products, wish);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, "product");
  auto const may_wait = wish.waitlist && !wish.only_tell && !wish.dry;
  if (may_wait && fare->capacity) return refuse(refusal_code::product_not_offered, "waitlist");
  for (auto i = std::size_t{0}; i < wish.passengers.size(); ++i) {
    auto const& who = wish.passengers[i];
    if (!is_sold_to_job(*fare, who)) return refuse(refusal_code::product_not_offered, "product");
    TRY(check_watched_extras(who, products, fmt::format("passengers[{}].extras", i)));
    if (may_wait && !who.extras.empty()) return refuse(refusal_code::invalid_field, "waitlist");
  }
  return {};
}

std::size_t passengers_with_products(watch_wish const& wish,
                                     product_book const& products,
                                     product_ride const& ride,
                                     product_sale sale,
                                     free_counts const* counts) {
  auto taken = std::map<product const*, int>{};
  auto const take = [&](product const* what, stretch on, int units) {
    if (what == nullptr || !is_offered(*what, ride, sale)) return false;
    if (!what->capacity) return true;
    taken[what] += units;
    auto const sold = counts != nullptr ? counts->uses(what->name.code, on) : 0;
    return sold + taken[what] <= *what->capacity;
  };
  auto const take_extra = [&](extra_request const& each) {
    return take(products.find(each.code, product_kind::extra), {ride.from, ride.to}, each.quantity);
  };
  auto const* const fare = fare_of_job(products, wish);
  auto served = std::size_t{0};
  for (auto const& who : wish.passengers) {
    sale.passenger_type = type_code(who.type, who.category);
    if (!take(fare, free_counts::kContingent, 1) || !std::ranges::all_of(who.extras, take_extra)) {
      break;
    }
    ++served;
  }
  return served;
}

std::optional<promo_claim> promo_of_job(watch_wish const& wish) {
  return wish.promo_code.empty() ? std::nullopt
                                 : std::optional{promo_claim{.code = wish.promo_code}};
}

bool is_promo_refusal(refusal const& why) {
  return why.field == "promo_code";
}

}  // namespace chepiao
