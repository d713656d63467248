#pragma once

#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "cli/agent/command_words.h"
#include "cli/agent/driver.h"
#include "cli/agent/handed_task.h"
#include "cli/agent/lease_keeper.h"
#include "cli/agent/outcome.h"
#include "cli/agent/playbook.h"
#include "cli/agent/work_record.h"

namespace chepiao::agent {

// Does tasks at the host, as the playbook says.
//
// Until the last command of a task nothing at the host lasts, so whatever goes wrong, one may begin
// anew. That last command is sent at most once: before it the task is written down and the server
// is asked for leave; when its answer is lost, or the machine dies, looking at the host tells what
// became of it.
class clerk {
 public:
  struct parts {
    playbook const& plays;
    driver& host;
    lease_keeper& lease;
    work_record& record;
    stopwatch const& time;
  };
  explicit clerk(parts with) : with_{with} {}

  outcome perform(handed_task const&, std::string const& office);
  // Of a task that somebody else may have done. Changes nothing.
  outcome verify(handed_task const&, std::string const& office);
  // Of one's own that was interrupted at its last command. Changes nothing.
  outcome settle(handed_task const&, std::string const& office);

 private:
  // A screen of success, or what came of the task instead; nothing: begin anew.
  using stopped = std::optional<outcome>;
  using shown = std::expected<screen, stopped>;

  std::optional<outcome> attempt(handed_task const&, play const&, command_words&);
  shown take(step const&, command_words&);
  shown type_each(step const&, command_words&);
  shown type_for_one(step const&, boost::json::value const& one, command_words&);
  shown type_filled(std::string_view pattern, command_words const&);
  std::optional<outcome> change(handed_task const&, play const&, command_words const&);
  outcome find_out(handed_task const&, play const&, std::string const& office, milliseconds calm);
  outcome look(handed_task const&, play const&, command_words&);

  bool begin(command_words const&);
  std::expected<screen, no_screen> type(typed const&);
  outcome refused(screen const&) const;

  parts const with_;
};

}  // namespace chepiao::agent
