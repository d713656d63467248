#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// While a sale has a waiting room only those buy who were let in, each once.
class hall_check {
 public:
  void opened(hall_opened const&, findings&);
  void closed(hall_closed const&, instant at, findings&);
  void reserved(order_reserved const&, instant at, findings&);
  void waitlisted(order_waitlisted const&, instant at, findings&);
  // Who paid too late gets the same seats again, and whom the operator moves is not asked.
  void received(payment_received const&);
  void changed(tickets_changed const&);
  // Nor is an imported booking: the only hold at the counter that has no idempotency key.
  void record_ends(record const&, findings&);
  // Forgets the admissions of closed waiting rooms. They no longer give a right to anything.
  void sweep(instant now);

  static auto members(auto& self) {
    auto& [halls, used, excused, not_let_in] = self;
    return std::tie(halls, used, excused, not_let_in);
  }

 private:
  struct admissions {
    std::set<std::uint32_t> numbers;
    instant last_event_at{};
  };
  void use(order_id, std::optional<hall_admission> const&, instant at, findings&);
  bool is_let_in(departure_id, std::optional<hall_admission> const&, instant at) const;

  std::map<std::uint64_t, hall_opened> halls_;
  std::map<std::uint64_t, admissions> used_;  // by sale
  std::set<order_id> excused_;  // of this record
  std::vector<order_id> not_let_in_;
};

}  // namespace chepiao
