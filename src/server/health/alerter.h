#pragma once

#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "notify/outbox/carrier.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "server/health/alert_message.h"
#include "server/health/check.h"

namespace chepiao::health {

// An administrator's email address, or one of their push channels.
struct alert_recipient {
  std::string id;  // lasting; it is stored and logged, so it is no address
  // With the contract of carrier::carry.
  std::function<void(std::span<alert_change const>, outbound::carrier::on_receipt)> send;
};

// Sender of alerts. It remembers which alerts each recipient has received, and sends each the
// difference to the present state until that is delivered. So it needs no queue, which a full disk
// would stop. The file only prevents repeats after a restart. One thread at a time.
class alerter {
 public:
  // The checks, files and clock outlive it. A damaged file counts as none.
  alerter(check_list const&, std::filesystem::path file, io&, clock const&);

  // Runs the checks. True if an alert began, grew or ended.
  bool observe();
  // Forgets those who are not among them.
  void set_recipients(std::vector<alert_recipient>);
  // Records receipts and starts what is due, without waiting. True while a message is under way.
  bool deliver();
  // Waits for the messages under way and records them.
  void finish(milliseconds timeout);

 private:
  // By check: the levels and subjects of its alert.
  using alert_marks = std::map<std::string, std::set<std::string>>;

  struct check_state {
    std::optional<instant> bad_since;
    std::optional<instant> good_since;
    std::optional<alert_change> settled;     // nothing until one of the two has lasted
    std::map<std::string, instant> seen_at;  // by mark
  };
  struct recipient_state {
    alert_recipient to;
    std::future<outbound::receipt> receipt;  // valid while a message is under way
    alert_marks if_delivered;
    std::size_t failures = 0;  // in a row
    instant failed_at;
    milliseconds pause{0};
  };

  bool update(check const&, check_state&);
  void forget_old_marks(std::string const& name, check_state&);
  void send_changes(recipient_state&);
  void collect(recipient_state&, std::chrono::steady_clock::time_point wait_until);
  void postpone(recipient_state&, outbound::receipt const&);
  void save();

  check_list const& checks_;
  std::filesystem::path const file_;
  io& files_;
  clock const& time_;
  std::map<std::string, check_state> states_;
  std::map<std::string, recipient_state> recipients_;
  std::map<std::string, alert_marks> delivered_;  // by recipient; none of them is empty
  std::map<std::string, alert_marks> saved_;
  instant save_failed_at_;
};

}  // namespace chepiao::health
