#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include <boost/pfr/ops_fields.hpp>

#include "platform/journal/memory_log.h"
#include "platform/journal/snapshot_file.h"
#include "sales/verify/audit.h"

namespace chepiao::test {

// Continues from `state`, and replaces it if the report is clean.
inline audit_report resume_audit(journal::log& log,
                                 std::vector<std::byte>& state,
                                 audit_progress const& progress = {}) {
  return audit_after(log, state, progress, [&](auto const& at, deferred_bytes const& bytes) {
    state = to_bytes(snapshot{.at = at, .state = bytes.to_vector()});
  });
}

// Whether an audit that stops and resumes after every `step` rows ends with the report of one pass,
// and, if that is clean, with its state. The log's hash chain must be intact.
inline bool resumes_like_one_pass(journal::log& log, std::uint64_t step) {
  auto const copy = std::make_shared<journal::memory_disk>();
  auto state = std::vector<std::byte>{};
  auto resumed = audit_report{};
  auto const last = log.end().seq;
  log.read_after(0, [&](journal::row const& row) {
    copy->rows.push_back(row);
    if (row.seq % step == 0 || row.seq == last) {
      auto so_far = journal::memory_log{copy};
      resumed = resume_audit(so_far, state);
    }
  });
  auto one_pass_state = std::vector<std::byte>{};
  auto const one_pass = resume_audit(log, one_pass_state);
  return boost::pfr::eq_fields(resumed, one_pass) && (!one_pass.clean() || state == one_pass_state);
}

}  // namespace chepiao::test
