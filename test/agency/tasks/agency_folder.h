#pragma once

#include <filesystem>

#include <fmt/format.h>

#include "agency/tasks/schema.h"
#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao::bureau::test {

// The folder `agency` of a temporary data folder, whose stores may be on PostgreSQL.
class agency_folder {
 public:
  agency_folder() { std::filesystem::create_directory(path_); }

  std::filesystem::path const& path() const { return path_; }
  sql::connection connect() const { return chepiao::test::connect_to_store(path_ / "bureau.db"); }

  // Copies another one, which is not being written, as a crash would leave it.
  void copy_from(std::filesystem::path const& other) const {
    std::filesystem::copy(other, path_, std::filesystem::copy_options::recursive);
    if (auto const source = postgres::find_store(other / "bureau.db")) {
      auto db = open_bureau(path_ / "bureau.db", false);
      copy_schema(db, source->schema);
    }
  }

 private:
  static void copy_schema(sql::connection& db, std::string const& source) {
    auto work = transaction{db};
    auto tables = db.prepare("SELECT tablename::text FROM pg_tables WHERE schemaname = ?");
    auto statements = std::string{};
    for (fill(tables, source); tables.step();) {
      statements += fmt::format("DELETE FROM {0}; INSERT INTO {0} SELECT * FROM {1}.{0};",
                                tables.text(0), source);
    }
    db.execute(statements);
    run_once(db,
             "SELECT setval(sequencename::text, last_value) FROM pg_sequences "
             "WHERE schemaname = ? AND last_value IS NOT NULL",
             source);
    work.commit();
  }

  chepiao::test::temporary_folder data_;
  std::filesystem::path path_ = data_.path() / "agency";
};

}  // namespace chepiao::bureau::test
