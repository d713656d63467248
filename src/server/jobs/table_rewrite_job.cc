#include "server/jobs/table_rewrite_job.h"

#include <array>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "platform/db/mount.h"
#include "platform/db/rewrite_tables.h"

namespace chepiao::app {
namespace {

constexpr auto kStoresWithPersonalData = std::to_array<std::string_view>(
    {"identity", "outbox", "watch_jobs", "back_office", "agency_directory", "agency_bookings",
     "agency_tasks", "agency_traces"});

}  // namespace

std::function<std::string()> table_rewrite_job(std::filesystem::path const& data_folder) {
  auto const mounted = postgres::find_mount(data_folder);
  if (!mounted) {
    return {};
  }
  return [where = mounted->where] {
    auto const report = postgres::rewrite_tables(where, kStoresWithPersonalData);
    auto summary = fmt::format("{} tables rewritten", report.rewritten);
    if (!report.left_out.empty()) {
      throw std::runtime_error{
          fmt::format("{}; too large or in use: {}", summary, fmt::join(report.left_out, ", "))};
    }
    return summary;
  };
}

}  // namespace chepiao::app
