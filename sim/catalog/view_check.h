#pragma once

#include <map>

#include "platform/journal/journal.h"
#include "sales/engine/engine.h"
#include "sales/read_model/order_store.h"
#include "sim/catalog/model.h"
#include "test/support/temporary_folder.h"

// Compares what buyers and readers are shown with the model. Each function throws `wrong`.

namespace chepiao::sim::catalog {

// Every order that the engine still has: what was sold, what has changed since, and its status.
void check_orders(model const&, engine const&);

// The published free counts and statuses of all departures of the plan in force.
void check_published(model const&, availability const&);

// An order store that follows the journal. Its checks require that all records are durable.
class read_model_check {
 public:
  // The orders that have changed in the engine since the last call, and their bookings.
  void check_changes(model const&, engine const&, journal::log&);
  // All orders, bookings and notices.
  void check_all(model const&, journal::log&);

 private:
  void check_booking(sales_state const&, order_id);

  test::temporary_folder folder_;
  order_store store_{folder_.path()};
  std::map<order_id, order_view> compared_;
};

}  // namespace chepiao::sim::catalog
