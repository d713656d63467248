#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "platform/db/sql.h"
#include "sales/command/reply.h"
#include "sales/read_model/order_record.h"

namespace chepiao {

// Reads the routes of tickets and waitlist wishes back from the rows of route_fold. One thread at a
// time. Throws sql::error, corrupt_bytes.
class route_reader {
 public:
  explicit route_reader(sql::connection&);

  // One for each ticket of the order. Bit i of `live`: ticket i is held or sold.
  std::vector<ticket_route> routes_of(std::span<ticket_record const>, ticket_mask live);
  // The leg on which a ticket runs or last ran; nothing if its route is unknown.
  std::optional<leg_facts> latest_leg(ticket_record const&);
  // Gives a wish of release 0.1.0 the leg with which its departure was described.
  void describe(waiting_wish&);

 private:
  struct route_row;
  route_row read(std::int64_t route_no);

  sql::statement route_;
  sql::statement first_route_;
};

}  // namespace chepiao
