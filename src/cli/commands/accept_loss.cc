#include "cli/commands/accept_loss.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "server/storage/store_check.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

// The files that are unusable without a store.
std::vector<std::string_view> dependents_of(std::string_view name) {
  if (name == "identity.key") {
    return {"identity.db", "logbook.db",       "logbook.end",      "outbox.db",       "agency.db",
            "host.db",     "agency/bureau.db", "agency/traces.db", "identity.keyring"};
  }
  if (name == "journal.db") {
    return {"store.db", "reporting.db", "snapshots", "journal.mark"};
  }
  if (name == "agency/journal.db") {
    return {"agency/bureau.db", "agency/snapshots", "agency/journal.mark"};
  }
  if (name == "logbook.db") {
    return {"logbook.end"};
  }
  return {};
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
    auto files = dependents_of(name);
    files.emplace_back(name);
    for (auto const file : files) {
      set_aside(folder, file, target);
      if (manifest.stores.erase(std::string{file}) > 0) {
        fmt::print("gave up {}: {}\n", file, std::ranges::find(kStores, file, &store::name)->loss);
      }
    }
  }
  save_manifest(folder, manifest);
  require_stores(folder);
  fmt::print("the folder can be used again\n");
  return kDone;
}

}  // namespace chepiao::app
