#include "platform/ip/trusted_proxies.h"

#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::test {
namespace {

TEST(trusted_proxy, is_believed_and_nobody_else) {
  auto const ranges = std::vector<std::string>{"10.0.0.0/8", "192.0.2.7", "fd00::/8"};
  auto const proxies = trusted_proxies{ranges};
  struct {
    char const* peer;
    std::vector<std::string_view> said;
    char const* client;
  } const rows[] = {
      {"203.0.113.5", {"198.51.100.1"}, "203.0.113.5"},  // says it himself
      {"10.1.2.3", {"198.51.100.1"}, "198.51.100.1"},
      {"192.0.2.7", {"198.51.100.1"}, "198.51.100.1"},
      {"192.0.2.8", {"198.51.100.1"}, "192.0.2.8"},
      {"fd12::1", {"2001:db8::1"}, "2001:db8::1"},
      {"::ffff:10.1.2.3", {"198.51.100.1"}, "198.51.100.1"},
      {"10.1.2.3", {"8.8.8.8, 198.51.100.1"}, "198.51.100.1"},     // the first one is made up
      {"10.1.2.3", {"8.8.8.8", "198.51.100.1 "}, "198.51.100.1"},  // likewise, two headers
      {"10.1.2.3", {"198.51.100.1,10.9.9.9"}, "198.51.100.1"},     // through two proxies
      {"10.1.2.3", {"198.51.100.1", "10.9.9.9"}, "198.51.100.1"},
      {"10.1.2.3", {"10.9.9.9"}, "10.9.9.9"},  // from inside
      {"10.1.2.3", {}, "10.1.2.3"},
      {"10.1.2.3", {""}, "10.1.2.3"},
      {"10.1.2.3", {"198.51.100.1, unknown"}, "10.1.2.3"},
      {"10.1.2.3", {"198.51.100.1:4711"}, "10.1.2.3"},
      {"10.1.2.3", {"198.51.100.1,"}, "10.1.2.3"},
  };
  for (auto const& row : rows) {
    EXPECT_EQ(proxies.client_of(row.peer, row.said), row.client)
        << row.peer << " says " << (row.said.empty() ? "nothing" : row.said.front());
  }
  EXPECT_EQ(trusted_proxies{}.client_of("10.1.2.3", rows[1].said), "10.1.2.3");
}

TEST(trusted_proxy, must_be_an_address_or_a_range) {
  for (auto const* bad : {"", "localhost", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/-1", "::/129",
                          "10.0.0.0/8x", "10.0.0.0/8/8"}) {
    auto const ranges = std::vector<std::string>{bad};
    EXPECT_THROW(trusted_proxies{ranges}, std::invalid_argument) << bad;
  }
}

TEST(trusted_proxy, treats_mapped_and_plain_ipv4_alike) {
  auto const trusts = [](std::string const& range, std::string_view peer) {
    auto const forwarded = std::vector<std::string_view>{"203.0.113.9"};
    return trusted_proxies{std::vector{range}}.client_of(peer, forwarded) != peer;
  };
  EXPECT_TRUE(trusts("10.9.9.9/8", "::ffff:10.0.0.1"));
  EXPECT_TRUE(trusts("::ffff:10.0.0.0/104", "10.0.0.1"));
  EXPECT_TRUE(trusts("::/0", "10.0.0.1"));
  EXPECT_FALSE(trusts("0.0.0.0/0", "2001:db8::1"));
}

}  // namespace
}  // namespace chepiao::test
