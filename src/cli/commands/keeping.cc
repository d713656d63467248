#include <array>
#include <filesystem>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/db/sqlite.h"
#include "platform/journal/backup.h"
#include "retail/waiting_room/hall_records.h"
#include "retail/watch/watch_records.h"
#include "server/wiring/catalogue.h"
#include "server/wiring/commands.h"
#include "server/wiring/control.h"
#include "server/wiring/data_folder.h"
#include "server/wiring/exit_code.h"

namespace chepiao::app {
namespace {

void must_be_empty(std::filesystem::path const& folder) {
  if (std::filesystem::exists(folder) && !std::filesystem::is_empty(folder)) {
    throw std::runtime_error{folder.string() + " is not empty"};
  }
}

void copy_durably(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto files = system_io{};
  auto const bytes = files.read(from, std::uint64_t{1} << 40);
  if (!bytes) {
    throw std::runtime_error{from.string() + " is missing"};
  }
  files.write_atomic(to, *bytes);
}

// Files of the agencies, beside their journal.
constexpr auto kAgencyFiles =
    std::to_array<std::string_view>({"agency.db", "host.db", "agency/bureau.db"});
constexpr auto kAgencyTraces = "agency/traces.db";  // older folders have none

void copy_database(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto source = sqlite::connection{from};
  sqlite::backup(source, to);
}

void backup_agencies(std::filesystem::path const& from, std::filesystem::path const& to) {
  if (!std::filesystem::exists(from / "agency" / "journal.db")) {
    return;
  }
  journal::backup(from / "agency", to / "agency");
  for (auto const file : kAgencyFiles) {
    copy_database(from / file, to / file);
  }
  if (std::filesystem::exists(from / kAgencyTraces)) {
    copy_database(from / kAgencyTraces, to / kAgencyTraces);
  }
}

void restore_agencies(std::filesystem::path const& from, std::filesystem::path const& to) {
  if (!std::filesystem::exists(from / "agency" / "journal.db")) {  // not every backup has them
    return;
  }
  journal::restore(from / "agency", to / "agency");
  for (auto const file : kAgencyFiles) {
    copy_durably(from / file, to / file);
  }
  if (std::filesystem::exists(from / kAgencyTraces)) {
    copy_durably(from / kAgencyTraces, to / kAgencyTraces);
  }
}

// The server is stopped: this process holds the folder.
void backup_stopped(backup_arguments const& arguments) {
  auto const folder = data_folder{arguments.data};
  if (!std::filesystem::exists(folder.journal())) {
    throw std::runtime_error{arguments.data.string() + " holds no journal"};
  }
  journal::backup(folder.path(), arguments.target);
  auto files = system_io{};
  auto time = system_clock{};
  auto chance = system_rng{};
  identity{folder.path(), files, time, chance, identity_options{}}.backup_to(arguments.target);
  copy_logbook(folder.path(), arguments.target);  // also one with which no server would start
  if (std::filesystem::exists(folder.path() / "hall.db")) {
    hall_database{folder.path()}.backup_to(arguments.target);
  }
  if (std::filesystem::exists(folder.path() / "watch.db")) {
    watch_records{folder.path()}.backup_to(arguments.target);
  }
  backup_agencies(folder.path(), arguments.target);
  copy_catalogue(folder.path(), arguments.target);
}

// A copy that is damaged leaves nothing behind.
journal::position restore_journal(restore_arguments const& arguments,
                                  std::filesystem::path const& unfinished) {
  try {
    return journal::restore(arguments.source, arguments.data);
  } catch (...) {
    if (!std::filesystem::exists(arguments.data / "journal.db")) {
      std::filesystem::remove(unfinished);
    }
    throw;
  }
}

}  // namespace

int backup(backup_arguments const& arguments) {
  must_be_empty(arguments.target);
  auto const target = std::filesystem::absolute(arguments.target);
  if (auto const answer = ask_server(arguments.data, "backup " + target.string())) {
    if (*answer != "ok") {
      throw std::runtime_error{*answer};
    }
  } else {
    backup_stopped({.data = arguments.data, .target = target});
  }
  fmt::print("backed up to {}, checked\n", target.string());
  return kDone;
}

int restore(restore_arguments const& arguments) {
  must_be_empty(arguments.data);
  std::filesystem::create_directories(arguments.data);
  // With half of it a server would sell, and make new keys for what it cannot read.
  auto const unfinished = arguments.data / kUnfinishedRestore;
  system_io{}.write_atomic(unfinished, {});
  auto const end = restore_journal(arguments, unfinished);
  copy_durably(arguments.source / "identity.db", arguments.data / "identity.db");
  copy_durably(arguments.source / "identity.key", arguments.data / "identity.key");
  for (auto const* const part :
       {"identity.keyring", "logbook.db", "logbook.end", "hall.db", "watch.db"}) {
    if (std::filesystem::exists(arguments.source / part)) {  // not every backup has them
      copy_durably(arguments.source / part, arguments.data / part);
    }
  }
  restore_agencies(arguments.source, arguments.data);
  copy_catalogue(arguments.source, arguments.data);
  std::filesystem::remove(unfinished);
  fmt::print("restored to {}: journal up to row {}\n", arguments.data.string(), end.seq);
  return kDone;
}

}  // namespace chepiao::app
