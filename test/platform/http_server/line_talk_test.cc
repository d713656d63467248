#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>

#include "platform/http_server/server.h"
#include "platform/http_server/talk.h"
#include "test/support/certificate_files.h"
#include "test/support/tls_client.h"

namespace chepiao::http::test {
namespace {

using chepiao::test::certificate_files;
using chepiao::test::http_client;
using chepiao::test::tls_client;

talk echoing_lines() {
  return {.hear =
              [](std::string text, talk::teller tell) {
                auto const is_last = text == "bye";
                tell({.text = "<" + std::move(text) + ">\n", .is_last = is_last});
              },
          .text_max = 10,
          .greeting = "hello\n"};
}

// A started server of lines, and somebody who is connected.
class line_talk : public testing::Test {
 protected:
  void begin(std::function<talk()> with = echoing_lines, server_options options = {}) {
    options.port = 0;
    options.tls = tls_files{files_.certificate(), files_.key()};
    server_ = std::make_unique<server>(
        options, [with = std::move(with)](std::string const&) { return with(); });
    server_->start();
    connection_ = std::make_unique<http_client>(server_->port());
    client_ = std::make_unique<tls_client>(*connection_);
    ASSERT_EQ(client_->connect(), 1);
  }
  void hang_up() {
    client_.reset();
    connection_.reset();
  }
  tls_client& client() { return *client_; }
  server& serving() { return *server_; }

 private:
  certificate_files files_;
  std::unique_ptr<server> server_;
  std::unique_ptr<http_client> connection_;
  std::unique_ptr<tls_client> client_;
};

TEST_F(line_talk, answers_line_by_line) {
  begin();
  EXPECT_EQ(client().read_line(), "hello");
  client().send("one\r\ntwo\nth");
  EXPECT_EQ(client().read_line(), "<one>");
  EXPECT_EQ(client().read_line(), "<two>");
  client().send("ree\n\n");
  EXPECT_EQ(client().read_line(), "<three>");
  EXPECT_EQ(client().read_line(), "<>");
}

TEST_F(line_talk, leaves_out_the_end_of_a_line_that_is_too_long) {
  begin();
  client().send(std::string(100'000, 'x') + "\nnext\n" + "0123456789\n");
  EXPECT_EQ(client().read_line(), "hello");
  EXPECT_EQ(client().read_line(), "<" + std::string(11, 'x') + ">");
  EXPECT_EQ(client().read_line(), "<next>");
  EXPECT_EQ(client().read_line(), "<0123456789>");
}

TEST_F(line_talk, ends_with_the_last_answer) {
  begin();
  client().send("bye\nmore\n");
  EXPECT_EQ(client().receive_all(), "hello\n<bye>\n");
}

TEST_F(line_talk, ends_when_nothing_is_said) {
  begin(
      [] {
        auto with = echoing_lines();
        with.first_deadline = milliseconds{20};
        return with;
      },
      {.stream_heartbeat = milliseconds{20}});
  EXPECT_EQ(client().receive_all(), "hello\n");
}

TEST_F(line_talk, ends_when_the_server_stops) {
  begin();
  EXPECT_EQ(client().read_line(), "hello");
  EXPECT_EQ(serving().figures().connections_open, 1U);
  auto stopping = std::jthread{[&] { serving().stop(); }};
  EXPECT_EQ(client().receive_all(), "");
  hang_up();
  stopping.join();
  EXPECT_EQ(serving().figures().connections_open, 0U);
  EXPECT_EQ(serving().figures().streams_open, 0U);
}

TEST(line_server, needs_a_certificate) {
  auto const talk_to = [](std::string const&) { return echoing_lines(); };
  EXPECT_THROW((server{{.port = 0}, talk_to}), std::invalid_argument);
}

}  // namespace
}  // namespace chepiao::http::test
