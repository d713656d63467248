#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sales/command/command.h"
#include "sim/catalog/model.h"
#include "sim/dice.h"

namespace chepiao::sim::catalog {

struct drawn_command {
  command_body body;
  std::string text;  // for a printed story
};

// What a buyer or the operator asks. `seen` is the plan that the caller has looked at, which may be
// the one before that in force. Nothing if the draw found no train or order.
std::optional<drawn_command> draw_sale(sales_state const&, plan const& seen, dice&);
std::optional<drawn_command> draw_operation(sales_state const&, plan const& seen, dice&);
std::optional<drawn_command> draw_payment(sales_state const&, plan const& seen, dice&);

// One to three new adults.
std::vector<passenger_ref> draw_party(dice&);

// Null if no order is wanted.
using order_entry = std::pair<order_id const, modelled_order>;
order_entry const* pick_order(sales_state const&,
                              dice&,
                              std::function<bool(modelled_order const&)> const& is_wanted);

std::string text_of(leg_request const&);

}  // namespace chepiao::sim::catalog
