#pragma once

#include <array>
#include <cstdint>
#include <exception>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/enum_table.h"
#include "platform/base/refusal.h"

// The one way to report an exception that is caught and not thrown on: it is logged with its cause,
// counted, and turned into the error code for the client. Thread-safe.
namespace chepiao {

enum class failure_cause : std::uint8_t {
  storage_full,
  store_damaged,
  store_error,  // any other error of a database or a file
  out_of_memory,
  other,
};
inline constexpr auto kFailureCauses = kEnumCount<failure_cause>;

std::string_view name_of(failure_cause);  // stable: a label in metrics

// Base of the exceptions of stores. Its message holds no stored values.
class storage_failure : public std::runtime_error {
 public:
  storage_failure(failure_cause cause, std::string const& message, std::string file = {})
      : std::runtime_error{message}, cause_{cause}, file_{std::move(file)} {}

  failure_cause cause() const { return cause_; }
  std::string const& file() const { return file_; }  // empty if it is unknown

 private:
  failure_cause cause_;
  std::string file_;
};

bool means_disk_full(int error_number);
failure_cause cause_of(std::exception const&);

// storage_full, storage_failed or internal; overloaded only for a lack of memory.
refusal_id refusal_for(failure_cause);

// Logs "`activity` failed" with the cause, counts it, and returns refusal_for() its cause.
refusal_id report_failure(std::string_view activity, std::exception const&);

// Logs an error, but the same line at most once in ten seconds.
void log_repeating_error(std::string const& line);

struct failure_totals {
  std::array<std::uint64_t, kFailureCauses> by_cause{};
  std::vector<std::string> damaged_files;
};

// Of this process, since its start.
failure_totals reported_failures();

}  // namespace chepiao
