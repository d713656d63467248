#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <gtest/gtest.h>

#include "test/support/test_postgres.h"

namespace chepiao::test {

// An installation with a table `items`. Skips the test if there is no server.
class postgres_fixture : public testing::Test {
 protected:
  static constexpr auto kPatient = milliseconds{60'000};

  void SetUp() override {
    if (postgres_url().empty()) {
      GTEST_SKIP() << "needs PostgreSQL; it runs in the suite postgres/platform/db";
    }
    installation_.emplace();
    admin().execute("CREATE TABLE items (id INTEGER PRIMARY KEY, epoch INTEGER, name TEXT)");
  }

  postgres::database const& where() const { return installation_.value().where(); }

  sql::connection admin() const { return postgres::connect(where(), {.timeout = kPatient}); }

  sql::connection writer(std::uint64_t epoch = 1,
                         postgres::on_doubt doubt = postgres::on_doubt::throw_error) const {
    return postgres::connect(
        where(),
        {.fenced = postgres::fence{"identity", epoch}, .doubt = doubt, .timeout = kPatient});
  }

  void take_over(std::uint64_t epoch) const {
    auto db = admin();
    postgres::raise_fences(db, epoch);
  }

  std::string ids() const {
    return admin().query_text("SELECT string_agg(id::text, ' ' ORDER BY id) FROM items");
  }

 private:
  std::optional<temporary_installation> installation_;
};

// The code of the sql::error that `action` throws; 0 if it throws none.
template <typename Action>
int error_code_of(Action action) {
  try {
    action();
    return 0;
  } catch (sql::error const& e) {
    return e.code();
  }
}

}  // namespace chepiao::test
