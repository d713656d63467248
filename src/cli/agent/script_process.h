#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <sys/types.h>

#include "platform/base/instant.h"

namespace chepiao::agent {

// A program that reads and writes lines. Ended with all that it started when this goes. Throws
// std::system_error when it cannot be started. From the first one on this process ignores SIGPIPE,
// so that writing to a program that has ended only fails.
class script_process {
 public:
  explicit script_process(std::vector<std::string> const& command);
  ~script_process();
  script_process(script_process const&) = delete;
  script_process& operator=(script_process const&) = delete;

  bool write_line(std::string_view, milliseconds patience);
  // Nothing when there is none in time, it is too long, or the program has ended.
  std::optional<std::string> read_line(milliseconds patience,
                                       std::function<void()> const& meanwhile);

 private:
  pid_t pid_ = -1;
  int in_ = -1;   // its standard input
  int out_ = -1;  // its standard output
  std::string rest_;
};

}  // namespace chepiao::agent
