#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "platform/db/sql.h"
#include "sales/event/record.h"

namespace chepiao {

// Keeps some tables of the reporting store up to date with the journal. It runs on the store's
// thread, inside a transaction. After a failed transaction it is destroyed and made again, so what
// it caches need not be undone. It is also made again at each start: its tables are all its state.
class reporting_fold {
 public:
  virtual ~reporting_fold() = default;

  // Every record of the journal once, in order. `seq` is that of its row, which may hold many.
  virtual void apply(std::uint64_t seq, record const&) = 0;
  // Writes what apply() gathered in memory. Called before each commit.
  virtual void flush() {}
};

// A fold and its tables.
struct fold_definition {
  // CREATE statements. The store is rebuilt from the journal whenever this text differs from the
  // one it was built with, so a change of meaning alone needs a changed SQL comment.
  std::string schema;
  std::function<std::unique_ptr<reporting_fold>(sql::connection&)> make;
};

}  // namespace chepiao
