// Entry point of every GoogleTest program.

#include <filesystem>

#include <gmock/gmock.h>

int main(int argc, char** argv) {
  testing::InitGoogleMock(&argc, argv);
  // Only this file knows where the project is, so that clones share the other compiled tests.
  std::filesystem::current_path(CHEPIAO_PROJECT_ROOT);
  return RUN_ALL_TESTS();
}
