#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "platform/base/deferred_bytes.h"
#include "platform/base/ids.h"
#include "platform/journal/journal.h"
#include "sales/verify/findings.h"

// An independent check of a journal: it reads the rows and folds the records with rules of its own.
// It shares no code with the engine, so that a mistake there does not hide itself. Its
// memory depends on what is live, not on the journal's length: see retention.h.

namespace chepiao {

struct audit_report {
  std::uint64_t rows = 0;
  std::uint64_t epochs = 0;
  std::uint64_t records = 0;
  std::uint64_t events = 0;
  std::uint64_t departures = 0;
  std::uint64_t orders = 0;
  std::uint64_t orders_reserved = 0;  // at the end of the journal
  std::uint64_t orders_ticketed = 0;
  std::uint64_t tickets_live = 0;   // held or sold, not given back
  std::uint64_t keys = 0;           // not forgotten
  std::int64_t captured_minor = 0;  // all currencies together, and vouchers too
  std::int64_t returned_minor = 0;
  std::uint64_t last_seq = 0;  // read and accepted
  std::uint32_t catalog = 0;   // the last version activated; 0: none
  digest256 catalog_digest{};
  std::uint64_t findings_total = 0;
  std::vector<audit_finding> findings;  // the first kFindingsListedMax

  bool clean() const { return findings_total == 0; }
};

// Called after every row with its seq; may be empty.
using audit_progress = std::function<void(std::uint64_t seq)>;

// Reads the whole journal. A break of the chain is a finding like any other, and the last one.
// Throws only what the log throws for other reasons (I/O).
audit_report audit(journal::log&, audit_progress const& = {});

// Takes the state at the end of a clean audit, to store it as a snapshot. The state may be
// gigabytes, so it is serialized as it is read, and only during the call.
using audit_state_sink = std::function<void(journal::position const&, deferred_bytes const&)>;

// Continues from `state`, such a snapshot, or from the first row if it is empty, up to the log's
// end. The report covers the whole journal. Throws corrupt_bytes, before it reads any row, for a
// state that this release cannot read.
audit_report audit_after(journal::log&,
                         std::vector<std::byte> state,
                         audit_progress const& = {},
                         audit_state_sink const& = {});

}  // namespace chepiao
