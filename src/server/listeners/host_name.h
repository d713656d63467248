#pragma once

#include <array>
#include <string>

#include <unistd.h>

namespace chepiao::app {

inline std::string host_name() {
  auto name = std::array<char, 256>{};
  return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "localhost";
}

}  // namespace chepiao::app
