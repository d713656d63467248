#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "test/server/api/shop.h"

namespace chepiao::test {

inline std::uint64_t number_for(std::string const& salt, int task, int bits) {
  for (auto n = std::uint64_t{0};; ++n) {
    auto const hash = sha256{}.update(fmt::format("{}.{}.{}", salt, task, n)).finish();
    auto first = std::uint32_t{0};
    for (auto i = std::size_t{0}; i < 4; ++i) {
      first = (first << 8U) | std::to_integer<std::uint32_t>(hash[i]);
    }
    if (first >> (32 - bits) == 0) {
      return n;
    }
  }
}

// The header Challenge-Answer, as the web application finds it, and as a program may, if it has the
// time.
inline std::string solved_work(http_client& client, header_list const& who) {
  auto const asked = client.post("/api/v1/challenges", R"({"kind":"work"})", who);
  EXPECT_EQ(asked.status, 201) << asked.body;
  auto const salt = text_at(asked, "/puzzle/salt");
  auto const bits = std::stoi(text_at(asked, "/puzzle/bits"));
  auto answer = text_at(asked, "/token") + " ";
  for (auto task = 0; task < std::stoi(text_at(asked, "/puzzle/tasks")); ++task) {
    answer += (task == 0 ? "" : ".") + std::to_string(number_for(salt, task, bits));
  }
  return answer;
}

}  // namespace chepiao::test
