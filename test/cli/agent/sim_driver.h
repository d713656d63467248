#pragma once

#include "cli/agent/sim_driver.h"
#include "test/agency/host/host_desk.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {

// A real host on the same machine. It knows no keys, and does whatever it is asked for again.
class desk_driver final : public agent::driver {
 public:
  explicit desk_driver(host_desk& desk) : desk_{desk} {}
  std::expected<agent::screen, agent::no_screen> type(agent::typed const& what,
                                                      std::function<void()> const&) override {
    auto const shown = desk_.type(host_desk::kWang, what.text);
    return agent::screen{
        .text = shown.text, .code = shown.code, .data = boost::json::parse(shown.data).as_object()};
  }

 private:
  host_desk& desk_;
};

// The same behind a bad line: how bad is set in its fields.
class sim_driver final : public agent::driver, public agent::host_faults {
 public:
  sim_driver(host_desk& desk, std::uint64_t seed) : host_{desk}, waiting_{desk}, chance_{seed} {}
  std::expected<agent::screen, agent::no_screen> type(
      agent::typed const& what, std::function<void()> const& meanwhile) override {
    return agent::sim_driver{host_, *this, waiting_, chance_}.type(what, meanwhile);
  }

 private:
  struct desk_patience final : wakeable_sleeper {
    explicit desk_patience(host_desk& d) : desk{d} {}
    bool wait(milliseconds time) override {
      desk.time.advance(time);
      return true;
    }
    void wake() override {}
    bool is_over() const override { return false; }
    host_desk& desk;
  };

  desk_driver host_;
  desk_patience waiting_;
  seeded_rng chance_;
};

}  // namespace chepiao::test
