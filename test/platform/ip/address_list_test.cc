#include "platform/ip/address_list.h"

#include <gtest/gtest.h>

namespace chepiao::signing::test {
namespace {

bool allows(std::vector<std::string> const& networks, std::string_view address) {
  return address_list::parse(networks).value().allows(address);
}

TEST(address_list, allows_whom_it_names) {
  struct {
    std::vector<std::string> networks;
    char const* address;
    bool allowed;
  } const rows[] = {
      {{}, "198.51.100.1", true},
      {{}, "", true},
      {{"192.0.2.1"}, "192.0.2.1", true},
      {{"192.0.2.1"}, "192.0.2.2", false},
      {{"192.0.2.1"}, "::ffff:192.0.2.1", true},
      {{"192.0.2.0/25"}, "192.0.2.127", true},
      {{"192.0.2.0/25"}, "192.0.2.128", false},
      {{"10.0.0.0/8", "2001:db8::/33"}, "2001:db8:7fff::1", true},
      {{"10.0.0.0/8", "2001:db8::/33"}, "2001:db8:8000::1", false},
      {{"::ffff:10.0.0.0/104"}, "10.1.2.3", true},
      {{"0.0.0.0/0"}, "203.0.113.9", true},
      {{"0.0.0.0/0"}, "2001:db8::1", false},
      {{"::/0"}, "2001:db8::1", true},
      {{"::/0"}, "203.0.113.9", false},
      {{"192.0.2.1"}, "", false},
      {{"192.0.2.1"}, "192.0.2.1:80", false},
      {{"0.0.0.0/0"}, "unknown", false},
  };
  for (auto const& row : rows) {
    EXPECT_EQ(allows(row.networks, row.address), row.allowed)
        << (row.networks.empty() ? "everywhere" : row.networks.front()) << " " << row.address;
  }
}

TEST(address_list, is_read_strictly) {
  for (auto const* bad : {"", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/-0", "10.0.0.0/8 ", "10.0.0",
                          "010.0.0.1", "::/129", "fe80::1%eth0", "agency.example", "*"}) {
    EXPECT_FALSE(address_list::parse(std::vector<std::string>{bad})) << bad;
  }
  EXPECT_TRUE(address_list::parse(std::vector<std::string>(kNetworksMax, "::1")));
  EXPECT_FALSE(address_list::parse(std::vector<std::string>(kNetworksMax + 1, "::1")));
}

TEST(address_list, refuses_a_signed_prefix_length) {
  EXPECT_FALSE(address_list::parse(std::vector<std::string>{"10.0.0.0/-0"}));
  EXPECT_FALSE(address_list::parse(std::vector<std::string>{"10.0.0.0/+8"}));
}

}  // namespace
}  // namespace chepiao::signing::test
