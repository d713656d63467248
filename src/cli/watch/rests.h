#pragma once

#include <map>
#include <mutex>
#include <string>

#include "platform/base/instant.h"

namespace chepiao::upstream {

// What is left alone for now, each time for longer: seats that were shown and not there, days of
// which a host would not speak. Any thread.
class rests {
 public:
  void add(std::string const& what, seconds first, instant now);
  bool has(std::string const& what, instant now) const;
  void end(std::string const& what);

 private:
  struct rest {
    instant until{};
    int times = 0;
  };
  mutable std::mutex mutex_;
  std::map<std::string, rest> all_;
};

}  // namespace chepiao::upstream
