#include "server/jobs/table_rewrite_job.h"

#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/db/mount.h"
#include "platform/db/rewrite_tables.h"
#include "server/storage/store_list.h"

namespace chepiao::app {

std::function<std::string()> table_rewrite_job(std::filesystem::path const& data_folder,
                                               std::stop_token stop) {
  auto const mounted = postgres::find_mount(data_folder);
  if (!mounted) {
    return {};
  }
  return [where = mounted->where, stop = std::move(stop)] {
    auto stores = std::vector<std::string_view>{};
    for (auto const& store : all_stores()) {
      if (store.has_personal_data) {
        stores.push_back(store.postgres_name);
      }
    }
    auto const report = postgres::rewrite_tables(where, stores, {.stop = stop});
    auto summary = fmt::format("{} tables rewritten", report.rewritten);
    if (!report.left_out.empty()) {
      throw std::runtime_error{
          fmt::format("{}; too large or in use: {}", summary, fmt::join(report.left_out, ", "))};
    }
    return summary;
  };
}

}  // namespace chepiao::app
