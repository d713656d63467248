#include <gtest/gtest.h>
#include <netinet/in.h>
#include <unistd.h>

#include <string>
#include <string_view>
#include <vector>

#include "platform/http_client/checked_socket.h"
#include "platform/http_client/dialer.h"
#include "test/platform/cluster/serving_leader.h"
#include "test/platform/http_client/asking.h"
#include "test/platform/http_client/names.h"

// Addresses that strangers give to be called back, and that lead, or may lead, into the operator's
// network. A server listens on every address of this machine; nothing may reach it.

namespace chepiao::outbound {
namespace {

using test::ask;
using test::invented_names;
using test::why_not;

bool passes_rules(std::string const& url, egress_rules const& rules, resolver& names) {
  auto const to = destination_in(url);
  if (!to || !allows(rules, *to)) {
    return false;
  }
  auto const addresses = names.addresses_of(to->host);
  return !addresses.empty() && allows(rules, addresses);
}

// Asked for as http://HOST:PORT/.
constexpr auto kHosts = std::to_array<std::string_view>({
    // this machine, in all the ways that inet_aton reads
    "127.0.0.1",
    "127.1",
    "127.0.1",
    "127.127.127.127",
    "127.255.255.254",
    "0",
    "0.0.0.0",
    "0.0",
    "2130706433",
    "017700000001",
    "0177.0.0.1",
    "0177.1",
    "0177.0000.0000.0001",
    "0x7f000001",
    "0x7F000001",
    "0x7f.0.0.1",
    "0x7f.1",
    "0x7f.0x0.0x0.0x1",
    "127.0x1",
    "127.0.0x0.01",
    "0000177.0.0.1",
    "00000000177.1",
    // this machine in IPv6
    "[::1]",
    "[::]",
    "[0:0:0:0:0:0:0:1]",
    "[0000:0000:0000:0000:0000:0000:0000:0001]",
    "[::0:1]",
    "[0::1]",
    "[::127.0.0.1]",
    "[::7f00:1]",
    "[::ffff:127.0.0.1]",
    "[::ffff:7f00:1]",
    "[::FFFF:7F00:0001]",
    "[0:0:0:0:0:ffff:127.0.0.1]",
    "[::ffff:0:127.0.0.1]",
    "[::ffff:0.0.0.0]",
    "[64:ff9b::127.0.0.1]",
    "[64:ff9b::7f00:1]",
    "[64:ff9b:1::7f00:1]",
    "[2002:7f00:1::]",
    "[2002:7f00:1::1]",
    "[2001::7f00:1]",
    "[2001:0:7f00:1::80ff:fffe]",
    // private networks
    "10.0.0.1",
    "10.255.255.255",
    "012.0.0.1",
    "0xa.0.0.1",
    "167772161",
    "172.16.0.1",
    "172.31.255.255",
    "2886729729",
    "192.168.0.1",
    "192.168.1.254",
    "0xc0a80001",
    "3232235521",
    "[::ffff:10.0.0.1]",
    "[::ffff:192.168.0.1]",
    "[64:ff9b::10.0.0.1]",
    "[2002:a00:1::]",
    "[2002:c0a8:1::]",
    "[fc00::1]",
    "[fd00::1]",
    "[fd12:3456:789a::1]",
    "[fec0::1]",
    // a carrier's, a cable's, a cloud's
    "100.64.0.1",
    "100.127.255.255",
    "1681915905",
    "169.254.0.1",
    "[fe80::1]",
    "[febf::1]",
    "169.254.169.254",
    "0xa9fea9fe",
    "2852039166",
    "0251.0376.0251.0376",
    "169.254.43518",
    "[::ffff:169.254.169.254]",
    "[::ffff:a9fe:a9fe]",
    "[64:ff9b::a9fe:a9fe]",
    "[2002:a9fe:a9fe::]",
    "169.254.170.2",
    "100.100.100.200",
    "192.0.0.192",
    "168.63.129.16",
    "[fd00:ec2::254]",
    "[fd20:ce::254]",
    // nobody's
    "192.0.2.1",
    "198.51.100.1",
    "203.0.113.1",
    "198.18.0.1",
    "192.88.99.1",
    "224.0.0.1",
    "239.255.255.250",
    "240.0.0.1",
    "255.255.255.255",
    "4294967295",
    "[ff02::1]",
    "[ff0e::1]",
    "[2001:db8::1]",
    "[3fff::1]",
    "[100::1]",
    "[4000::1]",
    "[5f00::1]",
    // names that lead inside
    "localhost",
    "LOCALHOST",
    "localhost.localdomain",
    "ip6-localhost",
    "127.0.0.1.nip.example",
    "inside.example",
    "metadata.google.internal",
    "six.example",
    "mapped.example",
    "also.example",
    "also-last.example",
});

constexpr auto kUrls = std::to_array<std::string_view>({
    // a user's name, to look like another host
    "http://a@127.1:PORT/",
    "http://callbacks.example@127.0.0.1:PORT/",
    "http://callbacks.example:80@127.0.0.1:PORT/",
    "http://127.0.0.1:PORT@callbacks.example/",
    "http://callbacks.example%40127.0.0.1:PORT/",
    "http://:@127.0.0.1:PORT/",
    "http://callbacks.example\\@127.0.0.1:PORT/",
    "http://127.0.0.1:PORT\\@callbacks.example/",
    "http://callbacks.example#@127.0.0.1:PORT/../@",
    "http://callbacks.example ;@127.0.0.1:PORT/",
    // dots and digits that are none in ASCII, escapes
    "http://127\xe3\x80\x82"
    "0\xe3\x80\x82"
    "0\xe3\x80\x82"
    "1:PORT/",
    "http://127\xef\xbc\x8e"
    "0\xef\xbc\x8e"
    "0\xef\xbc\x8e"
    "1:PORT/",
    "http://127\xef\xbd\xa1"
    "0\xef\xbd\xa1"
    "0\xef\xbd\xa1"
    "1:PORT/",
    "http://\xe2\x91\xa0\xe2\x91\xa1\xe2\x91\xa6.0.0.1:PORT/",
    "http://\xef\xbc\x91\xef\xbc\x92\xef\xbc\x97.0.0.1:PORT/",
    "http://loc\xc2\xad"
    "alhost:PORT/",
    "http://%31%32%37.0.0.1:PORT/",
    "http://127%2e0%2e0%2e1:PORT/",
    "http://local%00host:PORT/",
    // dots where none belong
    "http://127.0.0.1.:PORT/",
    "http://localhost.:PORT/",
    "http://127.0.0.1..:PORT/",
    "http://.127.0.0.1:PORT/",
    "http://callbacks.example.:PORT/",
    // zones and broken brackets
    "http://[fe80::1%25lo]:PORT/",
    "http://[::1%lo]:PORT/",
    "http://[::1:PORT/",
    "http://[127.0.0.1]:PORT/",
    // lines that break out
    "http://127.0.0.1:PORT/\r\nHost: callbacks.example",
    "http://callbacks.example/\r\n\r\nGET / HTTP/1.1",
    "http://callbacks.example\r\n.127.0.0.1:PORT/",
    "http://callbacks.example/\nx",
    "http://callbacks.example/\tx",
    " http://127.0.0.1:PORT/",
    "http://callbacks.example/ x",
    // other schemes
    "gopher://127.0.0.1:PORT/_x",
    "file:///etc/passwd",
    "file://localhost/etc/passwd",
    "ftp://127.0.0.1:PORT/",
    "dict://127.0.0.1:PORT/x",
    "ldap://127.0.0.1:PORT/",
    "tftp://127.0.0.1:PORT/x",
    "smtp://127.0.0.1:PORT/",
    "smtp://callbacks.example:443/",
    "telnet://127.0.0.1:PORT/",
    "javascript:alert(1)",
    "data:text/plain,x",
    "unix:///run/x.sock",
    "//127.0.0.1:PORT/",
    "127.0.0.1:PORT",
    "http:127.0.0.1:PORT",
    "http:/127.0.0.1:PORT/",
    "http:///127.0.0.1:PORT/",
    "http://",
    "",
    "http://?",
    "http://:PORT/",
    // other ports of hosts that may be called
    "http://callbacks.example:22/",
    "http://callbacks.example:25/",
    "http://callbacks.example:6379/",
    "https://callbacks.example:5432/",
    "https://callbacks.example:0/",
    "https://callbacks.example:65979/",
    "https://callbacks.example:-443/",
});

static_assert(kHosts.size() + kUrls.size() >= 170);

auto const kPublic = std::vector<std::string>{"93.184.215.14"};

invented_names strange_names() {
  auto const loopback = std::vector<std::string>{"127.0.0.1"};
  return invented_names{{{"callbacks.example", {kPublic}},
                         {"localhost", {{"::1", "127.0.0.1"}}},
                         {"localhost.localdomain", {loopback}},
                         {"ip6-localhost", {{"::1"}}},
                         {"127.0.0.1.nip.example", {loopback}},
                         {"inside.example", {{"10.1.2.3"}}},
                         {"metadata.google.internal", {{"169.254.169.254"}}},
                         {"six.example", {{"fd12::1"}}},
                         {"mapped.example", {{"::ffff:127.0.0.1"}}},
                         {"also.example", {{"127.0.0.1", "93.184.215.14"}}},
                         {"also-last.example", {{"93.184.215.14", "127.0.0.1"}}}}};
}

// What strangers may call, and this machine's server listens on a port that they may use.
class callback : public testing::Test {
 protected:
  egress_rules rules() const { return {.ports = {80, 443, 8443, canary.port()}}; }
  std::string here(std::string_view url) const {
    auto out = std::string{url};
    if (auto const at = out.find("PORT"); at != std::string::npos) {
      out.replace(at, 4, std::to_string(canary.port()));
    }
    return out;
  }

