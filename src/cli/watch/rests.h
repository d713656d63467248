#pragma once

#include <cstddef>
#include <mutex>
#include <string>

#include "platform/base/instant.h"
#include "platform/runtime/backoff.h"
#include "platform/runtime/lru_table.h"

namespace chepiao::upstream {

// What is left alone for now, each time for longer: seats that were shown and not there, days of
// which a host would not speak. Any thread.
class rests {
 public:
  void add(std::string const& what, seconds first, instant now);
  bool has(std::string const& what, instant now) const;
  void end(std::string const& what);

 private:
  static constexpr auto kKeysMax = std::size_t{65'536};

  mutable std::mutex mutex_;
  lru_table<std::string, backoff_state> all_{kKeysMax};
};

}  // namespace chepiao::upstream
