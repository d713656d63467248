#include "agency/service/audit.h"

#include <utility>

#include "agency/dispatch/codec.h"
#include "agency/dispatch/dispatcher.h"
#include "agency/tasks/replay.h"
#include "platform/base/bytes.h"
#include "platform/journal/recovery.h"
#include "platform/journal/snapshot_file.h"

namespace chepiao::api {
namespace {

// Applies the rows after `at`, and moves `at` to the last of them.
std::optional<std::string> flaw_after(journal::log& log,
                                      journal::position& at,
                                      agency::dispatcher& state) {
  try {
    if (at.seq > 0) {
      journal::require_row(log, at.seq, at.hash, "the verifier's state");
    }
    log.read_after(at.seq, [&](journal::row const& row) {
      if (row.kind == journal::row_kind::data) {
        bureau::apply_all(state, agency::decode(row.payload));
      }
      at = journal::position_of(row);
    });
    return state.flaw();
  } catch (journal::corrupt_journal const& e) {
    return e.what();
  } catch (corrupt_bytes const& e) {
    return e.what();
  }
}

}  // namespace

// The state is a snapshot of the dispatcher, which forgets finished tasks when the journal says so.
std::optional<std::string> resume_agency_audit(journal::log& log, std::vector<std::byte>& state) {
  auto at = journal::position{};
  auto dispatcher = agency::dispatcher{};
  if (!state.empty()) {
    auto const saved = parse_snapshot(state);
    at = saved.at;
    dispatcher = std::move(*bureau::state_in({}, saved.state));
  }
  auto flaw = flaw_after(log, at, dispatcher);
  if (!flaw) {
    state = to_bytes(snapshot{.at = at, .state = bureau::snapshot_of(dispatcher, at).state});
  }
  return flaw;
}

}  // namespace chepiao::api
