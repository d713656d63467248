#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/http_server/server.h"
#include "server/agency/host_lines.h"
#include "test/server/api/agency_house.h"
#include "test/support/certificate_files.h"
#include "test/support/tls_client.h"
#include "test/support/web_socket_client.h"

// The host's desk where one goes on talking: over a WebSocket, and line by line.

namespace chepiao::test::host_talk_tests {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

constexpr auto kSocket = std::string_view{"/api/v1/host/sessions/WEB/socket"};

small_world agency_lines() {
  auto world = small_world{};
  world.add({.number = "G1",
             .stops = {"BJP", "NJH", "SHH"},
             .classes = {{.code = "second", .seats = 4}}});
  world.after_sale = rulebook::parse(kFreeRules, "rules.toml");
  world.finish();
  return world;
}

// As both ways tell it.
struct seen {
  std::string text;
  std::string code;
};

class host_talk : public testing::Test {
 protected:
  // A conductor's whole sale; what came of it stands in the books.
  void sell(std::function<seen(std::string const&)> const& type) {
    auto const cashier = h.world.hire("cashier");
    h.told("PUT", "/api/v1/admin/balances/chief", R"({"balance":100000,"was":0})", cashier);
    auto const done = [&](std::string const& text) {
      auto const answer = type(text);
      EXPECT_EQ(answer.code, "ok") << text << '\n' << answer.text;
      return answer.text;
    };
    done("SI");
    EXPECT_THAT(done("AV:BJPSHH/25NOV"), HasSubstr("G1"));
    done("SD1O1");
    done("NM1张三");
    done("SSR FOID CR HK/PPE12345678/P1");
    done("CT13800000000");
    done("PAT:A");
    auto const pnr = done("@").substr(0, 6);
    done("RT" + pnr);
    EXPECT_EQ(type("DETR:CN/" + pnr).code, "no_ticket");
    done("ETDZ:1");
    EXPECT_THAT(done("DETR:CN/" + pnr), HasSubstr("G1"));
    auto const orders = h.told("GET", "/api/v1/orders", "", h.chief).at("orders").as_array();
    ASSERT_EQ(orders.size(), 1U);
    EXPECT_EQ(text(orders[0].at("status")), "TICKETED");
  }

  agency_house h{agency_lines()};
};

class host_socket : public host_talk {
 protected:
  std::string open(header_list const& headers) {
    return socket.open(std::string{kSocket}, headers);
  }
  seen type(std::string const& text) {
    auto const answer =
        boost::json::parse(socket.ask(boost::json::serialize(boost::json::object{{"text", text}})));
    auto const* const shown = answer.as_object().if_contains("text");
    return {.text = shown != nullptr ? chepiao::test::text(*shown) : "",
            .code = chepiao::test::text(answer.at("code"))};
  }

