#include "platform/http_proxy/forwarder.h"

#include <atomic>
#include <future>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/http_proxy/event_parser.h"
#include "platform/http_proxy/forwarded_message.h"
#include "platform/http_server/target.h"
#include "test/support/http_client.h"

namespace chepiao::test::forwarder_tests {
namespace {

using http::forward_outcome;
using reply_to = std::unique_ptr<http::responder>;

constexpr auto kKey = digest256{std::byte{1}};
constexpr auto kOtherKey = digest256{std::byte{2}};
constexpr auto kLarge = std::size_t{8} << 20U;

std::string text_of(forward_outcome outcome) {
  return std::to_string(std::to_underlying(outcome));
}

// A server that forwards to another one.
struct two_servers {
  explicit two_servers(digest256 const& front_key = kKey, std::size_t requests_max = 16)
      : proxy{{.peer_key = front_key,
               .upstream = [this]() -> std::optional<std::string> {
                 auto const port = upstream_port.load();
                 return port != 0 ? std::optional{fmt::format("127.0.0.1:{}", port)} : std::nullopt;
               },
               .failure =
                   [](forward_outcome outcome) {
                     return http::response{.status = 503, .body = text_of(outcome)};
                   },
               .requests_max = requests_max,
               .connect_deadline = seconds{120}}} {
    open_upstream(0);
    front.start();
  }

  void open_upstream(std::uint16_t port) {
    auto const echo = [this](http::request request, reply_to reply) {
      ++received;
      reply->respond({.content_type = "image/png", .body = std::move(request.body)});
    };
    auto const keep = [this](http::request const&, reply_to reply) {
      held_reply.set_value(std::move(reply));
    };
    upstream.reset();
    upstream = std::make_unique<http::server>(
        http::server_options{.port = port, .io_threads = 1, .peer_key = kKey},
        std::vector<http::route>{
            {"POST", "/echo", echo, kLarge}, {"POST", "/small", echo, 10}, {"POST", "/keep", keep}},
        http::handler{});
    upstream->start();
    upstream_port = upstream->port();
  }

  http_response post(std::string const& path, std::string const& body = {}) const {
    return http_client{front.port()}.post(path, body);
  }

  std::atomic<int> received = 0;
  std::promise<reply_to> held_reply;
  std::atomic<std::uint16_t> upstream_port = 0;
  std::unique_ptr<http::server> upstream;
  http::forwarder proxy;
  http::server front{
      {.port = 0, .io_threads = 1},
      {{"POST", "/{any}", std::bind_front(&http::forwarder::forward, &proxy), kLarge}},
      {}};
};

TEST(forwarder, passes_large_bodies_both_ways_and_reuses_its_connection) {
  auto const world = two_servers{};
  for (auto const size : {std::size_t{0}, kLarge, std::size_t{5}}) {
    auto const body = std::string(size, '\xFF');
    auto const answer = world.post("/echo", body);
    EXPECT_TRUE(answer.body == body) << size;
    EXPECT_EQ(answer.header("content-type"), "image/png");
  }
  EXPECT_LE(world.upstream->figures().connections_total, 2U);
}

TEST(forwarder, passes_a_refusal_that_comes_before_the_body_was_read) {
  auto const world = two_servers{};
  EXPECT_EQ(world.post("/small", std::string(kLarge, 'x')).status, 413);
  EXPECT_EQ(world.post("/small", "x").body, "x");
}

TEST(forwarder, does_not_use_a_connection_that_the_upstream_has_closed) {
  auto world = two_servers{};
  EXPECT_EQ(world.post("/echo", "a").body, "a");
  world.open_upstream(world.upstream_port);
  EXPECT_EQ(world.post("/echo", "b").body, "b");
}

TEST(forwarder, sends_nothing_to_a_server_with_another_key) {
  auto const world = two_servers{kOtherKey};
  EXPECT_EQ(world.post("/echo", "a").body, text_of(forward_outcome::unreachable));
  EXPECT_EQ(world.received, 0);
}

TEST(forwarder, bounds_what_waits_and_ends_it_when_the_upstream_changes) {
  auto world = two_servers{kKey, 1};
  auto waiting = std::async(std::launch::async, [&] { return world.post("/keep"); });
  auto const unanswered = world.held_reply.get_future().get();
  EXPECT_EQ(world.post("/echo").body, text_of(forward_outcome::overloaded));
  world.upstream_port = 0;
  EXPECT_EQ(waiting.get().body, text_of(forward_outcome::unknown));
  EXPECT_EQ(world.post("/echo").body, text_of(forward_outcome::unreachable));
  EXPECT_EQ(world.received, 0);
  EXPECT_EQ(world.proxy.metrics().in_flight, 0U);
}

TEST(forwarded_message, keeps_the_meaning_of_the_target) {
  auto request = http::request{};
  request.path = "/stations/北京 南/50%?#+";
  request.query = {{"q", "a+b &c=d\r\n"}, {"q", ""}, {"空", "/"}};
  auto const parsed = http::parse_target(http::forwarded_target(request));
  ASSERT_TRUE(parsed);
  EXPECT_EQ(parsed->path, request.path);
  EXPECT_EQ(parsed->query, request.query);
}

TEST(forwarded_message, replaces_the_headers_of_one_hop) {
  auto request = http::request{};
  request.method = "HEAD";
  request.path = "/a";
  request.peer = "10.0.0.1";
  request.headers = {{"host", "shop"},           {"forwarded-client", "10.0.0.2"},
                     {"x-forwarded-for", "::1"}, {"transfer-encoding", "chunked"},
                     {"expect", "100-continue"}, {"authorization", "Bearer t"}};
  EXPECT_TRUE(http::is_forwardable(request));
  EXPECT_EQ(http::forwarded_head(request),
            "GET /a HTTP/1.1\r\nhost: shop\r\nauthorization: Bearer t\r\n"
            "forwarded-client: 10.0.0.1\r\ncontent-length: 0\r\n\r\n");
  request.headers.emplace_back("idempotency-key", "a\r\nb: c");
  EXPECT_FALSE(http::is_forwardable(request));
}

struct recorded_events final : http::event_stream {
  bool send(std::string_view event, std::string_view data, std::string_view id) override {
    text += fmt::format("[{}|{}|{}]", event, data, id);
    return true;
  }
  bool open() const override { return true; }
  void close() override {}

  std::string text;
};

TEST(event_parser, finds_events_however_the_bytes_are_split) {
  constexpr auto kWire =
      std::string_view{"event: a\nid: 7\ndata: {\"x\": 1}\ndata:  y\n\n:\n\ndata: \n\ndata: cut"};
  for (auto split = std::size_t{0}; split <= kWire.size(); ++split) {
    auto events = recorded_events{};
    auto parser = http::event_parser{};
    EXPECT_TRUE(parser.relay(kWire.substr(0, split), events));
    EXPECT_TRUE(parser.relay(kWire.substr(split), events));
    EXPECT_EQ(events.text, "[a|{\"x\": 1}\n y|7][||]");
  }
}

}  // namespace
}  // namespace chepiao::test::forwarder_tests
