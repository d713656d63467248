#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <vector>

#include "platform/base/deferred_bytes.h"
#include "platform/base/ids.h"
#include "platform/journal/journal.h"

namespace chepiao {

// A snapshot as bytes; the format is in docs/reference/journal-format.md.
struct snapshot {
  std::uint32_t book = 1;
  journal::position at;  // the row after which this was the state
  digest256 state_root{};
  std::span<std::byte const> state;
};

std::vector<std::byte> to_bytes(snapshot const&);
// The same into a local file, for a state that is not in memory as a whole. Returns the state's
// size; throws std::system_error.
std::uint64_t stream_snapshot(std::filesystem::path const&,
                              journal::position const&,
                              deferred_bytes const&);

// Reads the current format and the legacy one of the agency journal. The state points into the
// bytes. Throws corrupt_bytes when they are not whole.
snapshot parse_snapshot(std::span<std::byte const>);

}  // namespace chepiao