  plain_bytes bytes{h.world.connect()};
  web_socket_client<plain_bytes> socket{bytes};
};

TEST_F(host_socket, sells) {
  EXPECT_THAT(open(as(h.wei)), StartsWith("HTTP/1.1 101 "));
  sell([&](std::string const& text) { return type(text); });
}

TEST_F(host_socket, is_for_who_is_signed_in) {
  EXPECT_THAT(open({}), StartsWith("HTTP/1.1 401 "));
}

// A page of somebody else may have come by the token, but not by the address.
TEST_F(host_socket, is_not_for_pages_of_others) {
  auto headers = as(h.wei);
  headers.emplace_back("Origin", "https://elsewhere.example");
  EXPECT_THAT(open(headers), StartsWith("HTTP/1.1 403 "));
}

TEST_F(host_socket, takes_the_token_of_a_page_as_a_protocol) {
  auto const head = open({{"Origin", "http://localhost"},
                          {"Sec-WebSocket-Protocol", "chepiao.host, bearer." + h.wei}});
  EXPECT_THAT(head, StartsWith("HTTP/1.1 101 "));
  EXPECT_THAT(head, HasSubstr("Sec-WebSocket-Protocol: chepiao.host\r\n"));
  EXPECT_EQ(type("SI").code, "ok");
}

TEST_F(host_socket, goes_on_after_what_it_does_not_understand) {
  open(as(h.wei));
  EXPECT_THAT(socket.ask("SI"), HasSubstr("malformed_json"));
  EXPECT_EQ(type("SI").code, "ok");
}

TEST_F(host_socket, ends_for_who_signed_out) {
  open(as(h.wei));
  EXPECT_EQ(type("SI").code, "ok");
  EXPECT_EQ(h.ask("DELETE", "/api/v1/sessions", "", h.wei).status, 204);
  EXPECT_EQ(type("AV:BJPSHH/25NOV").code, "unauthenticated");
  constexpr auto kClose = 8;
  EXPECT_EQ(socket.hear().code, kClose);
}

TEST_F(host_socket, leaves_some_for_others) {
  auto all = std::vector<std::unique_ptr<plain_bytes>>{};
  auto const one_more = [&] {
    all.push_back(std::make_unique<plain_bytes>(h.world.connect()));
    return web_socket_client{*all.back()}.open(std::string{kSocket}, as(h.wei)).substr(9, 3);
  };
  for (auto i = 0; i < 16; ++i) {
    EXPECT_EQ(one_more(), "101") << i;
  }
  EXPECT_EQ(one_more(), "503");
  EXPECT_THAT(open(as(h.chief)), StartsWith("HTTP/1.1 101 "));
}

class line_port : public host_talk {
 protected:
  line_port() {
    server.start();
    connection = std::make_unique<http_client>(server.port());
    client = std::make_unique<tls_client>(*connection);
    EXPECT_EQ(client->connect(), 1);
    EXPECT_EQ(answer().code, "sign_in");
  }
  seen answer() {
    auto out = seen{};
    for (auto line = client->read_line();; line = client->read_line()) {
      if (line.starts_with("# ")) {
        out.code = line.substr(2);
        return out;
      }
      out.text += line + '\n';
    }
  }
  seen type(std::string const& text) {
    client->send(text + '\n');
    return answer();
  }

  certificate_files files;
  http::server server{
      {.port = 0, .io_threads = 1, .tls = http::tls_files{files.certificate(), files.key()}},
      api::host_lines(h.world.agencies().rooms())};
  std::unique_ptr<http_client> connection;
  std::unique_ptr<tls_client> client;
};

TEST_F(line_port, sells) {
  EXPECT_EQ(type(h.wei).code, "ok");
  sell([&](std::string const& text) { return type(text); });
}

TEST_F(line_port, takes_the_secret_of_an_api_key) {
  EXPECT_EQ(type(h.program.name + ' ' + h.program.secret).code, "ok");
  EXPECT_THAT(type("SI").text, HasSubstr("BJP001"));
}

TEST_F(line_port, takes_the_secret_of_a_terminal) {
  EXPECT_EQ(type(h.terminal.name + ' ' + h.terminal.secret).code, "ok");
  EXPECT_THAT(type("SI").text, HasSubstr("BJP001"));
}

// And does not say again what was typed.
TEST_F(line_port, does_nothing_for_who_is_not_signed_in) {
  client->send(h.program.name + " wrong-secret\nSI\n");
  auto const all = client->receive_all();
  EXPECT_THAT(all, EndsWith("# unauthenticated\n"));
  EXPECT_THAT(all, testing::Not(HasSubstr("wrong-secret")));
}

TEST_F(line_port, answers_what_was_typed_ahead_in_turn) {
  client->send(h.wei + "\nSI\nTOL\n?!\n");
  EXPECT_EQ(answer().code, "ok");
  EXPECT_THAT(answer().text, HasSubstr("BJP001"));
  EXPECT_EQ(answer().code, "ok");
  EXPECT_EQ(answer().code, "format");
}

TEST_F(line_port, refuses_a_line_that_is_too_long_and_goes_on) {
  type(h.wei);
  EXPECT_EQ(type("RMK " + std::string(10'000, 'X')).code, "format");
  EXPECT_EQ(type("SI").code, "ok");
}

TEST_F(line_port, ends_for_who_signed_out) {
  type(h.wei);
  EXPECT_EQ(h.ask("DELETE", "/api/v1/sessions", "", h.wei).status, 204);
  EXPECT_EQ(type("SI").code, "unauthenticated");
  EXPECT_EQ(client->receive_all(), "");
}

}  // namespace
}  // namespace chepiao::test::host_talk_tests
