#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>

#include "agency/tasks/books_gate.h"
#include "platform/db/open_database.h"
#include "platform/db/reader_pool.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Connections that read bureau.db, for any thread.
class reading_room {
 public:
  reading_room(std::filesystem::path const& file, std::size_t size, books_gate const& gate)
      : pool_{size, [&] { return connect(file); }},
        gate_{gate} {}

  // The result of `use(connection)`, which finds all that anybody was told before. Throws as
  // books_gate::pass does.
  template <typename Use>
  auto with(Use use) {
    gate_.pass();
    return pool_.with(use);
  }

 private:
  static std::unique_ptr<sql::connection> connect(std::filesystem::path const& file) {
    auto db = std::make_unique<sql::connection>(open_reader(file));
    if (db->speaks() == sql::dialect::postgres) {
      // No one plan suits both a user with ten tasks and one with a million.
      db->execute("SET plan_cache_mode = force_custom_plan");
    }
    return db;
  }

  reader_pool<sql::connection> pool_;
  books_gate const& gate_;
};

}  // namespace chepiao::bureau
