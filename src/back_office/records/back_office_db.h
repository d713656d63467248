#pragma once

#include <filesystem>
#include <mutex>
#include <type_traits>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "platform/db/transaction.h"

namespace chepiao {

store_definition back_office_store();

// The database of what staff record beside the journal (DIR/back_office.db): order notes, cash
// shifts, report schedules, risk exemptions, pending erasures and branding. One shared connection.
// Any thread; every call blocks.
class back_office_db {
 public:
  // Throws unusable_database, sql::error.
  explicit back_office_db(std::filesystem::path const& data_folder);

  // Returns `query(connection)`.
  template <typename Query>
  auto read(Query query) {
    auto const lock = std::lock_guard{mutex_};
    return query(db_);
  }

  // Returns `change(connection)` once its transaction is durable. An exception rolls it back; a
  // returned refusal does not.
  template <typename Change>
  auto write(Change change) {
    auto const lock = std::lock_guard{mutex_};
    auto work = transaction{db_};
    if constexpr (std::is_void_v<std::invoke_result_t<Change&, sql::connection&>>) {
      change(db_);
      work.commit();
    } else {
      auto out = change(db_);
      work.commit();
      return out;
    }
  }

 private:
  std::mutex mutex_;
  sql::connection db_;
};

}  // namespace chepiao
