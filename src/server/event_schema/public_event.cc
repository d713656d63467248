#include "server/event_schema/public_event.h"

#include <variant>

#include "sales/event/record.h"
#include "server/event_schema/event_writer.h"

namespace chepiao::event_stream {

std::vector<public_event> public_events_of(journal::row const& row, timetable const& schedule) {
  auto out = event_list{row};
  if (row.kind == journal::row_kind::epoch_begin) {
    out.add_operation("journal", "journal", "started", {{"epoch", row.epoch}});
  } else if (row.kind == journal::row_kind::data) {
    for (auto const& each : decode(row.payload)) {
      out.set_time(each.at);
      for (auto const& fact : each.events) {
        std::visit(event_writer{out, schedule}, fact);
      }
    }
  }
  return std::move(out).take();
}

}  // namespace chepiao::event_stream
