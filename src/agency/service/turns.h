#pragma once

#include <memory>
#include <mutex>
#include <set>

#include "platform/base/ids.h"

namespace chepiao::api::cloud {

// One long piece of work at a time for each user, so that nobody fills the queue for it alone. Any
// thread.
class turns {
 public:
  // Theirs until the last copy is gone, which must be before this; null while they have one.
  std::shared_ptr<void> take(account_id who) {
    auto const lock = std::lock_guard{mutex_};
    if (!busy_.insert(who).second) {
      return nullptr;
    }
    return {this, [this, who](void*) { end(who); }};
  }

 private:
  void end(account_id who) {
    auto const lock = std::lock_guard{mutex_};
    busy_.erase(who);
  }

  std::mutex mutex_;
  std::set<account_id> busy_;
};

}  // namespace chepiao::api::cloud
