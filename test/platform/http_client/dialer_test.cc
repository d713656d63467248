#include "platform/http_client/dialer.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <latch>
#include <string>

#include "platform/http_client/machine_dialer.h"
#include "test/platform/http_client/asking.h"
#include "test/platform/http_client/names.h"
#include "test/support/certificate_files.h"

namespace chepiao::outbound {
namespace {

using chepiao::test::certificate_files;
using chepiao::test::line_server;
using chepiao::test::wire;
using test::ask;
using test::begin;
using test::invented_names;
using test::replying;
using test::why_not;

constexpr auto kFine = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\nX-Thing: a b \r\n\r\nfine";

// Calls to what the operator wrote.
class operators_call : public testing::Test {
 protected:
  static std::string at(line_server const& server, std::string const& path = "/") {
    return "http://127.0.0.1:" + std::to_string(server.port()) + path;
  }

  invented_names names{{{"localhost", {{"127.0.0.1"}}}}};
  dialer out{{.rules = {.anywhere = true}, .calls_max = 2}, names};
};

void stay_silent(wire& client) {
  client.wait_for_the_end();
}

TEST_F(operators_call, says_what_was_asked_and_no_more) {
  auto request = std::string{};
  auto const server = line_server{replying(kFine, &request)};
  auto const got = ask(out, {.method = "POST",
                             .url = at(server, "/pay?x=1"),
                             .headers = {{"Content-Type", "application/json"}, {"X-Empty", ""}},
                             .body = "{\"a\":1}"});
  ASSERT_TRUE(got);
  EXPECT_EQ(got->status, 200);
  EXPECT_EQ(got->body, "fine");
  EXPECT_EQ(got->headers, (std::vector<std::pair<std::string, std::string>>{{"content-length", "4"},
                                                                            {"x-thing", "a b"}}));
  EXPECT_EQ(request, "POST /pay?x=1 HTTP/1.1\nHost: 127.0.0.1:" + std::to_string(server.port()) +
                         "\nUser-Agent: chepiao\nAccept: */*\nContent-Type: application/json\n"
                         "X-Empty:\nContent-Length: 7\n\n{\"a\":1}");
}

TEST_F(operators_call, has_the_method_that_was_asked_for) {
  for (auto const* method : {"GET", "DELETE", "PUT", "PATCH", "POST"}) {
    auto request = std::string{};
    auto const server = line_server{replying(kFine, &request)};
    ASSERT_TRUE(ask(out, {.method = method, .url = at(server)}));
    EXPECT_TRUE(request.starts_with(std::string{method} + " / HTTP/1.1\n")) << request;
  }
}

TEST_F(operators_call, reuses_a_connection_only_with_an_idempotency_key) {
  auto const server = line_server{[](wire& client) {
    while (true) replying(kFine)(client);
  }};
  auto const plain = call{.method = "POST", .url = at(server)};
  auto const keyed = call{.method = "POST", .url = at(server), .headers = {{"Idempotency-Key", "1"}}};
  ASSERT_TRUE(ask(out, keyed));
  ASSERT_TRUE(ask(out, keyed));
  EXPECT_EQ(server.connections(), 1);
  ASSERT_TRUE(ask(out, plain));
  ASSERT_TRUE(ask(out, plain));
  EXPECT_EQ(server.connections(), 3);
}

TEST_F(operators_call, is_sent_again_if_a_reused_connection_ends_without_a_response) {
  auto const server = line_server{[](wire& client) {
    replying(kFine)(client);
    replying("")(client);
  }};
  auto const keyed = call{
      .method = "POST", .url = at(server), .headers = {{"Idempotency-Key", "1"}}, .body = "a=1"};
  ASSERT_TRUE(ask(out, keyed));
  EXPECT_EQ(ask(out, keyed).value().body, "fine");
  EXPECT_EQ(server.connections(), 2);
}

TEST_F(operators_call, cannot_be_broken_out_of) {
  auto const server = line_server{replying(kFine)};
  using header = std::pair<std::string, std::string>;
  for (auto const& odd : {header{"X-A", "b\r\nX-C: d"}, header{"X-A", "b\nc"}, header{"X: A", "b"},
                          header{"", "b"}, header{"X-A\r\n", "b"}, header{"X-A", {"b\0c", 3}}}) {
    EXPECT_EQ(why_not(ask(out, {.url = at(server), .headers = {odd}})), no_answer::not_allowed);
  }
  EXPECT_EQ(why_not(ask(out, {.method = "GET / HTTP/1.1\r\n", .url = at(server)})),
            no_answer::not_allowed);
  EXPECT_EQ(server.connections(), 0);
}

TEST_F(operators_call, takes_no_more_than_it_wants) {
  auto const server = line_server{replying(kFine)};
  EXPECT_EQ(ask(out, {.url = at(server), .answer_bytes_max = 4})->body, "fine");
  EXPECT_EQ(why_not(ask(out, {.url = at(server), .answer_bytes_max = 3})), no_answer::too_long);
  auto const endless = line_server{[](wire& client) {
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    while (true) {
      client.write(std::string(10'000, 'x'));
    }
  }};
  EXPECT_EQ(why_not(ask(out, {.url = at(endless)})), no_answer::too_long);
  auto const talkative = line_server{[](wire& client) {
    client.write("HTTP/1.1 200 OK\r\n");
    while (true) {
      client.write("X-More: " + std::string(1'000, 'x') + "\r\n");
    }
  }};
  EXPECT_EQ(why_not(ask(out, {.url = at(talkative)})), no_answer::too_long);
}

TEST_F(operators_call, ends_in_time) {
  auto const silent = line_server{stay_silent};
  EXPECT_EQ(why_not(ask(out, {.url = at(silent), .timeout = seconds{1}})), no_answer::timed_out);
  EXPECT_EQ(out.figures().failed.at(std::to_underlying(no_answer::timed_out)), 1U);
}

TEST_F(operators_call, fails_where_nobody_answers) {
  auto port = std::uint16_t{0};
  {
    auto const gone = line_server{stay_silent};
    port = gone.port();
  }
  EXPECT_EQ(why_not(ask(out, {.url = "http://127.0.0.1:" + std::to_string(port)})),
            no_answer::unreachable);
  EXPECT_EQ(why_not(ask(out, {.url = "http://nobody.example/"})), no_answer::unreachable);
  auto const rude = line_server{[](wire&) {}};
  EXPECT_EQ(why_not(ask(out, {.url = at(rude)})), no_answer::unreachable);
  EXPECT_EQ(rude.connections(), 1);  // nothing is asked twice
}

TEST_F(operators_call, is_one_of_so_many_and_ends_with_the_program) {
  auto const silent = line_server{stay_silent};
  auto first = begin(out, {.url = at(silent)});
  auto second = begin(out, {.url = at(silent)});
  EXPECT_EQ(why_not(ask(out, {.url = at(silent)})), no_answer::too_many);
  EXPECT_EQ(out.figures().open, 2U);
  out.stop();
  EXPECT_EQ(why_not(first.get()), no_answer::stopping);
  EXPECT_EQ(why_not(second.get()), no_answer::stopping);
  EXPECT_EQ(why_not(ask(out, {.url = at(silent)})), no_answer::stopping);
}

TEST_F(operators_call, trusts_only_certificates_that_it_should) {
  auto const files = certificate_files{};
  auto const server = line_server{[&](wire& client) {
    client.start_tls(files);
    replying(kFine)(client);
  }};
  auto const url = "https://localhost:" + std::to_string(server.port());
  EXPECT_EQ(why_not(ask(out, {.url = url})), no_answer::unreachable);
  auto trusting = dialer{{.rules = {.anywhere = true}, .trusted = files.certificate()}, names};
  EXPECT_EQ(ask(trusting, {.url = url})->body, "fine");
  // The certificate is localhost's, not that of the number.
  EXPECT_EQ(why_not(ask(trusting, {.url = "https://127.0.0.1:" + std::to_string(server.port())})),
            no_answer::unreachable);
}

// The name leads elsewhere, and is the one that counts.
TEST_F(operators_call, reaches_the_machine_that_it_names) {
  auto const files = certificate_files{};
  auto request = std::string{};
  auto const server = line_server{[&](wire& client) {
    client.start_tls(files);
    replying(kFine, &request)(client);
  }};
  auto elsewhere =
      invented_names{{{"localhost", {{"192.0.2.1"}}}, {"other.example", {{"192.0.2.1"}}}}};
  auto trusting = dialer{{.rules = {.anywhere = true}, .trusted = files.certificate()}, elsewhere};
  auto machines = machine_dialer{trusting};
  auto const port = std::to_string(server.port());
  EXPECT_EQ(ask(machines, {.url = "https://localhost:" + port + "@127.0.0.1/a?b=c@d"})->body,
            "fine");
  EXPECT_TRUE(request.starts_with("GET /a?b=c@d HTTP/1.1\nHost: localhost:" + port)) << request;
  EXPECT_EQ(why_not(ask(machines, {.url = "https://other.example:" + port + "@127.0.0.1/"})),
            no_answer::unreachable);
  EXPECT_EQ(why_not(ask(machines, {.url = "https://somebody@localhost:" + port})),
            no_answer::not_allowed);
}

TEST_F(operators_call, goes_through_no_proxy) {
  auto const proxy = line_server{replying("HTTP/1.1 200 Proxy\r\nContent-Length: 0\r\n\r\n")};
  auto const server = line_server{replying(kFine)};
  ::setenv("http_proxy", at(proxy).c_str(), 1);
  ::setenv("ALL_PROXY", at(proxy).c_str(), 1);
  EXPECT_EQ(ask(out, {.url = at(server)})->body, "fine");
  ::unsetenv("http_proxy");
  ::unsetenv("ALL_PROXY");
  EXPECT_EQ(proxy.connections(), 0);
}

// A server of names that a stranger owns may take its time.
TEST(lookup_of_a_name, that_hangs_holds_up_nobody_else) {
  class stuck_names final : public resolver {
   public:
    std::vector<ip_address> addresses_of(std::string const& host) override {
      if (host == "stuck.example") {
        released.wait();
      }
      return {ip_address_in("127.0.0.1").value()};
    }
    std::latch released{1};
  };
  auto const server = line_server{replying(kFine)};
  auto names = stuck_names{};
  auto out = dialer{{.rules = {.anywhere = true}}, names};
  auto stuck = begin(out, {.url = "http://stuck.example/", .timeout = seconds{1}});
  EXPECT_EQ(ask(out, {.url = "http://localhost:" + std::to_string(server.port())})->body, "fine");
  EXPECT_EQ(why_not(stuck.get()), no_answer::timed_out);
  names.released.count_down();
}

}  // namespace
}  // namespace chepiao::outbound
