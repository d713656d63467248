#include "platform/journal/durable_write.h"

#include <cstdio>

#include <sysexits.h>
#include <unistd.h>

namespace chepiao::journal {

void exit_after_failed_write(std::string_view name, std::string const& why) {
  std::fprintf(stderr, "chepiao: %.*s can no longer be trusted: %s\n",
               static_cast<int>(name.size()), name.data(), why.c_str());
  ::_exit(EX_SOFTWARE);
}

}  // namespace chepiao::journal
