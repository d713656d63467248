#include "platform/db/spare_connections.h"

#include <optional>
#include <string>
#include <thread>

#include <fmt/format.h>

#include "test/platform/db/postgres_fixture.h"

namespace chepiao::spare_connections_tests {
namespace {

using postgres_spare_connections = test::postgres_fixture;

TEST_F(postgres_spare_connections, are_taken_first_and_closed_if_they_are_not) {
  auto named = where();
  named.url +=
      fmt::format("{}application_name={}", named.url.contains('?') ? '&' : '?', named.prefix);
  auto observer = admin();
  auto const count = [&] {
    return observer.query_text(fmt::format(
        "SELECT count(*)::text FROM pg_stat_activity WHERE application_name = '{}'", named.prefix));
  };
  auto const wait_for = [&](std::string const& wanted) {
    while (count() != wanted) {
      std::this_thread::yield();
    }
  };
  auto spares = std::optional<postgres::spare_connections>{std::in_place, named.url, 3};
  wait_for("3");
  auto first = postgres::connect(named);
  auto second = postgres::connect(named);
  EXPECT_EQ(count(), "3");
  spares.reset();
  wait_for("2");
  EXPECT_EQ(first.query_text("SELECT current_schema()::text"), named.prefix);
  auto const third = postgres::connect(named);
  EXPECT_EQ(count(), "3");
}

}  // namespace
}  // namespace chepiao::spare_connections_tests
