#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "back_office/compensation/scheme.h"
#include "platform/base/ids.h"

namespace chepiao {
class back_office_db;
}

namespace chepiao::compensation {

// A booking that has earned compensation.
struct claim_record {
  order_id booking;
  minor_units earned{};  // as far as its buyer has been notified or paid
  std::int64_t number = 0;
};

// Repository of schemes, causes and claims in back_office.db. What was paid is in the journal. Any
// thread; every call blocks, and throws sql::error.
class compensation_records {
 public:
  explicit compensation_records(back_office_db& db) : db_{db} {}

  // Every edit is kept, so that a journey finds the terms of its time.
  scheme scheme_at(instant) const;
  void set_scheme(scheme const&, instant now);
  std::optional<instant> first_scheme_at() const;

  // A departure is given by all the ids that it has had, the present one first.
  std::optional<delay_cause> cause_of(std::span<departure_id const>) const;
  std::map<departure_id, delay_cause> causes_since(service_day) const;
  // The departure is then to be reviewed again.
  void set_cause(std::span<departure_id const>, std::optional<delay_cause>);

  bool has_no_show(std::span<ticket_id const>) const;

  minor_units earned_by(order_id booking) const;
  void record_claims(std::span<claim_record const>, instant now);
  // Those numbered below `before`, newest first.
  std::vector<claim_record> claims(std::int64_t before, std::size_t limit) const;

  // Closed departures whose passengers have all been looked at.
  std::set<departure_id> reviewed_since(service_day) const;
  std::optional<service_day> last_reviewed_day() const;
  void set_reviewed(std::span<departure_id const>, service_day forget_before);

 private:
  back_office_db& db_;
};

}  // namespace chepiao::compensation
