#include "platform/ip/net_address.h"

#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::test {
namespace {

TEST(net_address, is_read_strictly) {
  for (auto const* good :
       {"192.0.2.1", "0.0.0.0", "::", "::1", "2001:db8::1", "::ffff:192.0.2.1"}) {
    EXPECT_TRUE(parse_net_address(good)) << good;
  }
  for (auto const* bad :
       {"", " ", "192.0.2", "192.0.2.1 ", " 192.0.2.1", "192.0.2.1:80", "192.0.2.256", "192.0.2.01",
        "0x7f.1", "2130706433", "[::1]", "fe80::1%eth0", "::1::", "unknown", "_hidden",
        "1111:2222:3333:4444:5555:6666:7777:8888:9999:aaaa:bbbb"}) {
    EXPECT_FALSE(parse_net_address(bad)) << bad;
  }
  EXPECT_FALSE(parse_net_address(std::string_view{"::1\0x", 5}));
  EXPECT_EQ(parse_net_address("::ffff:192.0.2.1"), parse_net_address("192.0.2.1"));
}

TEST(net_address, counts_as_one_subscriber_where_one_has_many) {
  auto const of = [](char const* text) { return parse_net_address(text)->subscriber(); };
  EXPECT_EQ(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
  EXPECT_NE(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
  EXPECT_NE(of("192.0.2.1"), of("192.0.2.2"));
}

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

}  // namespace
}  // namespace chepiao::test
