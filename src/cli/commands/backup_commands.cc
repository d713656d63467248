#include "cli/commands/backup_commands.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "cli/commands/load_database.h"
#include "cli/commands/point_in_time.h"
#include "cli/commands/temporary_folder.h"
#include "cli/commands/terminal_question.h"
#include "platform/base/clock.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/base/large_file.h"
#include "platform/journal/backup.h"
#include "platform/journal/open_journal.h"
#include "platform/runtime/job_record.h"
#include "server/control/control.h"
#include "server/control/restore_report.h"
#include "server/offsite/writer_claim.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/account_money.h"
#include "server/storage/archive_check.h"
#include "server/storage/data_folder.h"
#include "server/storage/database_copy.h"
#include "server/storage/folder_role.h"
#include "server/storage/full_journal.h"
#include "server/storage/read_only_folder.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_check.h"
#include "server/storage/store_copy.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

void must_be_empty(std::filesystem::path const& folder) {
  if (std::filesystem::exists(folder) && !std::filesystem::is_empty(folder)) {
    throw std::runtime_error{folder.string() + " is not empty"};
  }
}

// The server is stopped: this process holds the folder.
void backup_stopped(backup_arguments const& arguments) {
  require_embedded_data(arguments.data);
  auto const folder = data_folder{arguments.data};
  require_stores(folder.path());
  if (!std::filesystem::exists(folder.journal())) {
    throw std::runtime_error{arguments.data.string() + " contains no journal"};
  }
  try {
    create_private_folder(arguments.target);
    journal::backup(folder.path(), arguments.target);
    copy_closed_stores(folder.path(), arguments.target);
    require_sound_copy(arguments.target, folder.path());
  } catch (...) {  // the target was empty, and what is left must not pass for a backup
    auto ignored = std::error_code{};
    for (auto const& each : std::filesystem::directory_iterator{arguments.target, ignored}) {
      std::filesystem::remove_all(each, ignored);
    }
    throw;
  }
  require_segments(arguments.target, kIncompleteBackup);
}

int finish_backup(backup_arguments const& arguments, std::filesystem::path const& target) {
  if (arguments.has_full_journal) {
    unpack_archived_rows(target);
  }
  fmt::print("backed up to {}, checked\n", target.string());
  return kDone;
}

constexpr auto kIncompleteRestore =
    "It is missing or damaged in the backup. Everything else is restored";

// With half of the data a server would sell, and with none it would begin anew. So the mark comes
// before any slow work. A failure of `fill` that has written nothing leaves nothing.
auto with_unfinished_mark(std::filesystem::path const& folder, auto const& fill) {
  require_empty_restore_target(folder);
  auto const is_new = !exists(folder);
  create_private_folder(folder);
  auto const mark = folder / kUnfinishedRestore;
  if (!posix::descriptor{mark, O_WRONLY | O_CREAT, S_IRUSR}.is_open()) posix::fail(mark, "open");
  posix::sync_folder(mark);
  try {
    return fill();
  } catch (...) {
    auto const is_data = [](auto const& each) {
      return each.path().filename() != kUnfinishedRestore && each.path().filename() != "lost+found";
    };
    if (std::ranges::none_of(std::filesystem::directory_iterator{folder}, is_data)) {
      remove(mark);
      if (is_new) remove(folder);
    }
    throw;
  }
}

// Leaves the folder marked as unfinished.
journal::position restore_folder(restore_arguments const& arguments, std::string const& until) {
  return with_unfinished_mark(arguments.data, [&] {
    auto const source = read_only_folder{arguments.source};
    require_sound_copy(arguments.source, arguments.source);
    auto const last = until.empty() ? 0 : find_restore_point(arguments.source, until);
    auto const end = last == 0 ? journal::backup(arguments.source, arguments.data)
                               : journal::copy_journal(*journal::open_journal(arguments.source),
                                                       arguments.data, last);
    copy_closed_stores(arguments.source, arguments.data);
    copy_screenshots(arguments.source, arguments.data);
    if (last != 0) {
      rewind_to_journal(arguments.data);
      reverse_task_fares(arguments.data, *journal::open_journal(arguments.source), last);
    }
    return end;
  });
}

