#include "platform/db/mount.h"

#include <map>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "platform/db/postgres_connection.h"

namespace chepiao::postgres {
namespace {

struct mount_entry {
  std::span<store_name const> stores;
  mount_options options;
};

struct mount_table {
  std::mutex mutex;
  std::map<std::filesystem::path, mount_entry> by_folder;
};

mount_table& mounts() {
  static auto table = mount_table{};
  return table;
}

bool is_anything_mounted() {
  auto const guard = std::lock_guard{mounts().mutex};
  return !mounts().by_folder.empty();
}

// The one spelling of a path, which need not exist.
std::filesystem::path resolved(std::filesystem::path const& path) {
  auto const full = std::filesystem::weakly_canonical(std::filesystem::absolute(path));
  return full.has_filename() ? full : full.parent_path();
}

}  // namespace

mount::mount(std::filesystem::path const& data_folder,
             std::span<store_name const> stores,
             mount_options options)
    : folder_{resolved(data_folder)} {
  auto const guard = std::lock_guard{mounts().mutex};
  if (!mounts().by_folder.emplace(folder_, mount_entry{stores, std::move(options)}).second) {
    throw std::logic_error{fmt::format("{} is mounted already", folder_.string())};
  }
}

mount::~mount() {
  auto const guard = std::lock_guard{mounts().mutex};
  mounts().by_folder.erase(folder_);
}

std::optional<mounted_store> find_store(std::filesystem::path const& file) {
  if (file.empty() || !is_anything_mounted()) {
    return std::nullopt;
  }
  auto const wanted = resolved(file);
  auto const guard = std::lock_guard{mounts().mutex};
  for (auto const& [folder, entry] : mounts().by_folder) {
    for (auto const& store : entry.stores) {
      if (folder / store.file == wanted) {
        return mounted_store{entry.options, std::string{store.name},
                             fmt::format("{}_{}", entry.options.where.prefix, store.name)};
      }
    }
  }
  return std::nullopt;
}

std::optional<mount_options> find_mount(std::filesystem::path const& data_folder) {
  if (data_folder.empty() || !is_anything_mounted()) {
    return std::nullopt;
  }
  auto const wanted = resolved(data_folder);
  auto const guard = std::lock_guard{mounts().mutex};
  auto const found = mounts().by_folder.find(wanted);
  return found != mounts().by_folder.end() ? std::optional{found->second.options} : std::nullopt;
}

sql::connection connect_writer(mounted_store const& store) {
  if (!store.options.epoch) {
    throw std::logic_error{fmt::format("{} is mounted for reading only", store.name)};
  }
  return connect(store.options.where, {.schema = store.schema,
                                       .fenced = fence{store.name, *store.options.epoch},
                                       .doubt = store.options.doubt});
}

// It connects at its first statement, so that a takeover does not wait for the pools of readers.
sql::connection connect_reader(mounted_store const& store) {
  return sql::connection{std::make_unique<postgres_connection>(
      store.options.where,
      connect_options{.schema = store.schema, .is_read_only = true, .doubt = store.options.doubt})};
}

}  // namespace chepiao::postgres
