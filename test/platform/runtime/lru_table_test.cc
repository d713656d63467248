#include "platform/runtime/lru_table.h"

#include <string>

#include <gtest/gtest.h>

namespace chepiao::lru_table_tests {
namespace {

TEST(lru_table, evicts_the_least_recently_used_entry) {
  auto table = lru_table<std::string, int>{2};
  table.use("a") = 1;
  table.use("b") = 2;
  EXPECT_EQ(table.use("a"), 1);
  EXPECT_NE(table.find("b"), nullptr);  // not a use
  EXPECT_EQ(table.use("c"), 0);
  EXPECT_EQ(table.find("b"), nullptr);
  EXPECT_EQ(table.use("a"), 1);
}

TEST(lru_table, erasing_frees_a_place) {
  auto table = lru_table<std::string, int>{2};
  table.use("a") = 1;
  table.use("b") = 2;
  table.erase("b");
  table.erase("missing");
  EXPECT_EQ(table.find("b"), nullptr);
  table.use("c") = 3;
  EXPECT_EQ(table.use("a"), 1);
}

}  // namespace
}  // namespace chepiao::lru_table_tests
