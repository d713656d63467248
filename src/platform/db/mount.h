#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "platform/db/postgres.h"

// The mapping of a data folder's stores to PostgreSQL. Code names a store by its file; while the
// folder is mounted, open_database, open_reader and open_journal connect to its schema instead.

namespace chepiao::postgres {

struct store_name {
  std::string_view file;  // relative to the data folder
  std::string_view name;  // of its fence; its schema is PREFIX_name
};

// Read models are not here: each node keeps its own in SQLite.
inline constexpr auto kPostgresStores = std::to_array<store_name>({
    {"journal.db", "sales_journal"},
    {"agency/journal.db", "agency_journal"},
    {"identity.db", "identity"},
    {"logbook.db", "audit_log"},
    {"outbox.db", "outbox"},
    {"hall.db", "waiting_rooms"},
    {"watch.db", "watch_jobs"},
    {"back_office.db", "back_office"},
    {"events.db", "events"},
    {"agency.db", "agency_directory"},
    {"host.db", "agency_bookings"},
    {"agency/bureau.db", "agency_tasks"},
    {"agency/traces.db", "agency_traces"},
});

struct mount_options {
  database where;
  std::optional<std::uint64_t> epoch = {};  // nothing: stores can only be read
  on_doubt doubt = on_doubt::throw_error;
};

// Process-wide, and in force until it is destroyed. A folder has one at a time.
class mount {
 public:
  mount(std::filesystem::path const& data_folder, mount_options);
  ~mount();
  mount(mount const&) = delete;
  mount& operator=(mount const&) = delete;

 private:
  std::filesystem::path folder_;
};

struct mounted_store {
  mount_options options;
  std::string name;
  std::string schema;
};

// Nothing if the file is an ordinary one.
std::optional<mounted_store> find_store(std::filesystem::path const& file);
// Nothing if the folder is not mounted.
std::optional<mount_options> find_mount(std::filesystem::path const& data_folder);

// A fenced connection. Throws std::logic_error if the mount has no epoch.
sql::connection connect_writer(mounted_store const&);
sql::connection connect_reader(mounted_store const&);

}  // namespace chepiao::postgres
