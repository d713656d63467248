#pragma once

#include <cstdint>
#include <vector>

#include "test/agency/dispatch/desk.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {

// Commands that users, staff, terminals and time could send in any order, sensible or not; the same
// ones for the same seed. Terminals remember leases for long and report under any of them.
class random_commands {
 public:
  explicit random_commands(std::uint64_t seed) : rng_{seed} {}

  agency::command next(agency_desk const&);
  void hear(agency::reply const&, agency::command const& asked);

 private:
  struct held_lease {
    agency::terminal_id terminal{};
    agency::leased_task task;
  };
  std::uint64_t below(std::uint64_t bound) { return rng_.below(bound); }
  bool one_in(std::uint64_t times) { return below(times) == 0; }
  agency::accept_task wish(instant now);
  agency::command report();
  agency::command of_staff();
  agency::command of_money();
  agency::put_terminal terminal();
  agency::task_id some_task();
  agency::terminal_id some_terminal();

  seeded_rng rng_;
  std::vector<held_lease> leases_;
  std::uint64_t tasks_ = 1;
};

}  // namespace chepiao::test
