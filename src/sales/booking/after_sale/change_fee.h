#pragma once

#include <span>
#include <string>
#include <vector>

#include "sales/booking/after_sale/replaced_legs.h"

namespace chepiao {

struct change_fee {
  minor_units fee{};
  minor_units difference_fee{};
  std::vector<after_sale_marks> marks{};  // that each old leg leaves

  // For a leg of a new route with so many. A route of another length carries all marks on each.
  after_sale_marks marks_of_leg(std::size_t leg, std::size_t legs) const;
};

// What one passenger pays for giving up the legs for a route at the price of `fresh`. Each leg goes
// by its own rules, for its share of that price. Extras that stay behind are refunded by them. A
// change that the operator caused costs nothing and leaves no mark. Refusals: those of
// cost_of_change.
result<change_fee> fee_of_change(book const&,
                                 replaced_legs const&,
                                 ticket_terms const& fresh,
                                 std::span<std::string const> without_extras,
                                 instant now);

}  // namespace chepiao
