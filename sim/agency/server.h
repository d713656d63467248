#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "platform/base/steady_wall_clock.h"
#include "platform/journal/memory_log.h"
#include "sim/agency/witness.h"
#include "sim/agency/world.h"

namespace chepiao::sim {

// The server's process: the product's dispatcher on the product's journal, in memory. As in
// bureau::writer what is decided happens at once, and nobody is told before it is durable. It dies
// now and then; what was not durable is lost, and so are the answers that rest on it.
class server {
 public:
  struct pace {
    milliseconds between_deaths{};  // on average
    milliseconds between_checks{};
  };
  server(world&, witness&, agency::dispatch_rules, pace);

  using answer = std::move_only_function<void(result<agency::reply> const&)>;
  void ask(agency::command const&, answer);
  // A heartbeat with the leases at work. Nothing while it is down.
  struct news {
    std::vector<agency::task_id> cancel;              // tasks that are to be stopped
    std::map<agency::lease_id, milliseconds> leases;  // that the terminal has, and how long still
  };
  std::optional<news> hear(agency::terminal_id, std::span<agency::lease_id const> at_work);
  // How long a lease still lasts. By the journal's time: after a restart the clock may be another,
  // but leases have their full time again.
  milliseconds left_of(agency::leased_task const& given) const { return given.ends_at - now_; }

  agency::dispatcher const& state() const { return *state_; }
  // What the engine has forgotten stands in the books, as in bureau::ticket_payments.
  std::optional<instant> tickets_paid_at(agency::task_id task) const {
    return witness_.tickets_paid_at(task);
  }
  // Everything there is to check, now.
  void check();

  struct tally {
    std::uint64_t deaths = 0;
    std::uint64_t records_lost = 0;
    std::uint64_t answers_lost = 0;
    std::uint64_t records = 0;
    std::uint64_t checks = 0;
  };
  tally const& seen() const { return seen_; }

 private:
  // Where the process reads the time: a wall clock that somebody sets wrong, and a stopwatch.
  struct wall_clock final : clock {
    explicit wall_clock(world const& w) : around{w} {}
    instant now() const override { return around.now() + ahead; }
    world const& around;
    milliseconds ahead{};
  };
  struct true_stopwatch final : stopwatch {
    explicit true_stopwatch(world const& w) : around{w} {}
    milliseconds elapsed() const override { return around.now().time_since_epoch(); }
    world const& around;
  };

  void start();
  void tick();
  void die();
  void look_at_clock();
  void pass_time();
  result<agency::reply> carry_out(agency::command const&);
  void plan_flush();
  void write_down();
  void take_snapshot();
  agency::dispatcher recovered() const;
  void demand_nothing_forgotten(std::vector<std::byte> const& before,
                                std::vector<agency::record> const& lost) const;

  world& world_;
  witness& witness_;
  agency::dispatch_rules rules_;
  pace pace_;
  wall_clock wall_{world_};
  true_stopwatch stopwatch_{world_};

  // What outlives the process.
  std::shared_ptr<journal::memory_disk> disk_ = std::make_shared<journal::memory_disk>();
  std::vector<std::byte> snapshot_;
  std::uint64_t snapshot_seq_ = 0;

  // The process.
  bool is_up_ = false;
  std::uint64_t life_ = 0;
  std::optional<steady_wall_clock> clock_;
  std::unique_ptr<journal::memory_log> log_;
  std::unique_ptr<agency::dispatcher> state_;
  instant now_{};
  std::vector<agency::record> open_;
  std::vector<std::move_only_function<void()>> answers_;
  bool is_flush_planned_ = false;

  instant next_check_{};
  tally seen_;
};

}  // namespace chepiao::sim
