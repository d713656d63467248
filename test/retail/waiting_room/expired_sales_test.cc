#include <chrono>
#include <vector>

#include <gtest/gtest.h>

#include "retail/waiting_room/hall_records.h"
#include "test/retail/waiting_room/some_sale.h"
#include "test/support/temporary_folder.h"

namespace chepiao::expired_sales_tests {
namespace {

TEST(expired_sales, lose_their_pages_without_breaking_a_start) {
  auto const folder = test::temporary_folder{};
  auto records = hall_database{folder.path()};
  auto sales = test::some_sale{};
  auto const start = [&] {
    sales.hall.reset();
    sales.hall = std::make_unique<waiting_hall>(records, sales.time, sales.chance, sales.key);
  };
  auto const run_sale = [&] {
    auto const id = sales.announce(sales.plan()).value();
    sales.pass(std::chrono::minutes{2});
    EXPECT_TRUE(sales.enter(id, 1));
    sales.pass(std::chrono::days{3});
    return id;
  };
  auto const delete_before = [&](instant cutoff) {
    auto request = expiry_request{.cutoff = cutoff, .limit = 1};
    while (auto const next = records.delete_expired(request).next) {
      request.after = *next;
      start();
    }
  };
  start();
  run_sale();
  auto const cutoff = sales.time.now();
  auto const second = run_sale();
  auto const third = run_sale();

  delete_before(cutoff);
  EXPECT_EQ(records.sales(), (std::vector{second, third}));
  delete_before(sales.time.now());
  EXPECT_EQ(records.sales(), std::vector{third});
  EXPECT_GT(run_sale(), third);
  sales.hall.reset();
}

}  // namespace
}  // namespace chepiao::expired_sales_tests
