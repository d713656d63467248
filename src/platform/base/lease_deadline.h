#pragma once

#include <chrono>

// The time until which this process may act as a cluster's leader. It is process-wide, because
// every reply and every outgoing call must check it: a frozen leader that wakes up could otherwise
// accept a token that its successor has revoked.

namespace chepiao {

// Monotonic time that also counts while the machine is suspended.
std::chrono::nanoseconds boot_time();

void set_lease_deadline(std::chrono::nanoseconds until);
void clear_lease_deadline();

// Exits with code 70 if the deadline has passed. Without one it costs a single load.
void require_lease();

}  // namespace chepiao
