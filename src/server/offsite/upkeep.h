#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "server/offsite/copier.h"

// The upkeep of a repository. The copier goes on between its steps.

namespace chepiao::app::offsite {

// Deletes what is only needed before the newest base's day and `days` more. Days with a base are
// counted, so a wrong clock or a long pause deletes nothing more. Returns why deleted objects stay
// as hidden versions, if they do.
std::optional<std::string> prune(copier&, int days, clock const&);

// A check that the newest moment can be restored. Each run looks for all its objects, and reads
// some that were not read lately.
class repository_check {
 public:
  // Says what is wrong with each bad object, which the copier then replaces.
  std::vector<std::string> run(copier&, instant now);
  // The next runs read everything again.
  void reset() { read_at_.clear(); }

 private:
  std::map<std::string, instant> read_at_;
};

}  // namespace chepiao::app::offsite
