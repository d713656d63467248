#pragma once

#include <map>

#include "sales/command/reply.h"
#include "sales/engine/engine.h"
#include "sim/model.h"

namespace chepiao::sim {

// What buyers were told of their orders, and nothing else.
class promises {
 public:
  // Seats change when a departure gets other coaches: the grid knows which did.
  void told(order_view const&, seat_grid const&);

  // Throws wrong when an order that was told of is gone, is another, or fell back behind what was
  // told.
  void demand_kept(engine const&, model const& durable) const;

 private:
  std::map<order_id, order_view> last_;
};

}  // namespace chepiao::sim
