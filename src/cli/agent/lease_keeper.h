#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "agency/dispatch/held_lease.h"
#include "cli/agent/agency_server.h"
#include "cli/agent/machine_use.h"
#include "platform/base/steady_wall_clock.h"
#include "platform/runtime/interruptible_sleep.h"

namespace chepiao::agent {

// Keeps a task the terminal's own while it works on it: heartbeats every ten seconds, or more
// often. One thread.
class lease_keeper {
 public:
  struct parts {
    agency_server& server;
    wakeable_sleeper& waiting;
    stopwatch const& time;
    machine_watch& machine;
  };
  explicit lease_keeper(parts with) : with_{with} {}

  // A task that was given in answer to what was asked at `asked_at`, by the stopwatch. Who does not
  // know how long its lease lasts asks before anything is changed.
  void begin(handed_task const&, seconds lease, milliseconds asked_at, milliseconds lasts = {});
  void end();

  // What the host showed last. It is sent when somebody at the server wants to see it.
  void show(std::string screen) { screen_ = std::move(screen); }
  // A command was typed at the host. The server is told how many there were.
  void count_command() { ++commands_; }
  std::int64_t commands() const { return commands_; }
  // Sends a heartbeat if it is time for one, or if `wants_screen`.
  void look(bool wants_screen = false);
  void pause(milliseconds);  // with heartbeats; shorter when the agent is to end
  bool is_to_end() const { return with_.waiting.is_over(); }

  // May the host be changed now, at once? Asks the server, which also knows whether anybody still
  // wants it.
  enum class leave : std::uint8_t { given, unwanted, over };
  leave ask_leave();
  bool is_unwanted() const { return is_unwanted_; }

 private:
  bool beat();

  parts const with_;
  std::string task_;
  std::string lease_;
  milliseconds between_beats_{0};
  milliseconds last_beat_{0};
  agency::held_lease held_;
  bool is_unwanted_ = false;
  bool wants_screen_ = false;
  std::string screen_;
  std::int64_t commands_ = 0;
};

}  // namespace chepiao::agent
