// The switch that runs a test program on PostgreSQL. If CHEPIAO_TEST_POSTGRES is set, every
// temporary_folder is mounted on a new installation, and the tests that are named in the
// sqlite_only.txt beside their source are skipped.

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "test/support/temporary_folder.h"
#include "test/support/test_postgres.h"

namespace chepiao::test {
namespace {

struct mounted_folder {
  explicit mounted_folder(std::filesystem::path const& folder)
      : mount{folder, kMountedStores, {.where = installation.where(), .epoch = 1}} {}

  temporary_installation installation;
  postgres::mount mount;
};

// Each line of sqlite_only.txt is "SUITE.TEST reason" or "SUITE.* reason".
class sqlite_only_skipper : public testing::EmptyTestEventListener {
  void OnTestStart(testing::TestInfo const& test) override {
    auto list = std::ifstream{std::filesystem::path{test.file()}.parent_path() / "sqlite_only.txt"};
    auto name = std::string{};
    auto reason = std::string{};
    while (list >> name && std::getline(list, reason)) {
      if (name == fmt::format("{}.{}", test.test_suite_name(), test.name()) ||
          name == fmt::format("{}.*", test.test_suite_name())) {
        GTEST_SKIP() << "SQLite only:" << reason;
      }
    }
  }
};

class postgres_environment : public testing::Environment {
  void SetUp() override {
    if (!postgres_url().empty()) {
      on_new_folder = [](std::filesystem::path const& folder) -> std::shared_ptr<void> {
        return std::make_shared<mounted_folder>(folder);
      };
      testing::UnitTest::GetInstance()->listeners().Append(new sqlite_only_skipper);
    }
  }
};

[[maybe_unused]] auto const* const kPostgresEnvironment =
    testing::AddGlobalTestEnvironment(new postgres_environment);

}  // namespace
}  // namespace chepiao::test
