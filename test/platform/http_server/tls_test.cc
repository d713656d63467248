#include <gtest/gtest.h>
#include <openssl/ssl.h>

#include <string>
#include <system_error>

#include "platform/text/settings_text.h"
#include "test/platform/http_server/test_server.h"
#include "test/support/certificate_files.h"
#include "test/support/tls_client.h"

namespace chepiao::http::test {
namespace {

using chepiao::test::certificate_files;
using chepiao::test::tls_client;

tls_files files_of(certificate_files const& made) {
  return {.certificate_chain = made.certificate(), .private_key = made.key()};
}

server_options over_tls(certificate_files const& files) {
  return {.tls = files_of(files)};
}

class tls_version : public testing::TestWithParam<int> {};

TEST_P(tls_version, makes_a_round_trip) {
  auto const files = certificate_files{};
  auto server = test_server{{post("/echo", echo(), 1'000'000)}, over_tls(files)};
  auto connection = server.connect();
  auto client = tls_client{connection, GetParam()};
  ASSERT_EQ(client.connect(), 1);
  EXPECT_EQ(client.protocol(), "http/1.1");
  auto const body = std::string(500'000, 'x');
  client.send("POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc");
  client.send(
      "POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 500000\r\n\r\n" +
      body);
  auto const text = client.receive_all();
  EXPECT_TRUE(text.starts_with("HTTP/1.1 200 OK\r\n"));
  EXPECT_NE(text.find("\r\n\r\nabcHTTP/1.1 200 OK\r\n"), std::string::npos);
  EXPECT_TRUE(text.ends_with("\r\n\r\n" + body));
}

TEST_P(tls_version, sends_more_than_the_socket_takes_at_once) {
  auto body = std::string{};
  for (auto n = 0; body.size() < 12'000'000; ++n) {
    body += std::to_string(n);
  }
  auto const files = certificate_files{};
  auto server = test_server{{post("/echo", echo(), body.size())}, over_tls(files)};
  auto slow = server.connect();
  auto client = tls_client{slow, GetParam()};
  ASSERT_EQ(client.connect(), 1);
  client.send("POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: " +
              std::to_string(body.size()) + "\r\n\r\n" + body);
  EXPECT_EQ(client.read_line(), "HTTP/1.1 200 OK\r");
  // Other responses use the same thread's buffer while the rest of this one waits.
  for (auto i = 0; i < 50; ++i) {
    auto connection = server.connect();
    auto other = tls_client{connection, GetParam()};
    ASSERT_EQ(other.connect(), 1);
    other.send(
        "POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 3\r\n\r\nabc");
    EXPECT_TRUE(other.receive_all().ends_with("\r\n\r\nabc"));
  }
  EXPECT_TRUE(client.receive_all().ends_with("\r\n\r\n" + body));
}

INSTANTIATE_TEST_SUITE_P(tls, tls_version, testing::Values(TLS1_2_VERSION, TLS1_3_VERSION));

TEST(tls, answers_after_a_key_update) {
  auto const files = certificate_files{};
  auto server = test_server{{post("/echo", echo(), 100)}, over_tls(files)};
  auto connection = server.connect();
  auto client = tls_client{connection};
  ASSERT_EQ(client.connect(), 1);
  ASSERT_TRUE(client.request_key_update());
  client.send("POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc");
  client.send(
      "POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 3\r\n\r\ndef");
  auto const text = client.receive_all();
  EXPECT_TRUE(text.contains("\r\n\r\nabcHTTP/1.1 200 OK\r\n"));
  EXPECT_TRUE(text.ends_with("\r\n\r\ndef"));
}

TEST(tls, refuses_old_versions) {
  auto const files = certificate_files{};
  auto server = test_server{{}, over_tls(files)};
  auto connection = server.connect();
  auto client = tls_client{connection, TLS1_1_VERSION};
  EXPECT_NE(client.connect(), 1);
}

TEST(tls, drops_who_speaks_plainly) {
  auto const files = certificate_files{};
  auto server = test_server{{}, over_tls(files)};
  auto client = server.connect();
  client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
  EXPECT_THROW(client.receive(), std::exception);
}

TEST(tls, drops_who_does_not_shake_hands) {
  auto const files = certificate_files{};
  auto options = over_tls(files);
  options.header_deadline = milliseconds{50};
  auto server = test_server{{}, options};
  EXPECT_TRUE(server.connect().closed_by_server());
}

TEST(tls, stops_with_a_connection_open) {
  auto const files = certificate_files{};
  auto server = test_server{{}, over_tls(files)};
  auto connection = server.connect();
  auto client = tls_client{connection};
  ASSERT_EQ(client.connect(), 1);
  server->stop();
  EXPECT_EQ(client.receive_all(), "");
}

TEST(tls, takes_a_renewed_certificate_once_both_files_match) {
  auto const files = certificate_files{};
  auto const renewed = certificate_files{};
  auto const old_pem = read_settings_text(files.certificate());
  auto server = test_server{{post("/echo", echo(), 100)}, over_tls(files)};
  auto const served = [&] {
    auto connection = server.connect();
    auto client = tls_client{connection};
    return client.connect() == 1 ? client.certificate() : "no handshake";
  };
  auto early_connection = server.connect();
  auto early = tls_client{early_connection};
  ASSERT_EQ(early.connect(), 1);

  std::filesystem::remove(files.certificate());
  EXPECT_EQ(served(), old_pem);
  std::filesystem::copy_file(renewed.certificate(), files.certificate());
  EXPECT_EQ(served(), old_pem);
  std::filesystem::rename(renewed.key(), files.key());
  EXPECT_EQ(served(), read_settings_text(renewed.certificate()));

  early.send("POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 3\r\n\r\nabc");
  EXPECT_TRUE(early.receive_all().ends_with("abc"));
}

TEST(tls, wants_files_that_belong_together) {
  auto const files = certificate_files{};
  auto mixed =
      server{{.port = 0, .tls = tls_files{files.certificate(), files.other_key()}}, {}, {}};
  EXPECT_THROW(mixed.start(), std::system_error);
  auto missing =
      server{{.port = 0, .tls = tls_files{files.certificate(), files.key() / "missing"}}, {}, {}};
  EXPECT_THROW(missing.start(), std::system_error);
}

}  // namespace
}  // namespace chepiao::http::test
