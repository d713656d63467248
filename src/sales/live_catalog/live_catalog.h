#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao {

// The catalog version that readers use now. A change has two steps, so that slow work such as
// building a planner is done before the writer switches, and on another thread.
class live_catalog {
 public:
  // Switches readers to a prepared version. It runs on the deciding thread, so it must be quick and
  // must not throw. It keeps what it replaced: destroy it on a thread that may be slow.
  using switch_over = std::function<void()>;
  // Builds what a reader derives from a version. May be slow and may throw.
  using preparer = std::function<switch_over(shared_catalog const&)>;

  explicit live_catalog(shared_catalog);

  // Any thread. Never null.
  shared_catalog current() const;

  // Any thread. The preparer is called for each later version until the handle is destroyed, which
  // waits for a call in progress.
  [[nodiscard]] std::shared_ptr<void> on_change(preparer);

  // One caller at a time. Dropping the result without calling it changes nothing.
  switch_over prepare(shared_catalog const& next);

 private:
  mutable std::mutex current_mutex_;
  shared_catalog current_;
  std::mutex preparers_mutex_;
  std::vector<std::shared_ptr<preparer>> preparers_;
};

}  // namespace chepiao
