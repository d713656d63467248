#pragma once

#include "sales/command/catalog_impact.h"
#include "sim/catalog/model.h"

namespace chepiao::sim::catalog {

// The sales before and after one catalog version was followed.
struct finished_activation {
  sales_state const& before;
  sales_state const& after;
  plan const& next;
  conflict_policy on_conflict{};
  instant began{};
  instant ended{};  // later than `began` if the process died in between
};

// Checks what the version did to departures, tickets and waitlist requests, and counts the tickets
// that are retimed, reseated or lost. Throws `wrong`.
impact_counts check_activation(finished_activation const&);

}  // namespace chepiao::sim::catalog
