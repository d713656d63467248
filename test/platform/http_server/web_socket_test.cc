#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <future>
#include <memory>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "platform/http_server/talk.h"
#include "test/platform/http_server/test_server.h"
#include "test/support/certificate_files.h"
#include "test/support/tls_client.h"
#include "test/support/web_socket_client.h"

namespace chepiao::http::test {
namespace {

using chepiao::test::header_list;
using chepiao::test::plain_bytes;
using chepiao::test::web_socket_client;
using plain_socket = web_socket_client<plain_bytes>;

constexpr auto kClose = 8;

talk echoing() {
  return {.hear = [](std::string text, talk::teller tell) { tell({.text = std::move(text)}); }};
}

// GET /talk, with a conversation of its own for each client.
route talking(std::function<talk()> begin) {
  return get("/talk",
             [begin = std::move(begin)](request const& asked, std::unique_ptr<responder> reply) {
               reply->converse(asked, begin());
             });
}

TEST(web_socket, answers_each_message) {
  auto server = test_server{{talking(echoing)}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  auto const head = socket.open("/talk");
  EXPECT_TRUE(head.starts_with("HTTP/1.1 101 ")) << head;
  // The answer to this key stands in RFC 6455, 1.3.
  EXPECT_NE(head.find("s3pPLMBiTxaQ9kYGzzhZRbK+xOo="), std::string::npos) << head;
  EXPECT_EQ(socket.ask("AV:BJPSHH"), "AV:BJPSHH");
  EXPECT_EQ(socket.ask("北京"), "北京");
  auto const longest = std::string(65'536, 'x');
  EXPECT_EQ(socket.ask(longest), longest);
  EXPECT_EQ(server->figures().streams_open, 1U);
}

TEST(web_socket, hears_one_thing_at_a_time) {
  auto busy = std::atomic<bool>{false};
  auto overlaps = std::atomic<int>{0};
  auto clerks = std::vector<std::jthread>{};
  auto server = test_server{{talking([&] {
    return talk{.hear = [&](std::string text, talk::teller tell) {
      overlaps += busy.exchange(true) ? 1 : 0;
      clerks.emplace_back([&busy, text = std::move(text), tell = std::move(tell)]() mutable {
        busy = false;
        tell({.text = std::move(text)});
      });
    }};
  })}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  auto all = std::string{};
  for (auto i = 0; i < 50; ++i) {
    all += plain_socket::framed(chepiao::test::kFinalText, std::to_string(i));
  }
  bytes.send(all);
  for (auto i = 0; i < 50; ++i) {
    ASSERT_EQ(socket.hear().payload, std::to_string(i));
  }
  EXPECT_EQ(overlaps, 0);
}

TEST(web_socket, puts_messages_in_pieces_together) {
  auto server = test_server{{talking(echoing)}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  bytes.send(plain_socket::framed(0x01, "AV:") + plain_socket::framed(0x89, "there?") +
             plain_socket::framed(0x80, "BJPSHH"));
  auto const pong = socket.hear();
  EXPECT_EQ(pong.code, 10);
  EXPECT_EQ(pong.payload, "there?");
  EXPECT_EQ(socket.hear().payload, "AV:BJPSHH");
}

struct attack {
  std::string what;
  std::string bytes;
  int reason;
};
std::ostream& operator<<(std::ostream& out, attack const& each) {
  return out << each.what;
}

class attacked_web_socket : public testing::TestWithParam<attack> {};

TEST_P(attacked_web_socket, says_why_and_ends) {
  auto heard = std::atomic<int>{0};
  auto server = test_server{{talking([&] {
    return talk{.hear =
                    [&](std::string, talk::teller tell) {
                      ++heard;
                      tell({.text = "heard"});
                    },
                .text_max = 1000};
  })}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  bytes.send(GetParam().bytes);
  auto const last = socket.hear();
  EXPECT_EQ(last.code, kClose);
  EXPECT_EQ(last.reason(), GetParam().reason);
  EXPECT_TRUE(bytes.closed_by_server());
  EXPECT_EQ(heard, 0);
}

constexpr auto kProtocolError = 1002;
constexpr auto kNoText = 1007;
constexpr auto kTooBig = 1009;

INSTANTIATE_TEST_SUITE_P(
    framing,
    attacked_web_socket,
    testing::Values(
        attack{"without a mask", "\x81\x02hi", kProtocolError},
        attack{"reserved bits", plain_socket::framed(0xC1, "hi"), kProtocolError},
        attack{"unknown kind", plain_socket::framed(0x83, "hi"), kProtocolError},
        attack{"the rest of nothing", plain_socket::framed(0x80, "hi"), kProtocolError},
        attack{"a message within a message",
               plain_socket::framed(0x01, "a") + plain_socket::framed(0x81, "b"), kProtocolError},
        attack{"a ping in pieces", plain_socket::framed(0x09, "hi"), kProtocolError},
        attack{"a long ping", plain_socket::framed(0x89, std::string(126, 'x')), kProtocolError},
        attack{"no UTF-8", plain_socket::framed(0x81, "\xFF"), kNoText},
        attack{"too long", plain_socket::framed(0x81, std::string(1001, 'x')), kTooBig},
        attack{"too long in pieces",
               plain_socket::framed(0x01, std::string(600, 'x')) +
                   plain_socket::framed(0x80, std::string(600, 'x')),
               kTooBig},
        attack{"a length written longer than it is",
               std::string{"\x81\xFE\x00\x01\x01\x01\x01\x01x", 9}, kProtocolError},
        attack{"2^63 bytes",
               std::string{"\x81\xFF\x7F\xFF\xFF\xFF\xFF\xFF\xFF\xFF"
                           "\x01\x01\x01\x01x"},
               kTooBig}));

struct half_asked {
  std::string what;
  header_list headers;
};
std::ostream& operator<<(std::ostream& out, half_asked const& each) {
  return out << each.what;
}

class half_a_handshake : public testing::TestWithParam<half_asked> {};

// And the connection is closed: a proxy may believe that it is a WebSocket now.
TEST_P(half_a_handshake, opens_nothing) {
  auto server = test_server{{talking(echoing)}};
  auto client = server.connect();
  auto const answer = client.request("GET", "/talk", "", GetParam().headers);
  EXPECT_EQ(answer.status, 400);
  EXPECT_NE(answer.body.find("bad_framing"), std::string::npos);
  EXPECT_EQ(answer.header("sec-websocket-version"), "13");
  EXPECT_EQ(answer.header("connection"), "close");
  EXPECT_TRUE(client.closed_by_server());
  EXPECT_EQ(server->figures().streams_open, 0U);
}

header_list whole_handshake_but(std::string_view name, std::string const& value) {
  auto out = header_list{{"Connection", "Upgrade"},
                         {"Upgrade", "websocket"},
                         {"Sec-WebSocket-Version", "13"},
                         {"Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ=="}};
  for (auto& [known, its] : out) {
    if (known == name) {
      its = value;
    }
  }
  return out;
}

INSTANTIATE_TEST_SUITE_P(
    asked_for,
    half_a_handshake,
    testing::Values(half_asked{"no Connection", whole_handshake_but("Connection", "keep-alive")},
                    half_asked{"an old version", whole_handshake_but("Sec-WebSocket-Version", "8")},
                    half_asked{"a short key", whole_handshake_but("Sec-WebSocket-Key", "abc=")},
                    half_asked{"no key", whole_handshake_but("Sec-WebSocket-Key", "")}));

TEST(web_socket, is_no_answer_to_a_plain_request) {
  auto server = test_server{{talking(echoing), get("/a", answering("a"))}};
  auto client = server.connect();
  EXPECT_EQ(client.get("/talk").status, 400);
  EXPECT_EQ(client.get("/a").body, "a");
}

TEST(web_socket, is_not_given_to_who_speaks_before_the_answer) {
  auto server = test_server{{talking(echoing)}};
  auto client = server.connect();
  client.send(
      "GET /talk HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
      "GET /secret HTTP/1.1\r\nHost: a\r\n\r\n");
  EXPECT_EQ(client.receive().status, 400);
  EXPECT_TRUE(client.closed_by_server());
}

TEST(web_socket, is_refused_where_others_are_answered) {
  auto server = test_server{{get("/a", answering("a"))}};
  auto bytes = plain_bytes{server.connect()};
  auto const head = plain_socket{bytes}.open("/a");
  EXPECT_TRUE(head.starts_with("HTTP/1.1 200 ")) << head;
  EXPECT_NE(head.find("Connection: close"), std::string::npos) << head;
}

TEST(web_socket, ends_with_the_last_answer) {
  auto server = test_server{{talking([] {
    return talk{
        .hear = [](std::string, talk::teller tell) { tell({.text = "goodbye", .is_last = true}); }};
  })}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  EXPECT_EQ(socket.ask("hello"), "goodbye");
  EXPECT_EQ(socket.hear().code, kClose);
  bytes.send(plain_socket::framed(0x88, ""));
  EXPECT_TRUE(bytes.closed_by_server());
}

TEST(web_socket, ends_when_nobody_will_answer) {
  auto server = test_server{{talking([] {
    return talk{.hear = [](std::string const& text, talk::teller const&) {
      if (text == "throw") {
        throw std::runtime_error{"a bug"};
      }
    }};
  })}};
  for (auto const* text : {"drop", "throw"}) {
    auto bytes = plain_bytes{server.connect()};
    auto socket = plain_socket{bytes};
    socket.open("/talk");
    socket.say(text);
    EXPECT_EQ(socket.hear().code, kClose) << text;
  }
  while (server->figures().handler_failures != 1U) {  // it is counted after the end
    std::this_thread::yield();
  }
}

TEST(web_socket, ends_when_nothing_is_said) {
  auto server = test_server{{talking([] {
                              auto with = echoing();
                              with.first_deadline = milliseconds{20};
                              return with;
                            })},
                            {.stream_heartbeat = milliseconds{20}}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  auto const last = socket.hear();
  EXPECT_EQ(last.code, kClose);
  EXPECT_EQ(last.reason(), 1001);
}

TEST(web_socket, ends_for_who_does_not_read) {
  auto server = test_server{{talking([] {
                              return talk{.hear = [](std::string const&, talk::teller tell) {
                                tell({.text = std::string(50'000'000, 'x')});
                              }};
                            })},
                            {.write_deadline = milliseconds{100}}};
  auto bytes = plain_bytes{server.connect()};
  auto socket = plain_socket{bytes};
  socket.open("/talk");
  socket.say("more");
  while (server->figures().connections_open > 0) {
    std::this_thread::yield();
  }
  EXPECT_EQ(server->figures().streams_open, 0U);
}

TEST(web_socket, lets_go_of_what_it_was_given_when_the_client_leaves) {
  auto const kept = std::make_shared<int>();
  auto server = test_server{{talking([&] {
    return talk{.hear = [kept](std::string, talk::teller tell) { tell({.text = "a"}); }};
  })}};
  {
    auto bytes = plain_bytes{server.connect()};
    auto socket = plain_socket{bytes};
    socket.open("/talk");
    EXPECT_EQ(socket.ask("a"), "a");
    EXPECT_EQ(kept.use_count(), 2);
  }
  while (kept.use_count() > 1) {
    std::this_thread::yield();
  }
}

TEST(web_socket, is_refused_when_there_are_too_many) {
  auto server = test_server{{talking(echoing)}, {.streams_max = 1}};
  auto first = plain_bytes{server.connect()};
  plain_socket{first}.open("/talk");
  auto second = plain_bytes{server.connect()};
  EXPECT_TRUE(plain_socket{second}.open("/talk").starts_with("HTTP/1.1 503 "));
  EXPECT_EQ(server->figures().streams_open, 1U);
}

TEST(web_socket, gives_the_last_answer_while_the_server_stops) {
  auto asked = std::promise<talk::teller>{};
  auto server = test_server{{talking([&] {
    return talk{
        .hear = [&](std::string const&, talk::teller tell) { asked.set_value(std::move(tell)); }};
  })}};
  auto busy = std::make_unique<plain_bytes>(server.connect());
  auto socket = plain_socket{*busy};
  socket.open("/talk");
  socket.say("AV:BJPSHH");
  auto tell = asked.get_future().get();
  auto idle = std::make_unique<plain_bytes>(server.connect());
  auto listening = plain_socket{*idle};
  listening.open("/talk");
  auto stopping = std::jthread{[&] { server->stop(); }};
  EXPECT_EQ(listening.hear().reason(), 1001);  // it is stopping
  idle.reset();
  tell({.text = "done"});
  EXPECT_EQ(socket.hear().payload, "done");
  EXPECT_EQ(socket.hear().code, kClose);
  busy.reset();
}

TEST(web_socket, stops_whatever_clients_do_at_that_moment) {
  for (auto round = 0; round < 20; ++round) {
    auto server = test_server{{talking(echoing)}, {.io_threads = 2}};
    auto clients = std::vector<std::jthread>{};
    for (auto i = 0; i < 8; ++i) {
      clients.emplace_back([&, i, connection = server.connect()]() mutable {
        auto bytes = plain_bytes{std::move(connection)};
        auto socket = plain_socket{bytes};
        auto const kind = static_cast<std::uint8_t>(i % 3 == 0 ? 0x88 : i % 3 == 1 ? 0x89 : 0x81);
        try {
          socket.open("/talk");
          do {
            bytes.send(plain_socket::framed(kind, ""));
          } while (socket.hear().code != kClose);
        } catch (std::exception const&) {  // it is over
        }
      });
    }
    while (server->figures().requests_total < clients.size()) {
      std::this_thread::yield();
    }
    server->stop();
    EXPECT_EQ(server->figures().streams_open, 0U);
  }
}

// Who types may be answered long after all is over.
TEST(web_socket, survives_an_answer_after_its_end) {
  auto asked = std::promise<talk::teller>{};
  auto late = talk::teller{};
  {
    auto server = test_server{{talking([&] {
                                return talk{.hear = [&](std::string const&, talk::teller tell) {
                                  asked.set_value(std::move(tell));
                                }};
                              })},
                              {.stop_deadline = milliseconds{20}}};
    auto bytes = plain_bytes{server.connect()};
    auto socket = plain_socket{bytes};
    socket.open("/talk");
    socket.say("AV:BJPSHH");
    late = asked.get_future().get();
    server->stop();
    EXPECT_TRUE(bytes.closed_by_server());
  }
  late({.text = "too late"});
}

TEST(web_socket, goes_over_tls) {
  auto const files = chepiao::test::certificate_files{};
  auto server =
      test_server{{talking(echoing)}, {.tls = tls_files{files.certificate(), files.key()}}};
  auto connection = server.connect();
  auto safe = chepiao::test::tls_client{connection};
  ASSERT_EQ(safe.connect(), 1);
  auto socket = web_socket_client<chepiao::test::tls_client>{safe};
  EXPECT_TRUE(socket.open("/talk").starts_with("HTTP/1.1 101 "));
  EXPECT_EQ(socket.ask("AV:BJPSHH"), "AV:BJPSHH");
  safe.send(socket.framed(0x88, ""));
  EXPECT_EQ(socket.hear().code, kClose);
}

}  // namespace
}  // namespace chepiao::http::test
