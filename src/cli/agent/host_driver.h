#pragma once

#include "cli/agent/driver.h"
#include "cli/agent/server_line.h"

namespace chepiao::agent {

// The host session of the server itself.
class host_driver final : public driver {
 public:
  explicit host_driver(server_line& line) : line_{line} {}
  std::expected<screen, no_screen> type(typed const&,
                                        std::function<void()> const& meanwhile) override;

 private:
  server_line& line_;
};

// Nothing for what is no screen. Shared by all drivers.
std::expected<screen, no_screen> screen_in(boost::json::value const&);

}  // namespace chepiao::agent
