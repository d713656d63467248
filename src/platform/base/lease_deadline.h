#pragma once

#include <chrono>
#include <cstdint>

// The time until which this process may act as a cluster's leader. After it the leader is paused,
// until it renews its lease. It is process-wide, because every reply and every outgoing call must
// check it: a frozen leader that wakes up could otherwise accept a token that its successor has
// revoked.

namespace chepiao {

// Monotonic time that also counts while the machine is suspended.
std::chrono::nanoseconds boot_time();

// Each is called by one thread at a time.
void set_lease_deadline(std::chrono::nanoseconds until);
void expire_lease_deadline();
void clear_lease_deadline();

// Changes with every renewal; zero without a lease.
std::chrono::nanoseconds lease_deadline();

// Only a leader that serves may pause. One that is starting or stopping has nothing to resume.
void allow_pauses(bool);
bool are_pauses_allowed();

// Whether the deadline has passed. Exits with code 70 instead, unless pauses are allowed. Without a
// deadline it costs a single load.
bool is_paused();

// Rises before each pause ends.
std::uint64_t pauses_ended();

}  // namespace chepiao
