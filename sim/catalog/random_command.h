#pragma once

#include <optional>
#include <string>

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

}  // namespace chepiao::sim::catalog
