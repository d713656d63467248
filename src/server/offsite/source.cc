#include "server/offsite/source.h"

#include <algorithm>
#include <cerrno>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <sys/stat.h>

#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/db/open_database.h"
#include "platform/text/byte_view.h"
#include "server/storage/store_list.h"
#include "server/storage/store_registry.h"

namespace chepiao::app::offsite {
namespace {

// Drafts may be deleted while they are listed.
void add_file_versions(file_versions& to,
                       std::filesystem::path const& root,
                       std::filesystem::path const& name) {
  constexpr auto kNanoseconds = std::int64_t{1'000'000'000};
  struct stat about{};
  if (::stat((root / name).c_str(), &about) != 0) {
    if (errno != ENOENT) posix::fail(root / name, "stat");
  } else if (S_ISDIR(about.st_mode)) {
    auto error = std::error_code{};
    for (auto const& each : std::filesystem::directory_iterator{root / name, error}) {
      add_file_versions(to, root, name / each.path().filename());
    }
    if (error && error != std::errc::no_such_file_or_directory) {
      throw std::system_error{error, (root / name).string()};
    }
  } else if (name.extension() != ".tmp") {
    to[name.string()] = {
        .inode = about.st_ino,
        .bytes = static_cast<std::uint64_t>(about.st_size),
        .modified_ns = about.st_mtim.tv_sec * kNanoseconds + about.st_mtim.tv_nsec};
  }
}

}  // namespace

source::source(std::filesystem::path data_folder) : folder{std::move(data_folder)} {
  for (auto const& each : all_stores()) {
    // Traces change all the time and nothing refers to them, so only bases have them.
    if (each.kind == store_kind::database) captured_.emplace_back(folder, each);
  }
}

void source::start_capture() {
  for (auto& each : captured_) {
    each.capture.start();
  }
}

void source::stop_capture() {
  for (auto& each : captured_) {
    each.capture.stop();
  }
}

void source::take(source_cut& into, bool is_before_journal) {
  for (auto& [store, capture] : captured_) {
    if ((store.backup == backup_phase::before_journal) != is_before_journal) continue;
    auto changes = capture.take();
    if (!changes) {
      throw std::runtime_error{std::string{store.name} + " changed more than could be kept"};
    }
    if (!changes->pages.empty()) into.databases[std::string{store.name}].add(*std::move(changes));
  }
}

// The order is a backup's. The agencies' journal and bureau.db refer to each other, so that journal
// must stand still for the moment that taking the pages needs.
source_cut source::cut() {
  constexpr auto kTries = 100;
  auto out = source_cut{};
  take(out, true);
  out.journal_ends["journal.db"] = journals.at("journal.db")->end().seq;
  auto const tasks = journals.find("agency/journal.db");
  if (tasks == journals.end()) {
    take(out, false);
    return out;
  }
  auto& end = out.journal_ends[tasks->first] = tasks->second->end().seq;
  out.is_consistent = false;
  for (auto i = 0; i < kTries && !out.is_consistent; ++i) {
    take(out, false);
    auto const before = std::exchange(end, tasks->second->end().seq);
    out.is_consistent = before == end;
  }
  return out;
}

file_versions source::plain_files(file_versions const& before) const {
  constexpr auto kVersionBytesMax = 100;
  if (has_lost_files()) return before;
  auto out = file_versions{};
  auto const lock = lock_catalog_files();
  for (auto const* const name : {kManifestFile, "identity.keyring"}) {
    add_file_versions(out, folder, name);
  }
  for (auto const& each : all_stores()) {
    if (!is_stamped(each) && each.kind != store_kind::journal)
      add_file_versions(out, folder, each.name);
  }
  auto const current = system_io{}.read(folder / "catalogue/current", kVersionBytesMax);
  auto const in_force = current ? fmt::format("catalogue/{}/", chars_of(*current)) : "catalogue/";
  for (auto const& each : before) {
    auto const is_needed = [&](store_definition const& store) {
      return store.name == each.first && is_required(store);
    };
    if (each.first.starts_with(in_force) || each.first == kManifestFile ||
        each.first == "identity.keyring" || std::ranges::any_of(all_stores(), is_needed)) {
      out.insert(each);
    }
  }
  return out;
}

// A file beside its folders marks the archive's place, which a restore does not keep.
file_versions source::archive_files(std::string const& journal) const {
  auto const archive = std::filesystem::path{journal}.replace_filename(journal::kArchiveFolder);
  auto out = file_versions{};
  add_file_versions(out, folder, archive);
  std::erase_if(out, [&](auto const& each) {
    return std::filesystem::path{each.first}.parent_path() == archive;
  });
  return out;
}

void source::snapshot(std::string const& database, std::filesystem::path const& target) {
  auto reader = open_reader(folder / database);
  sql::backup(reader, target);
  for (auto& [store, capture] : captured_) {
    if (store.name == database) capture.await_commit();
  }
}

std::vector<std::string> source::databases() const {
  auto out = std::vector<std::string>{};
  for (auto const& each : all_stores()) {
    if (is_database(each) && exists(folder / each.name)) out.emplace_back(each.name);
  }
  return out;
}

}  // namespace chepiao::app::offsite
