#include "server/storage/base_loader.h"

#include <algorithm>
#include <exception>
#include <functional>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/db/open_database.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "server/storage/archive_check.h"
#include "server/storage/archive_location.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

// Their names sort as their rows do.
bool has_snapshot_from(std::filesystem::path const& file) {
  auto const names = system_io{}.list(file.parent_path());
  return std::ranges::any_of(names, [&](std::string const& name) {
    return name.ends_with(".snap") && name >= file.filename().string();
  });
}

// Calls `use` for the newest base with which it does not throw corrupt_bytes.
void use_newest_base(
    journal::archived_log& log,
    std::function<void(journal::base_folder const&, journal::base const&)> const& use) {
  auto const bases = journal::base_folder{log.archive()};
  auto problems = std::vector<std::string>{};
  for (auto const& base : bases.bases_of(log, log.end().seq, &problems)) {
    try {
      use(bases, base);
      break;
    } catch (corrupt_bytes const& e) {
      problems.push_back(bases.describe(base, e));
    }
  }
  std::ranges::for_each(problems, log_repeating_error);
}

}  // namespace

void load_base_snapshot(journal::archived_log& log, std::filesystem::path const& folder) {
  use_newest_base(log, [&](journal::base_folder const& bases, journal::base const& base) {
    auto const* const file = base.file(kBaseSnapshotPrefix);
    if (file == nullptr) {
      return;
    }
    auto const path = folder / kBaseSnapshotPrefix / std::filesystem::path{file->name}.filename();
    if (!has_snapshot_from(path)) {
      create_directories(path.parent_path());
      posix::replace_file(path, [&](int fd, auto const& temporary) {
        bases.read(*file, [&](auto chunk) { posix::write_all(fd, chunk, temporary); });
      });
    }
  });
}

base_loader::base_loader(std::filesystem::path const& data_folder) {
  for (auto const& each : kJournalLocations) {
    auto const folder = data_folder / each.folder;
    if (!journal::base_folder{folder / journal::kArchiveFolder}.is_empty() &&
        store_exists(data_folder / each.store)) {
      auto const log = journal::open_journal(folder);
      load_base_snapshot(*log, folder);
      load_read_models(*log, folder);
    }
  }
  if (!files_.empty()) {
    thread_.start([this] { return load_next_chunk(); });
  }
}

void base_loader::load_read_models(journal::archived_log& log,
                                   std::filesystem::path const& folder) {
  use_newest_base(log, [&](journal::base_folder const& bases, journal::base const& base) {
    for (auto const& store : all_stores()) {
      auto const* const file =
          store.kind == store_kind::read_model ? base.file(store.name) : nullptr;
      if (file == nullptr || exists(folder / store.name)) {
        continue;
      }
      bases.require_chunks(base);
      auto source =
          sql::lazy_file::source{.bytes = file->bytes,
                                 .chunk_bytes = journal::kBaseChunkBytes,
                                 .read_chunk = [bases, chunks = file->chunks](std::size_t index) {
                                   return bases.read_chunk(chunks.at(index));
                                 }};
      files_.push_back(std::make_unique<sql::lazy_file>(folder / store.name, std::move(source)));
      spdlog::info("{} is loaded from the base at row {}", store.name, base.seq);
    }
  });
}

milliseconds base_loader::load_next_chunk() {
  if (complete_ == files_.size()) {
    return milliseconds::max();
  }
  try {
    complete_ += files_[complete_]->load_next() ? 0 : 1;
    if (complete_ == files_.size()) {
      spdlog::info("the read models are complete");
    }
    return milliseconds{0};
  } catch (std::exception const& e) {
    log_repeating_error(fmt::format(
        "a read model cannot be loaded from the base: {}. Put the file back from a backup, or "
        "delete the newest base and restart",
        e.what()));
    return milliseconds::max();
  }
}

}  // namespace chepiao::app
