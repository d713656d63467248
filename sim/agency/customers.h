#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "agency/dispatch/command.h"
#include "sim/agency/server.h"
#include "sim/agency/witness.h"
#include "sim/agency/world.h"

namespace chepiao::sim {

// The terminals' places: five offices, three groups in each.
agency::office_no office_of(agency::terminal_id);
agency::terminal_group group_of(agency::terminal_id);

// Users who publish tasks one by one and in bursts, ask again when they hear nothing (or though
// they do), cancel, run out of money and pay in.
class customers {
 public:
  struct tally {
    std::uint64_t repeated = 0;   // requests that had been accepted
    std::uint64_t forged = 0;     // others under the same number, tasks and payments
    std::uint64_t poor = 0;       // refused for want of money
    std::uint64_t cancelled = 0;  // asked for
  };
  struct wish {
    std::uint64_t tasks = 0;
    std::uint32_t terminals = 0;
  };
  customers(world&, server&, witness&, wish);

  bool has_published_all() const { return witness_.tasks() >= wish_.tasks; }
  tally const& seen() const { return seen_; }

 private:
  struct order {
    agency::accept_task what;
    std::optional<agency::task_id> task{};
  };
  using shared_order = std::shared_ptr<order>;

  void publish_some();
  void publish(account_id);
  agency::accept_task new_wish(account_id);
  std::optional<agency::locator> some_booking();
  agency::task_target some_target();
  void ask(shared_order const&);
  void hear(shared_order const&, result<agency::reply> const&);
  void think_again(shared_order const&);
  void forge(shared_order const&);
  void pay_in(account_id);
  void mistype(agency::change_funds);

  world& world_;
  server& server_;
  witness& witness_;
  wish wish_;
  std::uint64_t requests_ = 0;
  std::uint64_t bookings_ = 0;
  tally seen_;
};

}  // namespace chepiao::sim
