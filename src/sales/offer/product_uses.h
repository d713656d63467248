#pragma once

#include <map>
#include <tuple>

#include "sales/offer/ticket_price.h"

namespace chepiao {

// What is left of a fare's contingent, or of an extra on every segment of the stretch. Nothing for
// a product without a limit.
std::optional<int> units_left(product const&, free_counts const*, stretch);

// By how much some tickets would raise the use of contingents, limited extras and passes. A ticket
// that is given back counts with a step of -1.
class product_uses {
 public:
  struct place {
    departure_id departure;
    free_counts const* counts = nullptr;
    stretch stops;
    std::size_t leg = 0;  // for the field of a refusal
  };

  void add(product const*, place const&, int step);  // ignores null
  void add_ride(order_id pass, std::optional<int> rides_left, int step);

  // Refusals: product_sold_out, extra_sold_out, pass_used_up.
  result<void> check() const;

 private:
  struct use {
    int units = 0;
    int left = 0;
    std::size_t leg = 0;
  };

  // The products are of one vector, so their order is that of the catalog.
  std::map<std::tuple<departure_id, product const*, std::uint16_t>, use> units_;
  std::map<order_id, use> rides_;
};

}  // namespace chepiao
