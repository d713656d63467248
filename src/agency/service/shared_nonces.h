#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "agency/signing/fault.h"
#include "platform/base/clock.h"

namespace chepiao::api::cloud {

// The table of the nonces that a cluster's leaders have accepted. A call is handled only after its
// nonce is committed there, so a new leader refuses every replay without loading anything or
// waiting. Calls that arrive together share a commit. Thread: "agency-nonces".
//
// Without PostgreSQL it stores nothing, and the verifier's own log does this job.
class shared_nonces {
 public:
  using callback = std::move_only_function<void(std::optional<signing::fault>)>;

  // If the table is new, it lacks the nonces from before `start`. Throws sql::error.
  shared_nonces(std::filesystem::path const& agency_folder, clock const&, instant start);
  ~shared_nonces();  // stop()

  // For verifier_terms. Nothing without PostgreSQL.
  std::optional<instant> remembers_from() const;

  // Stores a nonce_book::digest_of() that the verifier has accepted. `done` must not block. It gets
  // nothing if the call may be handled, `replayed`, or `too_many_calls` if the nonce was not
  // stored. Any thread.
  void store(std::uint64_t digest, callback done);
  // Refuses what is queued, and all later calls.
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;  // null without PostgreSQL
};

}  // namespace chepiao::api::cloud
