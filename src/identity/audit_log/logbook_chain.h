#pragma once

#include <cstdint>
#include <string>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// One thing that somebody of the staff did, or tried to do.
struct logbook_entry {
  std::uint64_t number = 0;  // from 1, without holes
  instant at{};
  account_id who{};
  std::string peer;     // where from
  std::string what;     // "POST /api/v1/admin/departures/12-20261123/cancel"
  std::string asked;    // the body
  int status = 0;       // what was answered
  std::string outcome;  // and how it is now; with status 0: how it was before
  friend bool operator==(logbook_entry const&, logbook_entry const&) = default;
};

// The `what` of the entry that stands for those that have expired.
inline constexpr auto kExpiredEntriesMarker = "expired-entries";

// Where the book ends.
struct book_end {
  std::uint64_t number = 0;
  digest256 seal{};
};

// Over the entry and the seal of the one before it; without the key nobody makes another.
digest256 seal_of(digest256 const& key, digest256 const& before, logbook_entry const&);

}  // namespace chepiao
