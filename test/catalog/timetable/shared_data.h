#pragma once

#include <cstdlib>
#include <filesystem>

#include <gtest/gtest.h>

namespace chepiao::test {

// The path of a real feed, which is not in the repository. Empty unless the folder that
// CHEPIAO_SHARED_DATA names has it.
inline std::filesystem::path shared_data(std::filesystem::path const& name) {
  auto const* const folder = std::getenv("CHEPIAO_SHARED_DATA");
  if (folder == nullptr || *folder == '\0' || !std::filesystem::exists(folder / name)) {
    return {};
  }
  return folder / name;
}

}  // namespace chepiao::test

// Declares `variable` as the path of a real feed, or skips the test.
#define NEEDS_SHARED_DATA(variable, name)                                                       \
  auto const variable = ::chepiao::test::shared_data(name);                                     \
  if ((variable).empty()) {                                                                     \
    GTEST_SKIP() << "no " << (name) << ": set CHEPIAO_SHARED_DATA to the folder that holds it"; \
  }                                                                                             \
  static_assert(true)

#define NEEDS_FEED(name) NEEDS_SHARED_DATA(feed, std::string{name} + "/" + (name) + ".zip")
