#include "platform/ip/ip_address.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(ip_address, is_read_strictly) {
  for (auto const* good :
       {"192.0.2.1", "0.0.0.0", "::", "::1", "2001:db8::1", "::ffff:192.0.2.1"}) {
    EXPECT_TRUE(ip_address_in(good)) << good;
  }
  for (auto const* bad :
       {"", " ", "192.0.2", "192.0.2.1 ", " 192.0.2.1", "192.0.2.1:80", "192.0.2.256", "192.0.2.01",
        "0x7f.1", "2130706433", "[::1]", "fe80::1%eth0", "::1::", "unknown", "_hidden",
        "1111:2222:3333:4444:5555:6666:7777:8888:9999:aaaa:bbbb"}) {
    EXPECT_FALSE(ip_address_in(bad)) << bad;
  }
  EXPECT_FALSE(ip_address_in(std::string_view{"::1\0x", 5}));
  EXPECT_NE(ip_address_in("::ffff:192.0.2.1"), ip_address_in("192.0.2.1"));
  EXPECT_EQ(ip_address_in("::ffff:192.0.2.1"), to_v6(ip_address_in("192.0.2.1").value()));
  EXPECT_TRUE(ip_address_in("1111:2222:3333:4444:5555:6666:255.255.255.255")) << "the longest";
}

TEST(ip_address, counts_as_one_subscriber_where_one_has_many) {
  EXPECT_EQ(subscriber_of("2001:db8:1:2::1"), subscriber_of("2001:db8:1:2:ffff::9"));
  EXPECT_NE(subscriber_of("2001:db8:1:2::1"), subscriber_of("2001:db8:1:3::1"));
  EXPECT_NE(subscriber_of("192.0.2.1"), subscriber_of("192.0.2.2"));
}

TEST(ip_address, has_one_subscriber_key_mapped_or_not) {
  EXPECT_EQ(subscriber_of("192.0.2.1"), 0xFFFF'C000'0201U);
  EXPECT_EQ(subscriber_of("::ffff:192.0.2.1"), 0xFFFF'C000'0201U);
  EXPECT_EQ(subscriber_of("unknown"), 0U);
}

TEST(ip_network, crosses_families_only_when_mapped) {
  auto const network = ip_network_in("10.1.2.3/9").value();
  auto const mapped = ip_address_in("::ffff:10.127.0.1").value();
  EXPECT_FALSE(network.contains(mapped));
  EXPECT_TRUE(to_v6(network).contains(mapped));
  EXPECT_FALSE(to_v6(network).contains(ip_address_in("::ffff:10.128.0.1").value()));
}

}  // namespace
}  // namespace chepiao
