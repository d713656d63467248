#include <gtest/gtest.h>

#include <future>
#include <stdexcept>
#include <string>

#include "notify/outbox/folder_carrier.h"
#include "notify/outbox/smtp_carrier.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "test/notify/outbox/letters.h"
#include "test/platform/http_client/names.h"
#include "test/support/certificate_files.h"
#include "test/support/manual_clock.h"
#include "test/support/smtp_receiver.h"
#include "test/support/temporary_folder.h"

namespace chepiao::outbound {
namespace {

using chepiao::test::certificate_files;
using chepiao::test::smtp_receiver;
using enum receipt::outcome;

receipt carry(carrier& way, mail what) {
  auto told = std::promise<receipt>{};
  way.carry(std::move(what), [&](receipt r) { told.set_value(std::move(r)); });
  return told.get_future().get();
}

mail some_mail() {
  return {.from = "tickets@rail.example",
          .to = "lina@example.org",
          .message = "Subject: a\r\n\r\n.dot\r\n..\r\nend\r\n"};
}

class mail_server : public testing::Test {
 protected:
  certificate_files files;
  test::invented_names names{{{"localhost", {{"127.0.0.1"}}}}};
  dialer way{{.rules = {.anywhere = true}, .trusted = files.certificate()}, names};
};

TEST_F(mail_server, gets_letters_and_a_password_over_tls) {
  auto server = smtp_receiver{&files};
  auto post = smtp_carrier{{.url = server.url(), .user = "chepiao", .password = "secret"}, way};
  auto const told = carry(post, some_mail());
  EXPECT_EQ(told.said, "250 2.0.0 taken as 4711");
  EXPECT_EQ(told.is, taken);
  auto const got = server.next();
  EXPECT_TRUE(got.over_tls);
  EXPECT_EQ(got.from, "tickets@rail.example");
  EXPECT_EQ(got.to, "lina@example.org");
  EXPECT_EQ(got.message, some_mail().message);
  EXPECT_EQ(got.credentials, "AGNoZXBpYW8Ac2VjcmV0");  // "\0chepiao\0secret"
}

TEST_F(mail_server, gets_nothing_unencrypted_unless_the_operator_says_so) {
  auto server = smtp_receiver{};  // offers no TLS
  auto careful = smtp_carrier{{.url = server.url()}, way};
  EXPECT_EQ(carry(careful, some_mail()).is, try_again);
  EXPECT_EQ(server.waiting(), 0U);
  auto relay = smtp_carrier{{.url = server.url(), .without_tls = true}, way};
  EXPECT_EQ(carry(relay, some_mail()).is, taken);
  EXPECT_FALSE(server.next().over_tls);
  auto const password = smtp_server{.url = server.url(), .user = "a", .without_tls = true};
  EXPECT_THROW((smtp_carrier{password, way}), std::invalid_argument);
  for (auto const* odd : {"http://localhost", "localhost", "smtp://", "smtp://a:b@localhost"}) {
    EXPECT_THROW((smtp_carrier{{.url = odd}, way}), std::invalid_argument) << odd;
  }
}

TEST_F(mail_server, gets_many_emails_over_one_connection) {
  auto server = smtp_receiver{&files};
  auto post = smtp_carrier{{.url = server.url(), .user = "chepiao", .password = "secret"}, way};
  for (auto i = 0; i < 5; ++i) {
    EXPECT_EQ(carry(post, some_mail()).is, taken);
  }
  EXPECT_EQ(server.connections(), 1);
}

TEST_F(mail_server, that_never_accepts_an_email_holds_up_neither_other_calls_nor_a_stop) {
  auto silent = smtp_receiver{&files};
  silent.be(smtp_receiver::mood::falls_silent);
  auto ended = std::promise<receipt>{};
  smtp_carrier{{.url = silent.url()}, way}.carry(
      some_mail(), [&](receipt got) { ended.set_value(std::move(got)); });
  silent.next();
  auto other = smtp_receiver{&files};
  auto post = smtp_carrier{{.url = other.url()}, way};
  EXPECT_EQ(carry(post, some_mail()).is, taken);
  way.stop();
  EXPECT_EQ(ended.get_future().get().is, try_again);
}

TEST_F(mail_server, is_not_believed_with_another_certificate) {
  auto const others = certificate_files{};
  auto server = smtp_receiver{&others};
  auto post = smtp_carrier{{.url = server.url()}, way};
  auto const told = carry(post, some_mail());
  EXPECT_EQ(told.is, try_again);
  EXPECT_TRUE(told.said.contains("certificate")) << told.said;
  EXPECT_EQ(server.waiting(), 0U);
}

TEST_F(mail_server, fails_in_many_ways) {
  using mood = smtp_receiver::mood;
  struct row {
    mood how;
    receipt::outcome expected;
    std::string said;
  };
  for (auto const& [how, expected, said] : std::initializer_list<row>{
           {mood::does_not_know, refused, "550 5.1.1 no such mailbox"},
           {mood::is_busy, try_again, "451 4.3.0 come again"},
           {mood::is_closed, try_again, "554 5.3.2 not today"},
           {mood::wrong_password, try_again, "535 5.7.8 wrong"},
           {mood::hangs_up, try_again, ""},
           {mood::breaks_off_last, try_again, ""},
       }) {
    auto server = smtp_receiver{&files};
    server.be(how);
    auto post = smtp_carrier{{.url = server.url(), .user = "a", .password = "b"}, way};
    auto const told = carry(post, some_mail());
    EXPECT_EQ(told.is, expected) << told.said;
    EXPECT_FALSE(told.said.empty());
    if (!said.empty()) {
      EXPECT_EQ(told.said, said);
    }
  }
}

TEST_F(mail_server, that_refuses_the_sender_is_reported_and_the_email_waits) {
  using mood = smtp_receiver::mood;
  auto const time = chepiao::test::manual_clock{};
  for (auto const how : {mood::refuses_sender, mood::refuses_sender_late, mood::does_not_know}) {
    auto server = smtp_receiver{&files};
    server.be(how);
    auto failures = service_failures{time};
    auto post = smtp_carrier{{.url = server.url()}, way, &failures};
    auto const got = carry(post, some_mail());
    auto const is_recipient = how == mood::does_not_know;
    EXPECT_EQ(got.is, is_recipient ? refused : try_again) << got.said;
    ASSERT_EQ(failures.entries().size(), is_recipient ? 0U : 1U);
    EXPECT_TRUE(is_recipient || failures.entries().front().latest.message == got.said);
  }
}

struct token_endpoint final : caller {
  void send(call asked, on_answer done) override {
    forms.push_back(std::move(asked.body));
    done(answer{
        .status = status,
        .body = R"({"expires_in":3600,"access_token":"t)" + std::to_string(forms.size()) + "\"}"});
  }
  std::vector<std::string> forms;
  int status = 200;
};

TEST_F(mail_server, gets_an_oauth_token_that_is_renewed_when_old_or_refused) {
  auto time = chepiao::test::manual_clock{};
  auto endpoint = token_endpoint{};
  auto server = smtp_receiver{&files};
  auto const client = oauth_client{.token_url = "https://login.example/token",
                                   .client_id = "shop",
                                   .client_secret = "s",
                                   .scope = "mail",
                                   .refresh_token = {}};
  auto post = smtp_carrier{{.url = server.url(),
                            .user = "a@rail.example",
                            .oauth = std::make_shared<oauth_tokens>(client, endpoint, time)},
                           way};
  auto const sends_with = [&](std::string const& token) {
    ASSERT_EQ(carry(post, some_mail()).is, taken);
    EXPECT_EQ(
        server.next().credentials,
        to_base64(chepiao::bytes_of("user=a@rail.example\001auth=Bearer " + token + "\001\001")));
  };
  sends_with("t1");
  sends_with("t1");
  EXPECT_EQ(endpoint.forms.at(0),
            "grant_type=client_credentials&client_id=shop&client_secret=s&scope=mail");
  time.advance(std::chrono::minutes{59});
  sends_with("t2");
  server.be(smtp_receiver::mood::wrong_password);
  EXPECT_EQ(carry(post, some_mail()).is, try_again);
  server.be(smtp_receiver::mood::takes);
  endpoint.status = 401;
  EXPECT_EQ(carry(post, some_mail()).is, try_again);
  endpoint.status = 200;
  sends_with("t4");
}

// The whole way: a server that is down, then busy, then well.
TEST_F(mail_server, gets_the_letter_once_it_works) {
  auto const folder = chepiao::test::temporary_folder{};
  auto time = chepiao::test::manual_clock{};
  auto server = smtp_receiver{&files};
  auto post = smtp_carrier{{.url = server.url()}, way};
  auto box = outbox{folder.path(),
                    {.from = {"演示铁路", "tickets@rail.example"}},
                    test::plain_seal(),
                    post,
                    time};
  auto const wait_for_attempt = [&](std::uint64_t count) {
    for (auto figures = box.figures(); figures.postponed + figures.sent < count;
         figures = box.figures()) {
      test::settle(box);
    }
  };
  server.be(smtp_receiver::mood::is_closed);
  ASSERT_TRUE(test::post(box, test::some_letter(letter_kind::seats_found, language::zh)));
  wait_for_attempt(1);
  EXPECT_EQ(box.list(letter_state::waiting, 1000, 10).at(0).said, "554 5.3.2 not today");
  server.be(smtp_receiver::mood::is_busy);
  time.advance(seconds{15});
  box.wake();
  wait_for_attempt(2);
  EXPECT_EQ(box.list(letter_state::waiting, 1000, 10).at(0).said, "451 4.3.0 come again");
  server.be(smtp_receiver::mood::takes);
  time.advance(seconds{60});
  box.wake();
  EXPECT_TRUE(server.next().message.contains("\r\nContent-Language: zh-CN\r\n"));
  wait_for_attempt(3);
  EXPECT_EQ(box.list(letter_state::sent, 1000, 10).at(0).said, "250 2.0.0 taken as 4711");
}

TEST(folder_of_letters, has_a_file_for_each) {
  auto const folder = chepiao::test::temporary_folder{};
  auto files = system_io{};
  auto time = chepiao::test::manual_clock{};
  auto way = folder_carrier{folder.path() / "mail", files, time};
  EXPECT_EQ(carry(way, some_mail()).is, taken);
  EXPECT_EQ(carry(way, some_mail()).is, taken);
  auto const names = files.list(folder.path() / "mail");
  ASSERT_EQ(names.size(), 2U);
  EXPECT_TRUE(names[0].ends_with("-000001.eml"));
  auto const bytes = files.read(folder.path() / "mail" / names[0], 10'000).value();
  EXPECT_EQ(bytes.size(), some_mail().message.size());
}

}  // namespace
}  // namespace chepiao::outbound
