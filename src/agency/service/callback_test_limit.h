#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/runtime/token_bucket.h"

namespace chepiao::agency {

// Rate limit of test callbacks. An account may send ten at once and then ten a minute. Only a few
// are in flight in all, because they share the HTTP client with real callbacks. Thread-safe.
class callback_test_limit {
 public:
  // A permit to hold until the answer has come, which may be after this object's end. Null: over
  // a limit.
  std::shared_ptr<void> acquire(account_id, instant now);

 private:
  std::mutex mutex_;
  std::map<account_id, token_bucket> buckets_;  // those that are not full
  std::shared_ptr<void> permit_ = std::make_shared<char>();
};

}  // namespace chepiao::agency
