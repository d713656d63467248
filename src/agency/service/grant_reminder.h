#pragma once

#include <mutex>
#include <vector>

#include "agency/directory/office.h"
#include "platform/base/instant.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Tells users three days before it that they may not work for an office much longer. Any thread
// that may block.
class grant_reminder {
 public:
  // To be called now and then.
  void look(agency_cloud&, instant now);

 private:
  std::mutex mutex_;
  std::vector<offices::office_grant> told_;  // since the start; the inbox knows the others
};

}  // namespace chepiao::api::cloud
