#pragma once

#include <optional>
#include <vector>

#include "agency/tasks/page.h"
#include "agency/tasks/terminal_desk.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

struct terminal_log_filter {
  std::vector<agency::terminal_id> terminals{};  // empty: none
  std::optional<terminal_step> what{};
  std::optional<instant> from{};
  std::optional<instant> until{};
};

struct terminal_log_row {
  agency::terminal_id terminal{};
  terminal_event_row event{};
};

// Status changes across terminals, newest first. Any thread; reads the disk.
class terminal_log {
 public:
  explicit terminal_log(reading_room& room) : room_{room} {}
  page<terminal_log_row> list(terminal_log_filter const&, page_place) const;

 private:
  reading_room& room_;
};

}  // namespace chepiao::bureau
