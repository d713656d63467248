#include <string>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "retail/waiting_room/hall_records.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

TEST(hall_database, keeps_the_pages_of_each_sale_apart) {
  auto const folder = test::temporary_folder{};
  {
    auto records = hall_database{folder.path()};
    records.append(sale_id{1}, 1, "one\n");
    records.append(sale_id{2}, 1, "other\n");
    records.append(sale_id{1}, 2, "two\n");
    EXPECT_THROW(records.append(sale_id{1}, 2, "again\n"), sql::error);
    records.append(sale_id{1}, 3, "three\n");
  }
  auto const records = hall_database{folder.path()};
  EXPECT_EQ(records.sales(), (std::vector{sale_id{1}, sale_id{2}}));
  EXPECT_EQ(records.read(sale_id{1}, 2), "two\n");
  EXPECT_EQ(records.read(sale_id{1}, 4), "");
  auto page = std::uint32_t{0};
  EXPECT_EQ(records.read_after(sale_id{1}, page, 5), "one\ntwo\n");
  EXPECT_EQ(page, 2U);
  EXPECT_EQ(records.read_after(sale_id{1}, page, 5), "three\n");
  EXPECT_EQ(records.read_after(sale_id{1}, page, 5), "");
}

TEST(hall_database, is_copied_while_it_is_written) {
  auto const folder = test::temporary_folder{};
  auto const other = test::temporary_folder{};
  auto records = hall_database{folder.path()};
  records.append(sale_id{1}, 1, "one\n");
  records.backup_to(other.path());
  records.append(sale_id{1}, 2, "two\n");
  EXPECT_EQ(hall_database{other.path()}.read(sale_id{1}, 1), "one\n");
  EXPECT_EQ(hall_database{other.path()}.read(sale_id{1}, 2), "");
}

}  // namespace
}  // namespace chepiao
