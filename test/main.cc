// Entry point of every GoogleTest program. --skip=FOLDER/ leaves out the tests defined in FOLDER.

#include <filesystem>
#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace {

constexpr auto kSkip = std::string_view{"--skip="};

void skip_tests_in(std::string_view folder) {
  auto filter = GTEST_FLAG_GET(filter);
  if (!filter.contains('-')) {
    filter += '-';
  }
  auto const& program = *testing::UnitTest::GetInstance();
  for (auto i = 0; i < program.total_test_suite_count(); ++i) {
    auto const& suite = *program.GetTestSuite(i);
    for (auto j = 0; j < suite.total_test_count(); ++j) {
      auto const& test = *suite.GetTestInfo(j);
      if (std::string_view{test.file()}.starts_with(folder)) {
        filter += fmt::format(":{}.{}", suite.name(), test.name());
      }
    }
  }
  GTEST_FLAG_SET(filter, filter);
}

}  // namespace

int main(int argc, char** argv) {
  testing::InitGoogleMock(&argc, argv);
  for (std::string_view const word : std::span{argv, argv + argc}) {
    if (word.starts_with(kSkip)) {
      skip_tests_in(word.substr(kSkip.size()));
    }
  }
  // Only this file knows where the project is, so that clones share the other compiled tests.
  std::filesystem::current_path(CHEPIAO_PROJECT_ROOT);
  return RUN_ALL_TESTS();
}
