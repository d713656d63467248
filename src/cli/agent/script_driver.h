#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cli/agent/driver.h"
#include "cli/agent/script_process.h"
#include "platform/base/instant.h"

namespace chepiao::agent {

// A host that another program works, by lines of JSON: {"type": "AV:...", "key": "..."} is answered
// with {"text": "...", "code": "ok", "data": {...}}. A program that is silent, or says anything
// else, is ended and started again with the next command.
class script_driver final : public driver {
 public:
  explicit script_driver(std::vector<std::string> command, milliseconds patience = seconds{60})
      : command_{std::move(command)}, patience_{patience} {}
  // Throws std::system_error when the program cannot be started.
  std::expected<screen, no_screen> type(typed const&,
                                        std::function<void()> const& meanwhile) override;
  milliseconds slowest() const override { return patience_; }

 private:
  std::vector<std::string> const command_;
  milliseconds const patience_;
  std::unique_ptr<script_process> at_work_;
};

}  // namespace chepiao::agent