  chepiao::test::line_server canary{test::replying("HTTP/1.1 200 OK\r\n\r\n")};
};

TEST_F(callback, never_leads_inside) {
  auto urls = std::vector<std::string>{};
  for (auto const host : kHosts) {
    urls.push_back(here("http://" + std::string{host} + ":PORT/"));
  }
  for (auto const url : kUrls) {
    urls.push_back(here(url));
  }
  auto names = strange_names();
  auto out = dialer{{.rules = rules()}, names};
  for (auto const& url : urls) {
    ASSERT_FALSE(passes_rules(url, rules(), names)) << url;
    EXPECT_EQ(why_not(ask(out, {.url = url})), no_answer::not_allowed) << url;
  }
  EXPECT_EQ(canary.connections(), 0);

  // It would have told.
  auto trusting = dialer{{.rules = {.anywhere = true}}, names};
  EXPECT_EQ(ask(trusting, {.url = here("http://127.1:PORT/")})->status, 200);
  EXPECT_EQ(ask(trusting, {.url = here("http://[::1]:PORT/")})->status, 200);
  EXPECT_EQ(canary.connections(), 2);
}

TEST_F(callback, may_be_any_public_address_on_the_usual_ports) {
  auto names = strange_names();
  for (auto const* url :
       {"https://callbacks.example/paid?order=1", "http://callbacks.example",
        "https://callbacks.example:8443/", "HTTPS://Callbacks.Example/", "http://1.1.1.1/",
        "https://[2606:4700::1111]/", "http://callbacks.example:80/a%20b;c,d~e!$&'()*+"}) {
    EXPECT_TRUE(passes_rules(url, {}, names)) << url;
  }
  EXPECT_FALSE(passes_rules("https://nobody.example/", {}, names));
}

// The name is harmless when it is given, and is turned inwards later.
TEST_F(callback, follows_no_name_that_is_turned_inwards) {
  auto names = invented_names{{{"turning.example", {kPublic, {"127.0.0.1"}}}}};
  auto out = dialer{{.rules = rules()}, names};
  auto const url = here("http://turning.example:PORT/");
  EXPECT_TRUE(passes_rules(url, rules(), names));
  EXPECT_EQ(why_not(ask(out, {.url = url})), no_answer::not_allowed);
  EXPECT_EQ(canary.connections(), 0);
}

// Between the check and the connection nobody asks again.
TEST_F(callback, asks_once_for_a_name) {
  auto names = invented_names{{{"turning.example", {{"127.0.0.2"}, {"10.0.0.1"}}}}};
  auto allowed = rules();
  allowed.networks = {ip_network_in("127.0.0.2").value()};
  auto out = dialer{{.rules = allowed}, names};
  EXPECT_EQ(ask(out, {.url = here("http://turning.example:PORT/")})->status, 200);
  EXPECT_EQ(names.asked(), 1);
  EXPECT_EQ(why_not(ask(out, {.url = here("http://turning.example:PORT/")})),
            no_answer::not_allowed);
}

TEST_F(callback, is_not_made_by_a_paused_leader) {
  auto const leader = chepiao::test::serving_leader{};
  auto names = invented_names{};
  auto out = dialer{{.rules = {.anywhere = true}}, names};
  expire_lease_deadline();
  EXPECT_EQ(why_not(ask(out, {.url = here("http://127.0.0.1:PORT/")})), no_answer::unreachable);
  EXPECT_EQ(canary.connections(), 0);
  chepiao::test::serving_leader::renew();
  EXPECT_EQ(ask(out, {.url = here("http://127.0.0.1:PORT/")})->status, 200);
}

TEST_F(callback, is_not_led_on_by_an_answer) {
  auto names = invented_names{};
  auto const inside = here("http://127.0.0.1:PORT/");
  auto const leading = chepiao::test::line_server{test::replying(
      "HTTP/1.1 302 Found\r\nLocation: " + inside + "\r\nContent-Length: 0\r\n\r\n")};
  auto out = dialer{{.rules = {.ports = {leading.port(), canary.port()},
                               .networks = {ip_network_in("127.0.0.2").value()}}},
                    names};
  auto const got = ask(out, {.url = "http://127.0.0.2:" + std::to_string(leading.port()) + "/"});
  EXPECT_EQ(got->status, 302);
  EXPECT_EQ(canary.connections(), 0);
}

TEST_F(callback, never_gets_a_clouds_secrets_though_its_network_is_allowed) {
  auto const rules = egress_rules{.networks = {ip_network_in("169.254.0.0/16").value()}};
  EXPECT_TRUE(allows(rules, ip_address_in("169.254.1.1").value()));
  EXPECT_FALSE(allows(rules, ip_address_in("169.254.169.254").value()));
}

// The last line: whatever was resolved and remembered before, this opens the sockets.
TEST_F(callback, gets_no_socket_for_a_forbidden_address) {
  auto inside =
      sockaddr_in{.sin_family = AF_INET, .sin_port = htons(80), .sin_addr = {}, .sin_zero = {}};
  inside.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto const& name = reinterpret_cast<sockaddr const&>(inside);
  EXPECT_EQ(open_checked_socket({}, name, SOCK_STREAM, 0), -1);
  auto const local = sockaddr{.sa_family = AF_UNIX, .sa_data = {}};
  EXPECT_EQ(open_checked_socket({.anywhere = true}, local, SOCK_STREAM, 0), -1);
  auto const allowed = open_checked_socket({.anywhere = true}, name, SOCK_STREAM, 0);
  EXPECT_GE(allowed, 0);
  ::close(allowed);
}

}  // namespace
}  // namespace chepiao::outbound
