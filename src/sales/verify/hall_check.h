#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// While a sale has a waiting room only those buy who were let in, each once.
class hall_check {
 public:
  void opened(hall_opened const&, findings&);
  void closed(hall_closed const&, findings&);
  void reserved(order_reserved const&, instant at, findings&);
  void waitlisted(order_waitlisted const&, instant at, findings&);
  // Who paid too late gets the same seats again, and whom the operator moves is not asked.
  void received(payment_received const&);
  void changed(tickets_changed const&);
  void record_ends(findings&);

 private:
  void use(order_id, std::optional<hall_admission> const&, findings&);
  bool is_let_in(departure_id, std::optional<hall_admission> const&, instant at) const;

  std::map<std::uint64_t, hall_opened> halls_;
  std::set<hall_admission> used_;
  std::set<order_id> excused_;  // of this record
  std::vector<order_id> not_let_in_;
};

}  // namespace chepiao
