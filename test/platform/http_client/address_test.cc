#include <gtest/gtest.h>

#include "platform/http_client/destination.h"
#include "platform/ip/address_kind.h"

namespace chepiao::outbound {
namespace {

address_kind kind(std::string_view text) {
  return kind_of(ip_address_in(text).value());
}

TEST(address, has_a_kind) {
  using enum address_kind;
  struct row {
    std::string_view address;
    address_kind kind;
  };
  for (auto const& [address, expected] : std::initializer_list<row>{
           {"1.1.1.1", open},
           {"9.255.255.255", open},
           {"10.0.0.0", inside},
           {"10.255.255.255", inside},
           {"11.0.0.0", open},
           {"100.63.255.255", open},
           {"100.64.0.1", shared},
           {"100.100.100.200", metadata},
           {"100.128.0.0", open},
           {"0.0.0.0", loopback},
           {"127.0.0.1", loopback},
           {"127.255.255.254", loopback},
           {"169.254.169.254", metadata},
           {"169.254.169.253", link_local},
           {"172.15.255.255", open},
           {"172.16.0.0", inside},
           {"172.31.255.255", inside},
           {"172.32.0.0", open},
           {"192.0.2.7", documentation},
           {"192.168.1.1", inside},
           {"198.19.0.1", reserved},
           {"224.0.0.1", multicast},
           {"255.255.255.255", reserved},
           {"::", loopback},
           {"::1", loopback},
           {"::2", translated},
           {"::ffff:1.1.1.1", translated},
           {"64:ff9b::7f00:1", translated},
           {"2001:0:1::", translated},
           {"2002:7f00:1::", translated},
           {"2001:db8::1", documentation},
           {"2606:4700::1111", open},
           {"3fff:1000::", open},
           {"4000::1", reserved},
           {"fd00:ec2::254", metadata},
           {"fd12::1", inside},
           {"fe80::1", link_local},
           {"ff02::1", multicast},
       }) {
    EXPECT_EQ(kind(address), expected) << address;
  }
}

TEST(network, holds_its_addresses) {
  auto const holds = [](std::string_view network, std::string_view address) {
    return ip_network_in(network).value().contains(ip_address_in(address).value());
  };
  EXPECT_TRUE(holds("10.1.2.0/23", "10.1.3.255"));
  EXPECT_FALSE(holds("10.1.2.0/23", "10.1.4.0"));
  EXPECT_TRUE(holds("10.1.2.3", "10.1.2.3"));
  EXPECT_FALSE(holds("10.1.2.3", "10.1.2.2"));
  EXPECT_TRUE(holds("0.0.0.0/0", "1.2.3.4"));
  EXPECT_FALSE(holds("::/0", "1.2.3.4"));
  EXPECT_TRUE(holds("fd12::/15", "fd13::1"));
  for (auto const* odd : {"", "10", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/8x", "10.0.0.0/",
                          "::/129", "010.0.0.1", "name"}) {
    EXPECT_FALSE(ip_network_in(odd)) << odd;
  }
}

TEST(destination, is_what_the_url_says) {
  EXPECT_EQ(destination_in("https://Example.COM/a?b"), (destination{"https", "example.com", 443}));
  EXPECT_EQ(destination_in("http://[2606:4700::1111]:8443"),
            (destination{"http", "2606:4700::1111", 8443}));
  EXPECT_EQ(destination_in("http://0x7f.1/"), (destination{"http", "127.0.0.1", 80}));
  EXPECT_EQ(destination_in("smtps://mail.example"), (destination{"smtps", "mail.example", 465}));
}

}  // namespace
}  // namespace chepiao::outbound
