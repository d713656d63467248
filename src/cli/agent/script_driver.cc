#include "cli/agent/script_driver.h"

#include "cli/agent/host_driver.h"

namespace chepiao::agent {

std::expected<screen, no_screen> script_driver::type(typed const& what,
                                                     std::function<void()> const& meanwhile) {
  if (!at_work_) {
    at_work_ = std::make_unique<script_process>(command_);
  }
  auto const line =
      boost::json::serialize(boost::json::object{{"type", what.text}, {"key", what.key}});
  auto const answer = at_work_->write_line(line, patience_)
                          ? at_work_->read_line(patience_, meanwhile)
                          : std::nullopt;
  auto failed = boost::system::error_code{};
  auto out =
      answer ? screen_in(boost::json::parse(*answer, failed)) : std::unexpected{no_screen::lost};
  if (!out) {  // what it may still say would be taken for the next answer
    at_work_.reset();
  }
  return out;
}

}  // namespace chepiao::agent
