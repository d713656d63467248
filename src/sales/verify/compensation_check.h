#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <tuple>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// Audit of compensation: no ticket gets more than its price in money, and none is also refunded or
// changed. It remembers every compensated ticket, since a recall may come at any time.
class compensation_check {
 public:
  // Bit i of `gone`: ticket i of the order was refunded or changed.
  void paid(tickets_compensated const&, std::span<held_ticket const>, ticket_mask gone, findings&);
  void given_back(ticket_set const&, findings&) const;
  bool has(ticket_id id) const { return paid_.contains(id); }

  static auto members(auto& self) {
    auto& [paid] = self;
    return std::tie(paid);
  }

 private:
  std::map<ticket_id, std::int64_t> paid_;
};

}  // namespace chepiao
