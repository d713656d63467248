#include "sales/offer/product_uses.h"

#include <algorithm>
#include <utility>

#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

stretch counted_on(product const& what, stretch stops) {
  return what.kind == product_kind::fare ? free_counts::kContingent : stops;
}

}  // namespace

std::optional<int> units_left(product const& what, free_counts const* counts, stretch stops) {
  if (!what.capacity) return std::nullopt;
  auto const used = counts != nullptr ? counts->uses(what.name.code, counted_on(what, stops)) : 0;
  return std::max(*what.capacity - used, 0);
}

void product_uses::add(product const* what, place const& on, int step) {
  if (what == nullptr || !what->capacity) return;
  auto const [from, to] = counted_on(*what, on.stops);
  for (auto at = std::to_underlying(from); at < std::to_underlying(to); ++at) {
    auto& each = units_[{on.departure, what, at}];
    each.units += step;
    if (step > 0) {
      each.left =
          units_left(*what, on.counts, {stop_index{at}, static_cast<stop_index>(at + 1)}).value();
      each.leg = on.leg;
    }
  }
}

void product_uses::add_ride(order_id pass, std::optional<int> rides_left, int step) {
  if (!rides_left) return;
  rides_[pass].units += step;
  rides_[pass].left = std::max(*rides_left, 0);
}

result<void> product_uses::check() const {
  for (auto const& [key, each] : units_) {
    if (each.units <= each.left) continue;
    auto const& what = *std::get<product const*>(key);
    return what.kind == product_kind::fare
               ? refuse(refusal_code::product_sold_out, leg_field{each.leg}("product"))
               : refuse(refusal_code::extra_sold_out, "extras." + what.name.code);
  }
  for (auto const& [pass, each] : rides_) {
    if (each.units > each.left) return refuse(refusal_code::pass_used_up, "pass_id");
  }
  return {};
}

}  // namespace chepiao