void hand_over(std::filesystem::path const& folder,
               restored_offsite_copy const& copy,
               bool is_asked) {
  if (!is_asked && copy.has_writer_stopped) {
    fmt::print("The old server has stopped. A server on this folder takes its place.\n");
    return;
  }
  auto const question = fmt::format(
      "The old server last wrote to the copy at {}. Is it permanently off?\n"
      "(旧服务器是否已永久停止？)",
      to_rfc3339_utc(copy.last_written_at));
  if (is_asked || ask_on_terminal(question).value_or(false)) {
    offsite::take_over(folder);
    fmt::print("A server on this folder takes the off-site copy over, and sells.\n");
  } else {
    fmt::print(
        "The old server may still run. A server on this folder is read-only until that one is "
        "stopped,\nor you take over under Go live or with `chepiao take-over`.\n");
  }
}

int restore_from_copy(restore_arguments const& arguments, restore_options const& options) {
  if (database_of(options.database)) {
    throw storage_error{"offsite_arguments",
                        "restore an off-site copy with --data, and then migrate that folder",
                        "请先用 --data 恢复异地副本，再迁移该目录"};
  }
  auto const restored = with_unfinished_mark(arguments.data, [&] {
    return restore_offsite_copy(arguments.source, options.offsite, arguments.data, options.until);
  });
  auto const report = finish_restore(arguments.data, restored.until, options);
  fmt::print("restored to {}: everything up to {}\n{}", arguments.data.string(),
             to_rfc3339_utc(restored.until), report);
  if (!options.is_rehearsal) hand_over(arguments.data, restored, options.offsite.takes_over);
  if (!restored.shortfall.empty()) {
    append_to_restore_report(arguments.data,
                             fmt::format("\nINCOMPLETE: {}.\n", restored.shortfall));
  }
  require_segments(arguments.data, kIncompleteRestore);
  if (!restored.shortfall.empty()) {
    throw storage_error{"offsite_incomplete",
                        restored.shortfall + ". Everything before is restored",
                        "异地副本中有对象丢失或损坏，已恢复到此前的时刻"};
  }
  return kDone;
}

// Damage that stops the copy of a database, in the form of verify's own report.
int report_damage(verify_arguments const& arguments,
                  std::uint64_t seq,
                  std::string_view code,
                  std::string_view what) {
  if (arguments.print == import_arguments::output::json) {
    auto findings = boost::json::array{};
    findings.push_back({{"seq", seq}, {"record", 0}, {"code", code}, {"detail", what}});
    fmt::print("{}\n", boost::json::serialize(boost::json::object{
                           {"clean", false}, {"findings_total", 1}, {"findings", findings}}));
  } else {
    fmt::print("{}\n1 findings\n", what);
  }
  return kNotClean;
}

}  // namespace

int backup(backup_arguments const& arguments) {
  must_be_empty(arguments.target);
  auto const target = std::filesystem::absolute(arguments.target);
  if (auto answer = ask_server(arguments.data, "backup " + target.string())) {
    if (*answer != "ok") {
      std::ranges::replace(*answer, '\t', '\n');
      throw std::runtime_error{*answer};
    }
  } else {
    backup_stopped({.data = arguments.data, .target = target});
  }
  return finish_backup(arguments, target);
}

int backup(backup_arguments const& arguments, database_arguments const& given) {
  auto const where = database_of(given);
  if (!where) {
    return backup(arguments);
  }
  must_be_empty(arguments.target);
  auto const target =
      std::filesystem::weakly_canonical(std::filesystem::absolute(arguments.target));
  back_up_database({*where, given.key_file, given.archive}, target);
  return finish_backup(arguments, target);
}

int verify(verify_arguments arguments, database_arguments const& given) {
  auto const where = database_of(given);
  if (!where) {
    return verify(arguments);
  }
  auto const copy = temporary_folder{};
  try {
    copy_database_to_folder({*where, given.key_file, given.archive}, copy.path(),
                            {.is_for_verifying = true});
  } catch (journal::corrupt_journal const& e) {
    return report_damage(arguments, e.seq(), "chain_broken", e.what());
  } catch (storage_error const& e) {
    if (!e.code().starts_with("store_")) {
      throw;
    }
    return report_damage(arguments, 0, e.code(), e.what());
  }
  arguments.data = copy.path();
  return verify(arguments);
}

