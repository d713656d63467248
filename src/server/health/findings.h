#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/guarded_clock.h"
#include "platform/base/service_day.h"
#include "platform/runtime/job.h"
#include "platform/runtime/service_failures.h"
#include "server/health/check.h"

// The limits and the wording of the health checks, as functions of what was measured.

namespace chepiao::health {

struct check_time {
  instant now;
  seconds utc_offset{};  // the operator's
  instant started_at;    // of the server
};

finding journal_finding(bool is_full, std::uint64_t failed_snapshots);
finding disk_finding(std::optional<std::filesystem::space_info> const&);
finding damage_finding(std::vector<std::string> const& files,
                       std::span<job_view const>,
                       check_time const&);
finding lost_files_finding(std::vector<std::string> const& files);
finding read_model_finding(std::uint64_t lag_rows, std::uint64_t failures, bool is_stopped);

finding backup_finding(std::span<job_view const>, check_time const&);
// For a shop that has taken real money.
finding second_copy_finding(bool has_one);
finding restore_finding(instant restored_to, check_time const&);
// `copied_until` is nothing until all data was copied once since `on_since`.
struct offsite_facts {
  instant on_since;
  std::optional<instant> copied_until;
  std::string error;
  std::string damage;
  bool is_on_standby = false;
  std::size_t abandoned_sales = 0;  // by a take-over
};
finding offsite_finding(offsite_facts const&, check_time const&);
finding clock_finding(clock_status);
// Nothing once the tickets are long past.
std::optional<finding> wrong_clock_sales_finding(bool has_tickets, milliseconds since_correction);
finding jobs_finding(std::span<job_view const>);  // all but the backup

// Whether a failure is the service's, and not that of one request or of a visitor.
using failure_filter = bool (*)(service_failure const&);
finding service_finding(service_failures const&,
                        std::string_view service,
                        failure_filter = nullptr);
// Of payments and refunds that are being retried.
finding stuck_payments_finding(std::size_t count, std::string cause);
inline constexpr auto kCallsCountedMax = std::size_t{100};
finding passenger_calls_finding(std::size_t count, service_day today);

struct named_certificate {
  std::string name;
  std::string pem;  // only its first certificate counts
};
std::optional<finding> certificates_finding(std::span<named_certificate const>, check_time const&);

finding timetable_finding(service_day last_day, service_day today);

}  // namespace chepiao::health
