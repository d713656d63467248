#include "agency/tasks/terminal_log.h"

#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

page<terminal_log_row> terminal_log::list(terminal_log_filter const& wanted, page_place at) const {
  if (wanted.terminals.empty()) {
    return {};
  }
  auto only = where{};
  only.any_of("terminal", wanted.terminals);
  only.equal("what", wanted.what);
  if (wanted.from) only.add("at >= ?", *wanted.from);
  if (wanted.until) only.add("at < ?", *wanted.until);
  auto const read = [](sql::statement const& row) {
    auto out = terminal_log_row{};
    read_row(row, out.terminal, out.event.id, out.event.at, out.event.what, out.event.mode);
    return out;
  };
  return room_.with([&](auto& db) {
    return page_of<terminal_log_row>(db, "SELECT terminal, id, at, what, mode FROM terminal_events",
                                     only, "id", at, read,
                                     [](auto const& row) { return row.event.id; });
  });
}

}  // namespace chepiao::bureau
