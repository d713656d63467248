#include "back_office/records/expired_records.h"

#include <chrono>

#include <gtest/gtest.h>

#include "back_office/records/back_office_db.h"
#include "platform/db/values.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::expired_records_tests {
namespace {

TEST(expired_order_records, go_when_both_they_and_their_order_are_old) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto random = test::seeded_rng{1};
  auto const cutoff = test::manual_clock{}.now();
  auto const before = instant{cutoff - std::chrono::milliseconds{1}};
  auto staff = 0;
  auto const add = [&](instant ordered_at, instant at) {
    auto const order = to_text(random.next_order_id(ordered_at));
    records.write([&](sql::connection& db) {
      run_once(db,
               "INSERT INTO order_notes (order_id, customer, staff, at, request, text)"
               " VALUES (?, 1, ?, ?, x'00', x'00')",
               order, ++staff, at);
      run_once(db, "INSERT INTO order_resends VALUES (?, ?, ?, x'00')", order, staff, at);
      run_once(db, "INSERT INTO staff_commands VALUES (?, 1, ?)", order, staff);
    });
  };
  add(before, before);
  add(before, before);
  add(before, cutoff);
  add(cutoff, cutoff);
  for (auto const expected : {3, 3, 1, 0}) {
    EXPECT_EQ(delete_expired_order_records(records, {.cutoff = cutoff, .limit = 1}).deleted,
              expected);
  }
  records.read([](sql::connection& db) {
    EXPECT_EQ(db.query_text("SELECT sum(staff) FROM order_notes"), "7");
    EXPECT_EQ(db.query_text("SELECT sum(staff) FROM order_resends"), "7");
    EXPECT_EQ(db.query_text("SELECT sum(staff) FROM staff_commands"), "4");
  });
}

}  // namespace
}  // namespace chepiao::expired_records_tests
