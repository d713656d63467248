#pragma once

#include <chrono>

// How long the audit remembers what is over, in journal time. Within these periods a finding names
// the exact fault; later, an event about the same thing refers to something unknown.

namespace chepiao {

// Settled orders, forgotten payments, and the admissions of a closed waiting room.
constexpr auto kAuditRetention = std::chrono::days{1};
// A catalog version can reopen a closed departure by moving it to a later hour.
constexpr auto kClosedDepartureRetention = std::chrono::days{30};
// Each sweep visits the whole state.
constexpr auto kAuditSweepInterval = std::chrono::days{1};

}  // namespace chepiao
