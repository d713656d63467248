#include "platform/db/bulk_insert.h"

#include <numeric>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::sql {
namespace {

TEST(bulk_insert, writes_every_row_once_and_in_order) {
  auto db = connection{":memory:"};
  db.execute("CREATE TABLE squares (position INTEGER PRIMARY KEY, n INTEGER, square TEXT)");
  auto insert = bulk_insert{db, "INSERT OR FAIL INTO squares (n, square)", 2};
  for (auto const count : {0U, 1U, 31U, 32U, 33U, 100U}) {
    auto numbers = std::vector<int>(count);
    std::iota(numbers.begin(), numbers.end(), 1);
    insert.run(numbers, [](int n, auto const& values) { values(n, std::to_string(n * n)); });
    EXPECT_EQ(db.query_text("SELECT count(*) FROM squares WHERE position = n AND square = n * n"),
              std::to_string(count));
    db.execute("DELETE FROM squares");
    EXPECT_EQ(db.changes(), count);
  }
}

}  // namespace
}  // namespace chepiao::sql
