#include "server/control/event_control.h"

#include <algorithm>
#include <cstdint>
#include <stdexcept>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::app {
namespace {

std::string list_event_destinations(events_module const& events) {
  auto out = std::string{"ok"};
  for (auto const& each : events.metrics()) {
    out += fmt::format("\t{}: delivered up to position {}, {} behind{}{}", each.destination,
                       each.delivered_seq, each.lag_rows,
                       each.failure.empty() ? "" : "; retrying: ", blank_controls(each.failure));
  }
  return events.relays().empty() ? "ok\tno destinations: set --kafka or --webhooks" : out;
}

}  // namespace

bool is_event_request(std::string_view line) {
  return line == "events" || line.starts_with("replay-events ");
}

std::string answer_event_request(events_module const& events, std::string_view line) {
  if (take_field(line, ' ') == "events") {
    return list_event_destinations(events);
  }
  auto const name = take_field(line, ' ');
  auto const found =
      std::ranges::find_if(events.relays(), [&](auto const& each) { return each->name() == name; });
  if (found == events.relays().end()) {
    return "failed: unknown_destination: `chepiao events` lists the destinations "
           "(没有此投递目标，可用 chepiao events 查看)";
  }
  try {
    (*found)->replay_from(parse_integer<std::uint64_t>(line).value_or(0));
  } catch (std::out_of_range const& e) {
    return fmt::format("failed: invalid_position: {}", e.what());
  }
  return list_event_destinations(events);
}

}  // namespace chepiao::app
