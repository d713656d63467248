#pragma once

#include <cstdint>

#include "agency/dispatch/command.h"
#include "sim/agency/host.h"
#include "sim/agency/server.h"
#include "sim/agency/witness.h"
#include "sim/agency/world.h"

namespace chepiao::sim {

// Those who look after terminals, tasks and accounts: they settle by a look at the host what only a
// person can tell, move and rank tasks, and change what they please.
class staff {
 public:
  struct parts {
    world& around;
    server& agency;
    host const& there;
    witness const& books;
  };
  staff(parts, std::uint32_t terminals);

  // All terminals are at work from now on.
  void open_all();
  std::uint64_t settled() const { return settled_; }

 private:
  void look();
  void settle(agency::task_id);
  void meddle();
  void put(agency::terminal_id, agency::terminal_mode);
  void change_account();
  void tell(agency::command const&);

  world& world_;
  server& server_;
  host const& host_;
  witness const& witness_;
  std::uint32_t terminals_;
  std::uint64_t requests_ = 0;
  std::uint64_t settled_ = 0;
};

// By how many tasks at once a terminal may have.
std::uint8_t slots_of(agency::terminal_id);
bool is_simple(agency::terminal_id);

}  // namespace chepiao::sim
