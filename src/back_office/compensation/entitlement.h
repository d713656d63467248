#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "back_office/compensation/scheme.h"
#include "back_office/compensation/timed_journeys.h"

// What a late journey earns under a scheme. Pure.

namespace chepiao::compensation {

// One passenger's late journey, with its compensation.
struct late_journey : timed_journey {
  struct ticket_total {
    ticket_id ticket;
    minor_units amount{};
    bool is_credit = false;  // it is a ride on a pass
  };

  scheme terms{};
  std::vector<delay_cause> causes{};  // each once
  bool is_no_show = false;
  minor_units paid{};
  minor_units due{};
  std::optional<refusal_id> obstacle{};  // why nothing is due
  std::vector<ticket_total> totals{};    // while something is due; they include what is paid

  journey_end_times const& measured() const {
    return terms.measures_departure ? departure : arrival;
  }
  instant claim_until() const;
};

using pass_lookup = std::function<std::optional<card_terms>(order_id)>;

// Sets the last four members from the others.
void assess_journey(late_journey&, stored_booking const&, pass_lookup const&, instant now);

}  // namespace chepiao::compensation
