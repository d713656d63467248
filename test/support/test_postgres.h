#pragma once

#include <array>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/db/mount.h"
#include "platform/db/postgres.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

// The PostgreSQL server of the tests, which tools/with-postgres.sh starts.

namespace chepiao::test {

// The released stores, for the tests of libraries below server/storage.
inline constexpr auto kMountedStores = std::to_array<postgres::store_name>({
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

// Empty if there is no server.
inline std::string postgres_url() {
  auto const* const url = std::getenv("CHEPIAO_TEST_POSTGRES");  // NOLINT(concurrency-mt-unsafe)
  return url != nullptr ? url : "";
}

// An installation under a new prefix, with its fences at epoch 1. Its schemas are dropped with it.
class temporary_installation {
 public:
  temporary_installation() {
    auto random = std::random_device{};
    where_ = {.url = postgres_url(), .prefix = fmt::format("test{:08x}{:08x}", random(), random())};
    auto db = postgres::connect(where_, {.timeout = kTimeout});
    auto work = transaction{db};
    postgres::create_fences(db, where_, kMountedStores);
    postgres::raise_fences(db, 1);
    work.commit();
  }

  ~temporary_installation() {
    try {
      auto db = postgres::connect(where_, {.timeout = kTimeout});
      auto schemas = db.prepare("SELECT nspname FROM pg_namespace WHERE starts_with(nspname, ?)");
      fill(schemas, where_.prefix);
      while (schemas.step()) {
        db.execute(fmt::format("DROP SCHEMA {} CASCADE", schemas.text(0)));
      }
    } catch (sql::error const& e) {
      ADD_FAILURE() << "cannot drop " << where_.prefix << ": " << e.what();
    }
  }

  temporary_installation(temporary_installation const&) = delete;
  temporary_installation& operator=(temporary_installation const&) = delete;

  postgres::database const& where() const { return where_; }

 private:
  static constexpr auto kTimeout = milliseconds{60'000};

  postgres::database where_;
};

// A connection with which a test inspects or changes a store, on either back end.
inline sql::connection connect_to_store(std::filesystem::path const& file) {
  auto const store = postgres::find_store(file);
  return store ? postgres::connect(store->options.where, {.schema = store->schema})
               : sql::connection{file};
}

}  // namespace chepiao::test
