#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "agency/dispatch/command.h"
#include "agency/dispatch/held_lease.h"
#include "sim/agency/host.h"
#include "sim/agency/server.h"
#include "sim/agency/world.h"

namespace chepiao::sim {

// A terminal somewhere in the country: asks for work, does it at the host and reports. Its machine
// is switched off in the middle of something, sleeps and goes on where it was (also when it was
// just given leave to change something), or has no network for a while. It counts its leases as
// `chepiao agent` does; what its messages lead to when others took it for dead is what is played
// here.
class terminal_machine {
 public:
  struct tally {
    std::uint64_t deaths = 0;
    std::uint64_t sleeps = 0;
    std::uint64_t silences = 0;
    std::uint64_t repeated = 0;  // reports that had counted
  };
  struct parts {
    world& around;
    server& agency;
    host& there;
    agency::dispatch_rules const& rules;
    tally& seen;
  };
  terminal_machine(parts, agency::terminal_id, std::uint8_t slots);

  agency::terminal_id id() const { return id_; }

 private:
  struct job {
    agency::leased_task task;
    agency::task_type type{};
    agency::held_lease held;
    bool is_unwanted = false;
    bool is_sent = false;      // to the host
    bool is_reported = false;  // but not answered yet
  };
  using deed = std::move_only_function<void()>;

  void plan(milliseconds, deed);
  void send(deed);
  void receive(deed);
  bool is_silent() const { return world_.now() < silent_until_; }
  milliseconds elapsed() const { return world_.now().time_since_epoch(); }

  void turn();
  void take();
  void beat(deed heard);
  void begin(agency::leased_task const&, agency::task_type, agency::held_lease);
  void meet_trouble(milliseconds within);
  void fall_asleep();
  void switch_off();
  void come_back(std::vector<job> const& remembered);
  void settle(job const& left);

  void work(agency::lease_id);
  void look(job&);
  void ask_leave(agency::lease_id);
  void change_host(job&);
  void report(agency::lease_id, agency::report_task::outcome);
  agency::report_task said_of(job const&, agency::report_task::outcome) const;
  void send_report(agency::report_task const&);
  void finish(agency::lease_id);

  job* find(agency::lease_id);
  std::vector<agency::lease_id> at_work() const;

  world& world_;
  server& server_;
  host& host_;
  agency::dispatch_rules const& rules_;
  tally& seen_;
  agency::terminal_id const id_;
  std::uint8_t const slots_;

  std::uint64_t life_ = 0;
  std::uint64_t turn_ = 0;
  instant asleep_until_{};
  instant silent_until_{};
  std::vector<job> jobs_;
};

}  // namespace chepiao::sim
