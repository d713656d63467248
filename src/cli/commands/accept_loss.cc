#include "cli/commands/accept_loss.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "server/storage/store_check.h"
#include "server/storage/store_list.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

// The files of the stores that are unusable without a store, and then its own.
std::vector<std::string_view> files_lost_with(store_definition const& lost) {
  auto out = std::vector<std::string_view>{};
  for (auto const& store : all_stores()) {
    if (std::ranges::count(store.depends_on, lost.name) > 0) {
      out.push_back(store.name);
      out.insert(out.end(), store.side_files.begin(), store.side_files.end());
    }
  }
  out.insert(out.end(), lost.side_files.begin(), lost.side_files.end());
  out.push_back(lost.name);
  return out;
}

std::filesystem::path unused_set_aside_folder(std::filesystem::path const& folder) {
  for (auto number = 1;; ++number) {
    if (auto out = folder / "set-aside" / std::to_string(number); !exists(out)) {
      return out;
    }
  }
}

void set_aside(std::filesystem::path const& folder,
               std::string_view name,
               std::filesystem::path const& target) {
  for (auto const* suffix : {"-wal", "-shm", "-journal", ""}) {
    auto const file = std::string{name} + suffix;
    if (exists(folder / file)) {
      create_directories((target / file).parent_path());
      std::filesystem::rename(folder / file, target / file);
      fmt::print("moved {} to {}\n", file, (target / file).string());
    }
  }
}

}  // namespace

int accept_loss(accept_loss_arguments const& arguments) {
  auto const lock = data_folder{arguments.data};
  auto const& folder = lock.path();
  auto [manifest, problems] = inspect_stores(folder, inspection::every_page);
  for (auto const& name : arguments.files) {
    if (std::ranges::find(problems, name, &store_problem::file) == problems.end()) {
      fmt::print(stderr,
                 "chepiao: store_not_lost: `chepiao verify` does not report {} as lost; nothing "
                 "was changed (该文件未被报告为丢失，未作任何更改)\n",
                 name);
      return kBadUsage;
    }
  }
  auto const target = unused_set_aside_folder(folder);
  if (problems.at(0).file == kManifestFile) {
    set_aside(folder, kManifestFile, target);
  }
  // An inferred manifest is saved first, because the files that prove it may be moved next.
  save_manifest(folder, manifest);
  for (auto const& name : arguments.files) {
    if (name == kManifestFile) {
      continue;
    }
    for (auto const file : files_lost_with(store_named(name))) {
      set_aside(folder, file, target);
      if (manifest.stores.erase(std::string{file}) > 0) {
        fmt::print("gave up {}: {}\n", file, store_named(file).loss);
      }
    }
  }
  save_manifest(folder, manifest);
  require_stores(folder);
  fmt::print("the folder can be used again\n");
  return kDone;
}

}  // namespace chepiao::app
