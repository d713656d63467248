#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/identity.h"
#include "platform/runtime/bell_thread.h"
#include "server/health/alerter.h"
#include "server/health/heartbeat.h"
#include "server/wiring/post_office.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The health checks, their alerts to administrators, and the heartbeat. Thread: "alerts".
class alerts_module final : public server_module {
 public:
  // `list_checks` is called by start(), when the modules that the checks read have started.
  alerts_module(module_environment const&,
                identity&,
                post_office&,
                live_value<std::string> heartbeat_url,
                outbound::caller& heartbeat_client,
                std::function<health::check_list()> list_checks);
  void start() override;
  void stop() override;

  health::check_list const& checks() const { return checks_; }  // after start()
  // Whether alerts can reach anybody. Any thread.
  std::optional<health::finding> reach() const { return reach_.get(); }
  // A second server's heartbeat would hide the death of the one that sells. Any thread.
  bool sends_heartbeat() const {
    return !env_.config.is_rehearsal && !env_.config.facts.read_only();
  }
  // One round of the thread, for callers without timers. Returns the time until the next.
  milliseconds run();

  health::heartbeat heartbeat;

 private:
  void find_recipients();
  void add_recipients(account_id, std::vector<health::alert_recipient>&);
  health::alert_message write(std::span<health::alert_change const>, language) const;

  module_environment const& env_;
  identity& accounts_;
  post_office& post_;
  std::function<health::check_list()> list_checks_;
  health::check_list checks_;
  health::alerter alerter_;
  instant recipients_found_at_;
  live_value<std::optional<health::finding>> const reach_{};
  bell_thread runner_{"alerts", {.sleep_max = seconds{2}}};
};

}  // namespace chepiao::app
