#include "agency/tasks/replay.h"

#include "platform/base/bytes.h"

namespace chepiao::bureau {

std::unique_ptr<agency::dispatcher> state_in(agency::dispatch_rules const& rules,
                                             std::span<std::byte const> saved) {
  auto out = std::make_unique<agency::dispatcher>(rules);
  auto in = byte_reader{saved};
  out->load(in);
  if (!in.at_end()) {
    throw corrupt_bytes{"bytes are left over"};
  }
  return out;
}

saved_state snapshot_of(agency::dispatcher const& state, journal::position const& at) {
  auto out = byte_writer{};
  state.save(out);
  return {.at = at, .state = out.take()};
}

void apply_all(agency::dispatcher& state, std::span<agency::record const> records) {
  for (auto const& record : records) {
    for (auto const& event : record.events) {
      state.apply(event, record.at);
    }
  }
}

}  // namespace chepiao::bureau
