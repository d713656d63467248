#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/instant.h"

// Command log of a task: what a terminal typed at its host and the screens that came back. It is
// stored encrypted beside the task's parameters, so it expires and is erased with them.

namespace chepiao::bureau {

class papers;

constexpr auto kLogCommandBytesMax = std::size_t{4096};
constexpr auto kLogScreenBytesMax = std::size_t{8192};
// An attempt's log takes no more entries once it has reached this size.
constexpr auto kLogBytesPerAttempt = std::size_t{64} * 1024;
constexpr auto kLogAttemptsShown = std::size_t{8};

struct log_entry {
  std::optional<instant> at{};
  std::string command{};
  std::string screen{};
  friend bool operator==(log_entry const&, log_entry const&) = default;
};

struct attempt_log {
  agency::lease_id lease{};
  bool is_reported = false;   // sent by the terminal; otherwise recorded by this server's host
  bool is_truncated = false;  // later entries may be missing
  std::vector<log_entry> entries{};
};

// Both shorten long texts and mask the password of a sign-in command.
void append_host_command(papers&, agency::task_id, agency::lease_id, log_entry const&);
// Keeps the first log of a lease, and none without a lease.
void keep_reported_log(papers&, agency::task_id, agency::lease_id, std::vector<log_entry> const&);

// The logs of the last kLogAttemptsShown of these leases, in their order.
std::vector<attempt_log> read_command_log(papers const&,
                                          agency::task_id,
                                          std::vector<agency::lease_id> const&);

}  // namespace chepiao::bureau
