#include "agency/dispatch/simple_terminal.h"

#include <algorithm>

namespace chepiao::agency {

task_row const* abandoned_task(book const& b, terminal_row const& terminal) {
  if (terminal.running.size() < terminal.terms.slots) {
    return nullptr;
  }
  task_row const* oldest = nullptr;
  for (auto const id : terminal.running) {
    auto const* const row = b.tasks.find(id);
    if (row->was_taken_by_simple() && (oldest == nullptr || row->lease < oldest->lease)) {
      oldest = row;
    }
  }
  return oldest;
}

void renew_silence(book& b, terminal_row& terminal, instant now) {
  if (!terminal.is_online) {
    return;
  }
  auto alive_until = now;
  for (auto const id : terminal.running) {
    if (auto const& row = *b.tasks.find(id); row.was_taken_by_simple()) {
      alive_until = std::max(alive_until, row.due);
    }
  }
  b.due.silences.move(terminal.heard_at + b.rules.silent_after, terminal.id,
                      alive_until + b.rules.silent_after);
  terminal.heard_at = alive_until;
}

}  // namespace chepiao::agency