void require_empty_restore_target(std::filesystem::path const& folder) {
  if (!is_directory(folder)) {
    return must_be_empty(folder);
  }
  for (auto const& each : std::filesystem::directory_iterator{folder}) {
    if (each.path().filename() != "lost+found") {
      throw std::runtime_error{
          folder.string() + " is not empty; stop its server and rename it, or name a new folder"};
    }
  }
}

std::string finish_restore(std::filesystem::path const& data_folder,
                           instant restored_to,
                           restore_options const& options) {
  constexpr auto kProviderTimeout = seconds{15};
  // A backup of a rehearsal holds sales that never happened.
  auto const earlier = read_restore_record(data_folder).value_or(restore_record{});
  auto const record = restore_record{
      .restored_to = restored_to,
      .restored_at = std::max({system_clock{}.now(), restored_to, earlier.restored_at}),
      .is_rehearsal = options.is_rehearsal || earlier.is_rehearsal};
  auto const summary =
      describe_restore(record) + reverse_unmatched_postings(data_folder, restored_to);
  write_restore_record(data_folder, record);
  append_to_restore_report(data_folder, summary);
  // So that this server announces its own alerts, and does not miss the file.
  std::filesystem::remove(data_folder / "alerts");
  if (auto manifest = read_manifest(data_folder)) {
    manifest->stores.erase("alerts");
    save_manifest(data_folder, *manifest);
  }
  // The last backup may have been lost with the old server, so this one makes its own.
  if (auto jobs = read_job_histories(local_files(), data_folder / "jobs"); !jobs.empty()) {
    jobs["backup"] = {.is_paused = jobs["backup"].is_paused, .said = {}};
    local_files().write_atomic(data_folder / "jobs", to_bytes(jobs));
  }
  std::filesystem::remove(data_folder / kUnfinishedRestore);
  auto payments = std::string{};
  try {
    payments = ask_providers(data_folder, options.providers, kProviderTimeout);
  } catch (std::exception const& e) {  // the data is whole, and selling must be able to resume
    payments = fmt::format(
        "\nPayments and refunds at the providers were NOT CHECKED: {}\n"
        "Correct that, and run `chepiao check-restore`.\n",
        e.what());
  }
  append_to_restore_report(data_folder, payments);
  return fmt::format("{}{}\nThe data folder keeps this report in {}.\n", summary, payments,
                     kRestoreReportFile);
}

int restore(restore_arguments const& arguments, restore_options const& given) {
  constexpr auto kQuestion =
      "Is this only a rehearsal? If not, a server on the restored data sends real refunds and "
      "emails.\n(这只是演练吗？如果不是，恢复后的服务器会发出真实的退款和邮件。)";
  if (is_regular_file(arguments.source)) {
    throw std::runtime_error{arguments.source.string() +
                             " is a file; unpack it with `tar -xf`, and restore its folder"};
  }
  auto options = given;
  options.is_rehearsal = given.is_rehearsal ||
                         (!given.offsite.takes_over && ask_on_terminal(kQuestion).value_or(false));
  if (is_offsite_copy(arguments.source)) {
    return restore_from_copy(arguments, options);
  }
  if (auto const where = database_of(options.database)) {
    auto load = database_load{{*where, options.database.key_file, options.database.archive}};
    load.require_room_for(database_load::kRestore);
    // The backup itself is neither upgraded nor shortened.
    auto const copy = temporary_folder{};
    auto const end =
        restore_folder({.source = arguments.source, .data = copy.path()}, options.until);
    auto const report = finish_restore(copy.path(), end.at, options);
    load.fill_from(copy.path(), database_load::kRestore);
    load.activate();
    fmt::print(
        "restored to the database: journal up to row {}\n"
        "The old database can still sell. If it exists, stop all nodes and close it before you "
        "start any:\n  ALTER DATABASE old_name ALLOW_CONNECTIONS false\n{}",
        end.seq, report);
    require_segments(copy.path(), kIncompleteRestore);
    return kDone;
  }
  auto const end = restore_folder(arguments, options.until);
  auto const report = finish_restore(arguments.data, end.at, options);
  fmt::print("restored to {}: journal up to row {}\n{}", arguments.data.string(), end.seq, report);
  if (!options.is_rehearsal) {
    fmt::print(
        "If you keep an off-site copy, it has the later sales: restore that instead. A server on "
        "this folder would sell only after you take over.\n");
  }
  require_segments(arguments.data, kIncompleteRestore);
  return kDone;
}

}  // namespace chepiao::app
