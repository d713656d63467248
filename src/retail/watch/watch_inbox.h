#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "platform/base/result.h"
#include "retail/watch/order_step.h"
#include "retail/watch/seat_finder.h"
#include "retail/watch/watch_job.h"
#include "sales/command/reply.h"

namespace chepiao {

// What other threads leave for a watchman until it looks: answers to its orders, and what the
// journal tells of these. Any thread.
class watch_inbox {
 public:
  struct answer {
    place_in_line job;
    watch_chance to;
    result<reply> told;
    bool is_joining = false;  // the waitlist
    bool is_trial = false;    // nothing was ordered, and `told` is empty
  };
  struct contents {
    std::vector<answer> answers;
    std::vector<order_step> steps;
    bool has_settled_order = false;  // any order was paid or cancelled, or has expired
    // The accounts whose orders have changed, each with the journal's last row that did so.
    std::unordered_map<account_id, std::uint64_t> accounts;
  };

  // Of the orders of these jobs alone the journal's steps are kept, so that no rush of sales makes
  // this grow.
  void listen_for(watch_id);
  void ignore(watch_id);
  // Likewise for an account's new orders, and for whatever happens to those that are named. True if
  // one of them was not named before.
  bool listen_for(account_id, std::vector<order_id>);
  void ignore(account_id);
  bool is_listening() const { return is_listening_.load(); }

  void put(answer);
  void put(std::uint64_t seq, std::vector<record> const&);
  // All at once: the answer to an order of its own is there before the journal tells of it.
  contents take();

 private:
  void note_account(std::uint64_t seq, event const&);
  void forget_orders_of(account_id);

  std::mutex mutex_;
  contents contents_;
  std::unordered_set<watch_id> listened_for_;
  std::unordered_map<account_id, std::vector<order_id>> accounts_;
  std::unordered_map<order_id, account_id> owners_;  // of the orders in accounts_
  std::atomic<bool> is_listening_ = false;
};

}  // namespace chepiao
