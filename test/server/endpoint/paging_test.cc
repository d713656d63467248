#include "server/endpoint/paging.h"

#include <functional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "server/contract/writer.h"

namespace chepiao::api {
namespace {

TEST(paginate, has_a_cursor_only_while_rows_remain) {
  auto const shown = [](page_bounds bounds, auto... cursor) {
    auto const page = paginate(std::vector{10, 20, 30, 40}, bounds, std::identity{}, cursor...);
    return contract::to_json(page.items) + contract::to_json(page.next);
  };
  EXPECT_EQ(shown({2, 1}), R"([20,30]"3")");
  EXPECT_EQ(shown({2, 2}), "[30,40]null");
  EXPECT_EQ(shown({2, 9}), "[]null");
  EXPECT_EQ(shown({3}, [](int last) { return std::to_string(last); }), R"([10,20,30]"30")");
}

}  // namespace
}  // namespace chepiao::api
