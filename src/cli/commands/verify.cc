#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/audit.h"
#include "cli/commands/progress_bar.h"
#include "identity/audit_log/logbook.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/bytes.h"
#include "platform/base/io.h"
#include "platform/crypto/key_ring.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "sales/verify/audit.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/account_money.h"
#include "server/storage/archive_check.h"
#include "server/storage/data_folder.h"
#include "server/storage/database_stamp.h"
#include "server/storage/folder_role.h"
#include "server/storage/read_only_folder.h"
#include "server/storage/store_check.h"

namespace chepiao::app {
namespace {

// What is wrong with the logbook of staff. Without the key nobody can tell.
std::optional<std::string> logbook_flaw(std::filesystem::path const& folder,
                                        std::vector<std::string> const& checkpoints,
                                        audit_scope scope) {
  auto const key = folder / "identity.key";
  if (!std::filesystem::exists(key)) {
    return std::filesystem::exists(folder / "logbook.db") || !checkpoints.empty()
               ? std::optional<std::string>{"not checked: identity.key is not there"}
               : std::nullopt;
  }
  auto files = system_io{};
  return flaw_of_logbook(folder, load_keys(files, key).logbook, checkpoints, scope);
}

// Every kept version must be intact. The journal's must be among them, unless a later one is
// stored.
std::optional<std::string> catalog_flaw(std::filesystem::path const& folder,
                                        audit_report const& report) {
  auto files = system_io{};
  auto const store = version_store{files, folder};
  auto const recorded = catalog_version{report.catalog};
  try {
    for (auto const number : store.numbers()) {
      auto const info = store.info(number).value();
      if (!store.is_intact(info)) {
        return fmt::format("the files of version {} are damaged", std::to_underlying(number));
      }
      if (number == recorded && info.digest != report.catalog_digest) {
        return fmt::format("version {} is not the one that the journal names", report.catalog);
      }
    }
    if (store.current() < recorded) {
      return fmt::format("the journal names version {}, which is missing", report.catalog);
    }
  } catch (corrupt_bytes const& e) {
    return e.what();
  }
  return std::nullopt;
}

// What is wrong beside the journal of the sale; nothing: it is whole.
struct other_flaws {
  std::optional<std::string> logbook;
  std::optional<std::string> agencies;
  std::optional<std::string> catalog;
  std::vector<store_problem> stores;
  std::vector<std::string> archive;
  std::size_t count() const {
    return stores.size() + archive.size() + logbook.has_value() + agencies.has_value() +
           catalog.has_value();
  }
};

boost::json::value text_or_null(std::optional<std::string> const& text) {
  return text ? boost::json::value(*text) : boost::json::value{};
}

boost::json::object to_json(audit_report const& report,
                            std::uint64_t base_seq,
                            other_flaws const& flaws) {
  auto findings = boost::json::array{};
  for (auto const& f : report.findings) {
    findings.push_back(
        {{"seq", f.seq}, {"record", f.record}, {"code", f.code}, {"detail", f.detail}});
  }
  auto stores = boost::json::array{};
  for (auto const& each : flaws.stores) {
    stores.push_back({{"file", each.file}, {"code", code_of(each.fault)}, {"detail", each.detail}});
  }
  return {{"clean", report.clean() && flaws.count() == 0},
          {"logbook", text_or_null(flaws.logbook)},
          {"agencies", text_or_null(flaws.agencies)},
          {"catalog", text_or_null(flaws.catalog)},
          {"stores", std::move(stores)},
          {"archive", boost::json::value_from(flaws.archive)},
          {"base_row", base_seq},
          {"rows", report.rows},
          {"epochs", report.epochs},
          {"records", report.records},
          {"events", report.events},
          {"departures", report.departures},
          {"orders", report.orders},
          {"orders_reserved", report.orders_reserved},
          {"orders_ticketed", report.orders_ticketed},
          {"tickets_live", report.tickets_live},
          {"captured_minor", report.captured_minor},
          {"returned_minor", report.returned_minor},
          {"findings_total", report.findings_total},
          {"findings", std::move(findings)}};
}

void print_text(audit_report const& report, std::uint64_t base_seq, other_flaws const& flaws) {
  if (base_seq != 0) {
    fmt::print("continued from the base at row {}; --all reads the whole history\n", base_seq);
  }
  fmt::print(
      "{} rows in {} epochs, {} records, {} events\n{} departures, {} orders, {} live tickets\n",
      report.rows, report.epochs, report.records, report.events, report.departures, report.orders,
      report.tickets_live);
  for (auto const& f : report.findings) {
    fmt::print("row {}: {}: {}\n", f.seq, f.code, f.detail);
  }
  for (auto const& each : flaws.stores) {
    fmt::print("{}: {}\n", each.file, code_of(each.fault));
  }
  if (report.findings_total > report.findings.size()) {
    fmt::print("... and {} more findings\n", report.findings_total - report.findings.size());
  }
  for (auto const& each : flaws.archive) {
    fmt::print("archive: {}\n", each);
  }
  if (flaws.logbook) {
    fmt::print("audit log: {}\n", *flaws.logbook);
  }
  if (flaws.agencies) {
    fmt::print("agencies: {}\n", *flaws.agencies);
  }
  if (flaws.catalog) {
    fmt::print("catalog: {}\n", *flaws.catalog);
  }
  auto const total = report.findings_total + flaws.count();
  fmt::print("{}\n", total == 0 ? "clean" : fmt::format("{} findings", total));
}

// Checks a journal's archive, and says where its audit begins.
audit_start check_archive(journal::archived_log& log, bool reads_all, other_flaws& flaws) {
  for (auto& each : archive_problems(log, reads_all)) {
    flaws.archive.push_back(std::move(each));
  }
  return reads_all ? audit_start{} : newest_audit_state(log);
}

std::optional<std::string> agencies_flaw(std::filesystem::path const& folder,
                                         bool reads_all,
                                         other_flaws& flaws) {
  try {
    auto const log = journal::open_checked_journal(folder);
    auto start = check_archive(*log, reads_all, flaws);
    return audit_from(start, [&](auto& state) { return api::resume_agency_audit(*log, state); });
  } catch (journal::corrupt_journal const& e) {
    return e.what();
  }
}

audit_report audit_journal(std::filesystem::path const& folder,
                           bool reads_all,
                           std::uint64_t& base_seq,
                           other_flaws& flaws) {
  auto bar = std::make_unique<progress_bar>();
  auto report = audit_report{};
  try {
    auto const log = journal::open_checked_journal(folder);
    auto const last = log->end().seq;
    auto start = check_archive(*log, reads_all, flaws);
    report = audit_from(start, [&](auto& state) {
      return audit_after(*log, std::move(state), [&](std::uint64_t seq) {
        bar->show(static_cast<int>(seq * 100 / last), "reading the journal");
      });
    });
    base_seq = start.base_seq;
  } catch (journal::corrupt_journal const& e) {
    // Damage at the very end is found when the file is opened.
    report.findings = {{.seq = e.seq(), .record = 0, .code = "chain_broken", .detail = e.what()}};
    report.findings_total = 1;
  }
  return report;
}

}  // namespace

int verify(verify_arguments const& arguments) {
  require_embedded_data(arguments.data);
  auto const& folder = arguments.data;
  auto exclusive = std::optional<data_folder>{};
  auto unchanged = std::optional<read_only_folder>{};
  if (is_writable_server_folder(folder)) {
    exclusive.emplace(folder);
  } else {
    unchanged.emplace(folder);
  }
  auto flaws = other_flaws{};
  auto const is_routine =
      !arguments.reads_all && !journal::base_folder{folder / journal::kArchiveFolder}.is_empty();
  auto const depth = is_routine ? inspection::primary_pages : inspection::every_page;
  flaws.stores = inspect_stores(folder, depth).problems;
  if (!flaws.stores.empty()) {
    fmt::print(stderr, "chepiao: {}\n", describe(folder, flaws.stores));
  } else if (!std::filesystem::exists(folder / "journal.db")) {
    fmt::print(stderr, "chepiao: {} contains no journal\n", arguments.data.string());
    return kBadUsage;
  }
  // Opening a journal that is missing or empty would create one.
  auto base_seq = std::uint64_t{0};
  auto const report = has_bytes(folder / "journal.db")
                          ? audit_journal(folder, arguments.reads_all, base_seq, flaws)
                          : audit_report{};
  flaws.catalog = catalog_flaw(folder, report);
  if (has_bytes(folder / "agency" / "journal.db")) {
    flaws.agencies = agencies_flaw(folder / "agency", arguments.reads_all, flaws);
  }
  if (!flaws.agencies && report.clean() && flaws.count() == 0) {
    flaws.agencies = account_money_flaw(folder, base_seq);
  }
  try {
    flaws.logbook = logbook_flaw(folder, arguments.checkpoints,
                                 is_routine ? audit_scope::recent : audit_scope::all);
  } catch (std::runtime_error const& e) {
    if (flaws.stores.empty()) {
      throw;
    }
    flaws.logbook = std::string{"not checked: "} + e.what();
  }
  if (arguments.print == import_arguments::output::json) {
    fmt::print("{}\n", boost::json::serialize(to_json(report, base_seq, flaws)));
  } else {
    print_text(report, base_seq, flaws);
  }
  return report.clean() && flaws.count() == 0 ? kDone : kNotClean;
}

}  // namespace chepiao::app
