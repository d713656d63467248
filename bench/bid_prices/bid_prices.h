#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "sales/inventory/admission.h"

namespace chepiao {

// What one more seat is worth on each segment, by class; solved outside of the engine, again and
// again during the sale. A class that is not named has no prices: first come.
struct bid_prices {
  struct of_class {
    place_class_id place_class{};
    std::vector<minor_units> by_segment{};  // at least 0
  };
  std::uint32_t version = 0;
  std::vector<of_class> classes{};
};

// Sells to whoever pays at least the worth of the segments that he uses.
class bid_price_policy final : public admission_policy {
 public:
  explicit bid_price_policy(bid_prices prices) : prices_{std::move(prices)} {}

  // CHECKs that a price is there for every segment of the stretch.
  std::uint16_t admitted(free_view const&, place_class_id, sale_request const&) const override;
  bid_prices const& prices() const { return prices_; }

 private:
  bid_prices prices_;
};

}  // namespace chepiao
