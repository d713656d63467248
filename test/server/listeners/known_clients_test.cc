#include "server/listeners/known_clients.h"

#include <array>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "platform/ip/trusted_proxies.h"

namespace chepiao::app {
namespace {

// Whom an endpoint sees when `peer` asks and names somebody else.
std::string seen_from(std::string const& peer, trusted_proxies const& proxies) {
  auto seen = std::string{};
  auto const routes = with_known_clients(
      {{"GET", "/",
        [&](http::request const& r, std::unique_ptr<http::responder>) { seen = r.peer; }}},
      proxies);
  auto request = http::request{};
  request.peer = peer;
  request.headers = {{"x-forwarded-for", "198.51.100.7"}};
  routes.front().handle(std::move(request), nullptr);
  return seen;
}

TEST(known_clients, are_those_behind_a_proxy_that_is_trusted) {
  auto const ranges = std::array{std::string{"10.0.0.0/8"}};
  auto const proxies = trusted_proxies{ranges};
  EXPECT_EQ(seen_from("10.1.2.3", proxies), "198.51.100.7");
  EXPECT_EQ(seen_from("192.0.2.1", proxies), "192.0.2.1") << "anybody can write that header";
  EXPECT_EQ(seen_from("10.1.2.3", {}), "10.1.2.3");
}

}  // namespace
}  // namespace chepiao::app
