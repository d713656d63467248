#include "platform/db/read_only_files.h"

#include <mutex>
#include <set>
#include <utility>

namespace chepiao::sql {
namespace {

struct read_only_registry {
  std::mutex mutex;
  std::multiset<std::filesystem::path> files;
};

read_only_registry& all_read_only_files() {
  static auto all = read_only_registry{};
  return all;
}

}  // namespace

read_only_files::read_only_files(std::vector<std::filesystem::path> files)
    : files_{std::move(files)} {
  for (auto& each : files_) {
    each = weakly_canonical(absolute(each));
  }
  auto& all = all_read_only_files();
  auto const lock = std::lock_guard{all.mutex};
  all.files.insert(files_.begin(), files_.end());
}

read_only_files::~read_only_files() {
  auto& all = all_read_only_files();
  auto const lock = std::lock_guard{all.mutex};
  for (auto const& each : files_) {
    all.files.erase(all.files.find(each));
  }
}

bool read_only_files::contains(std::filesystem::path const& file) {
  auto& all = all_read_only_files();
  auto const lock = std::lock_guard{all.mutex};
  return !all.files.empty() && !file.empty() &&
         all.files.contains(weakly_canonical(absolute(file)));
}

}  // namespace chepiao::sql
