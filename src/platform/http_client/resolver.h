#pragma once

#include <string>
#include <vector>

#include "platform/ip/ip_address.h"

namespace chepiao::outbound {

// Who knows the addresses of a name. Any thread.
class resolver {
 public:
  virtual ~resolver() = default;
  // All of them, best first; none when there is no such name. Blocks, perhaps for many seconds.
  virtual std::vector<ip_address> addresses_of(std::string const& host) = 0;
};

// The machine's.
class system_resolver final : public resolver {
 public:
  std::vector<ip_address> addresses_of(std::string const& host) override;
};

}  // namespace chepiao::outbound
