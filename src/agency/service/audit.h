#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "platform/journal/journal.h"

namespace chepiao::api {

// What is wrong with the agencies' journal: a row that does not fit the one before it, an event
// that cannot have happened, or money that does not add up. Nothing when all is well.
//
// Continues from `state`, which an earlier call left, or from the first row if it is empty, up to
// the log's end. If there is no flaw, `state` is replaced by the state at the last row. A log that
// lacks the state's row, or has another, is a flaw. Throws corrupt_bytes, before it reads any row,
// for a state that this release cannot read.
std::optional<std::string> resume_agency_audit(journal::log&, std::vector<std::byte>& state);

}  // namespace chepiao::api
