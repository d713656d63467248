#pragma once

#include <cstdint>

#include "agency/dispatch/command.h"
#include "sim/agency/host.h"
#include "sim/agency/server.h"
#include "sim/agency/world.h"

namespace chepiao::sim {

// The longest that a simple terminal works on a task, which is more than the server waits for it.
constexpr auto kSimpleWorkMax = seconds{150};

// Simulated simple terminal. It polls, does whatever it is given without asking again, and repeats
// its report, which names no lease, until it is answered. It gives up on slow polls, and crashes
// before or after changing the host without remembering anything.
class simple_machine {
 public:
  simple_machine(world&, server&, host&, agency::terminal_id);

 private:
  void poll();
  void work(agency::task_id, agency::task_type);
  void finish(agency::task_id, agency::task_type);
  void crash();
  void report(agency::report_task const&);

  world& world_;
  server& server_;
  host& host_;
  agency::terminal_id const id_;
  std::uint64_t step_ = 0;  // an answer or a timer of an earlier step is ignored
};

}  // namespace chepiao::sim
