#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "cli/watch/host_line.h"
#include "cli/watch/trouble.h"

namespace chepiao::upstream {
class station_list;
}

namespace chepiao::app {

// Cache of the server's station list for the console's picker, so that typing sends no requests
// to the server. Any thread; callers wait for one download.
class station_cache {
 public:
  upstream::or_trouble<std::shared_ptr<upstream::station_list const>> get(upstream::host_line&,
                                                                          upstream::patience&,
                                                                          instant now);

 private:
  std::mutex mutex_;
  std::string server_;
  instant expires_{};
  upstream::or_trouble<std::shared_ptr<upstream::station_list const>> result_;
};

}  // namespace chepiao::app
