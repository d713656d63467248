#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "back_office/reporting/reporting_fold.h"
#include "platform/base/instant.h"
#include "platform/base/refusal.h"
#include "platform/db/sql.h"
#include "platform/journal/journal.h"

namespace chepiao {

// Where the reporting store gets the journal from.
struct journal_source {
  // The last durable row. Any thread; cheap.
  std::function<std::uint64_t()> end;
  // The rows after a position: about so many bytes, and at least one if there is any. May block
  // and throw.
  std::function<std::vector<journal::row>(std::uint64_t after, std::size_t bytes)> read;
};

// The read model of the console (DIR/reporting.db): indexes and sums that no sale depends on.
//
// A low-priority thread reads the journal and gives it to the folds. Nothing is queued for it, so
// it may fall behind by any amount without slowing a sale, and it catches up when a core is free.
// A file that is lost, damaged, of another schema or of another journal is rebuilt.
class reporting_store {
 public:
  // `row_at` finds a row of the journal; it is only used in the constructor. Folds see each record
  // in the order given here. Throws sql::error.
  reporting_store(std::filesystem::path const& data_folder,
                  std::vector<fold_definition>,
                  std::function<std::optional<journal::position>(std::uint64_t)> const& row_at);
  ~reporting_store();  // stop()

  void start(journal_source);
  void stop();

  // Blocks until all that was acknowledged before this call can be read. False after the timeout.
  bool catch_up(milliseconds timeout = milliseconds{2000});
  // Why catch_up() fails: the error of the store, or else overloaded.
  refusal_id reason_for_lag() const;
  std::uint64_t applied_seq() const;
  std::uint64_t lag_rows() const;
  std::uint64_t failures() const;

  // Returns `query(connection)`, run in one read transaction. Any thread; blocks.
  template <typename Query>
  auto read(Query query) {
    auto const held = read_transaction{*this};
    return query(held.connection());
  }

 private:
  class read_transaction {
   public:
    explicit read_transaction(reporting_store&);
    ~read_transaction();
    read_transaction(read_transaction const&) = delete;
    read_transaction& operator=(read_transaction const&) = delete;
    sql::connection& connection() const { return *connection_; }

   private:
    reporting_store& store_;
    std::unique_ptr<sql::connection> connection_;
  };

  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
