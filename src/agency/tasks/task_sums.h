#pragma once

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/tasks/publication.h"
#include "platform/base/ids.h"
#include "platform/db/sql.h"

// The stored form of the statistics: one sum for each quarter of an hour, user, terminal, office,
// type, source and outcome. With many terminals these are nearly as many as the tasks, too many to
// group in SQL. So only the newest are rows (recent_sums); the others are packed into one blob for
// each quarter (packed_sums), which is read many times faster.

namespace chepiao::bureau {

// Every time zone's midnight is on a quarter of an hour.
using quarter_hours = std::chrono::duration<std::int64_t, std::ratio<900>>;

struct sum_key {
  std::int64_t quarter = 0;  // since 1970
  account_id user{};
  agency::terminal_id terminal{};
  std::uint64_t office = 0;  // office_key(); 0: none
  agency::task_type type{};
  task_source source{};
  agency::task_state outcome{};
  friend auto operator<=>(sum_key const&, sum_key const&) = default;
};

struct sum_values {
  std::uint64_t tasks = 0;
  std::uint64_t attempts = 0;
  std::uint64_t tickets = 0;
  std::uint64_t fee = 0;  // fine units
  std::uint64_t fare = 0;
  std::uint64_t begun = 0;
  std::uint64_t waited = 0;  // milliseconds
  std::uint64_t worked = 0;
};

struct task_sum {
  sum_key key;
  sum_values values;
};

// An office's number as an integer that sorts like its text.
std::uint64_t office_key(agency::office_no);
agency::office_no office_of_key(std::uint64_t);

// Reads a row of `SELECT * FROM recent_sums`.
task_sum recent_sum_in(sql::statement const&);

// Appends the sum without its quarter.
void pack_sum(std::vector<std::byte>&, task_sum const&);
// Replaces `out` with the sums of a blob. Throws corrupt_bytes.
void unpack_sums(std::span<std::byte const>, std::int64_t quarter, std::vector<task_sum>& out);

}  // namespace chepiao::bureau
