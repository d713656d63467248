#include "server/health/data_disk.h"

#include <system_error>

#include "platform/base/failure.h"

namespace chepiao::health {

std::optional<std::filesystem::space_info> disk_space(std::filesystem::path const& data_folder) {
  auto failed = std::error_code{};
  auto const space = std::filesystem::space(data_folder, failed);
  return failed ? std::nullopt : std::optional{space};
}

std::vector<std::string> damaged_stores(std::filesystem::path const& data_folder) {
  auto ignored = std::error_code{};
  auto const prefix = (std::filesystem::canonical(data_folder, ignored) / "").string();
  auto out = std::vector<std::string>{};
  for (auto const& file : reported_failures().damaged_files) {
    if (file.starts_with(prefix)) out.push_back(file.substr(prefix.size()));
  }
  return out;
}

}  // namespace chepiao::health
