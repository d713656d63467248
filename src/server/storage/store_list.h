#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace chepiao::app {

enum class store_kind : std::uint8_t {
  journal,
  database,
  trace_database,  // its owner replaces a damaged file with a new one
  read_model,      // rebuilt from the journal
  master_key,      // with identity.keyring
  key_file,
  catalogue,
  optional_file,  // the server runs without it, so its loss is only logged
};

// A file or folder in which a data folder keeps state.
struct store {
  std::string_view name;  // relative to the data folder
  store_kind kind;
  std::string_view loss = {};  // what is gone when its loss is accepted
  bool is_in_first_release = true;
};

// All stores. One that is not listed is neither checked, nor restored, nor in the backup of a
// stopped server.
inline constexpr auto kStores = std::to_array<store>({
    {"journal.db", store_kind::journal, "all orders, tickets and payments"},
    {"agency/journal.db", store_kind::journal, "all agency tasks and balances"},
    {"identity.key", store_kind::master_key, "all encrypted data and ticket signatures"},
    {"identity.db", store_kind::database, "accounts, roles, passenger names and invoices"},
    {"logbook.db", store_kind::database, "the audit log"},
    {"outbox.db", store_kind::database, "unsent emails and notifications"},
    {"hall.db", store_kind::database, "waiting-room records"},
    {"watch.db", store_kind::database, "watch jobs"},
    {"back_office.db", store_kind::database, "order notes, cash shifts and report schedules",
     false},
    {"events.db", store_kind::database, "event delivery cursors; all events are sent again", false},
    {"agency.db", store_kind::database, "agency offices, users, terminals, keys and prices"},
    {"host.db", store_kind::database, "agency booking records (PNRs)"},
    {"agency/bureau.db", store_kind::database, "parameters, results and schedules of agency tasks"},
    {"agency/traces.db", store_kind::trace_database, "recent agency calls and terminal screens"},
    {"web_push.key", store_kind::key_file, "all Web Push subscriptions"},
    {"catalogue", store_kind::catalogue, "the timetable, fares and rules"},
    {"store.db", store_kind::read_model},
    {"reporting.db", store_kind::read_model},
    {"jobs", store_kind::optional_file},
    {"quotas.toml", store_kind::optional_file},
    {"invoices.toml", store_kind::optional_file},
    {"wire12306.pem", store_kind::optional_file},
    {"wire12306.key", store_kind::optional_file},
    {"host-lines.pem", store_kind::optional_file},
    {"host-lines.key", store_kind::optional_file},
});

// Whether commands refuse a folder that has lost it.
constexpr bool is_required(store const& s) {
  return s.kind != store_kind::read_model && s.kind != store_kind::optional_file;
}

// Whether its header carries the folder id.
constexpr bool is_stamped(store const& s) {
  return s.kind == store_kind::database || s.kind == store_kind::trace_database ||
         s.kind == store_kind::read_model;
}

}  // namespace chepiao::app
