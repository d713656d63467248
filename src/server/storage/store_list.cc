#include "server/storage/store_list.h"

#include <algorithm>
#include <stdexcept>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/record_file.h"
#include "agency/host/host_file.h"
#include "agency/service/trace_file.h"
#include "agency/tasks/schema.h"
#include "back_office/records/back_office_db.h"
#include "identity/accounts/identity_db.h"
#include "identity/audit_log/logbook.h"
#include "notify/outbox/letter_rows.h"
#include "retail/waiting_room/hall_records.h"
#include "retail/watch/watch_records.h"
#include "server/event_relay/cursor_store.h"
#include "server/storage/backup_repository.h"
#include "server/storage/restore_record.h"

namespace chepiao::app {

// Stores are checked in this order, and so are those of one backup phase copied.
std::span<store_definition const> all_stores() {
  static auto const stores = std::vector<store_definition>{
      {.name = "journal.db",
       .kind = store_kind::journal,
       .postgres_name = "sales_journal",
       .loss = "all orders, tickets and payments",
       .is_in_first_release = true,
       .side_files = {"snapshots", "journal.mark", "archive"}},
      {.name = "agency/journal.db",
       .kind = store_kind::journal,
       .postgres_name = "agency_journal",
       .loss = "all agency tasks and balances",
       .is_in_first_release = true,
       .side_files = {"agency/snapshots", "agency/journal.mark", "agency/archive"}},
      {.name = "identity.key",
       .kind = store_kind::master_key,
       .loss = "all encrypted data and ticket signatures",
       .is_in_first_release = true,
       .side_files = {"identity.keyring"}},
      identity_store(),
      audit_log_store(),
      outbound::outbox_store(),
      waiting_rooms_store(),
      watch_jobs_store(),
      event_stream::event_cursors_store(),
      back_office_store(),
      offices::directory_store(),
      host::bookings_store(),
      bureau::tasks_store(),
      api::cloud::traces_store(),
      {.name = "web_push.key",
       .kind = store_kind::key_file,
       .loss = "all Web Push subscriptions",
       .is_in_first_release = true},
      {.name = "catalogue",
       .kind = store_kind::catalogue,
       .loss = "the timetable, fares and rules",
       .is_in_first_release = true},
      {.name = "store.db", .kind = store_kind::read_model, .depends_on = {"journal.db"}},
      {.name = "reporting.db", .kind = store_kind::read_model, .depends_on = {"journal.db"}},
      {.name = "sums.db", .kind = store_kind::read_model, .depends_on = {"journal.db"}},
      {.name = "jobs", .kind = store_kind::optional_file},
      {.name = kClaimedBackupFolders, .kind = store_kind::optional_file},
      {.name = kRestoreRecordFile, .kind = store_kind::optional_file},
      {.name = kRestoreReportFile, .kind = store_kind::optional_file},
      {.name = "alerts", .kind = store_kind::optional_file},
      {.name = "clock", .kind = store_kind::optional_file},
      {.name = "missing-sales", .kind = store_kind::optional_file},
      {.name = "quotas.toml", .kind = store_kind::optional_file},
      {.name = "invoices.toml", .kind = store_kind::optional_file},
      {.name = "wire12306.pem", .kind = store_kind::optional_file},
      {.name = "wire12306.key", .kind = store_kind::optional_file},
      {.name = "host-lines.pem", .kind = store_kind::optional_file},
      {.name = "host-lines.key", .kind = store_kind::optional_file},
  };
  return stores;
}

store_definition const& store_named(std::string_view name) {
  auto const found = std::ranges::find(all_stores(), name, &store_definition::name);
  if (found == all_stores().end()) {
    throw std::logic_error{fmt::format("{} is not a store", name)};
  }
  return *found;
}

std::span<postgres::store_name const> postgres_stores() {
  static auto const names = [] {
    auto out = std::vector<postgres::store_name>{};
    for (auto const& store : all_stores()) {
      if (!store.postgres_name.empty()) {
        out.push_back({.file = store.name, .name = store.postgres_name});
      }
    }
    return out;
  }();
  return names;
}

}  // namespace chepiao::app
