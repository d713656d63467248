#pragma once

#include <cstdint>
#include <string_view>

#include "cli/agent/driver.h"
#include "platform/base/rng.h"
#include "platform/runtime/interruptible_sleep.h"

namespace chepiao::agent {

// What goes wrong on the way to the host and back, in percent of all commands.
struct host_faults {
  std::uint8_t unsent = 0;      // it never arrives, and the terminal knows
  std::uint8_t lost = 0;        // it never arrives, and nobody knows
  std::uint8_t slow = 0;        // it takes 40 seconds
  std::uint8_t unanswered = 0;  // it is done, and the answer is lost
  std::uint8_t garbled = 0;     // likewise: the answer is none
};

// "lost=5,slow=10"; what is not named does not happen. Throws std::runtime_error.
host_faults faults_in(std::string_view);

// A real host behind a bad line, to see what terminals make of it.
class sim_driver final : public driver {
 public:
  sim_driver(driver& host, host_faults often, wakeable_sleeper& waiting, rng& chance)
      : host_{host}, often_{often}, waiting_{waiting}, chance_{chance} {}
  std::expected<screen, no_screen> type(typed const&,
                                        std::function<void()> const& meanwhile) override;

 private:
  bool happens(std::uint8_t percent);
  void be_slow(std::function<void()> const& meanwhile);

  driver& host_;
  host_faults const often_;
  wakeable_sleeper& waiting_;
  rng& chance_;
};

}  // namespace chepiao::agent
