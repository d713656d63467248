#include <gtest/gtest.h>

#include <stdexcept>

#include "notify/push/kind.h"
#include "test/notify/push/world.h"

namespace chepiao::channels {
namespace {

// A point and 16 bytes, from RFC 8291.
constexpr auto kBrowserKey =
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
constexpr auto kBrowserAuth = "BTBZMqHH6r4Tts7J_aSIgg";

std::string complaint_about(std::vector<channel_settings> all) {
  auto here = test::world{};
  try {
    auto const unused = notifier{here.parts(), std::move(all)};
  } catch (std::invalid_argument const& e) {
    return e.what();
  }
  return {};
}

channel_settings named(std::string kind, values with) {
  return {.name = "mine", .kind = std::move(kind), .with = std::move(with)};
}

TEST(settings, are_refused_with_a_sentence_that_names_channel_and_key) {
  struct example {
    channel_settings given;
    std::string complaint;
  };
  auto const examples = std::vector<example>{
      {named("pigeon", {}),
       "channel mine: kind is one of dingtalk, wecom, feishu, telegram, serverchan, pushdeer, "
       "bark, "
       "ntfy, aliyun_voice, webhook, web_push, mail"},
      {named("bark", {}), "channel mine: key is missing"},
      {named("bark", {{"key", ""}}), "channel mine: key is missing"},
      {named("bark", {{"key", "a"}, {"sound", "x"}}),
       "channel mine: bark has no key sound, but key, url"},
      {named("wecom", {{"url", "qyapi.weixin.qq.com?key=tiger-123456"}}),
       "channel mine: url is not a valid URL: use https://..."},
      {named("serverchan", {{"key", "tiger-123456"}}),
       "channel mine: key is not a SendKey: those begin with SCT, or with sctp and a number"},
      {named("webhook", {{"url", "https://a.example"}, {"secret", "whsec_tiger-123456"}}),
       "channel mine: secret begins with whsec_, but the rest is not base64"},
      {named("web_push", {{"endpoint", "https://push.example/1"},
                          {"p256dh", std::string{kBrowserKey}.replace(9, 1, "X")},
                          {"auth", kBrowserAuth}}),
       "channel mine: p256dh is not a valid browser key"},
      {named("web_push",
             {{"endpoint", "https://push.example/1"}, {"p256dh", kBrowserKey}, {"auth", "AAAA"}}),
       "channel mine: auth is not what a browser gives"},
      {named("mail", {{"server", "letters"}, {"from", "tiger"}, {"to", "a@b.example"}}),
       "channel mine: from is not an email address"},
      {named("mail", {{"server", "smtp://a:tiger@b.example"},
                      {"from", "a@b.example"},
                      {"to", "a@b.example"}}),
       "channel mine: server is neither smtp://HOST, nor smtps://HOST, nor a folder"},
      {named("mail",
             {{"server", "smtp://mail.example"}, {"from", "a@b.example"}, {"to", "a@b.example"}}),
       "channel mine: server has to be a folder here: there is no way to mail servers"},
  };
  for (auto const& [given, complaint] : examples) {
    EXPECT_EQ(complaint_about({given}), complaint);
  }
  EXPECT_EQ(complaint_about({test::some_ntfy("a"), test::some_ntfy("a")}),
            "channel a: name is given twice");
  EXPECT_EQ(complaint_about({test::some_ntfy("")}), "channel: name is missing");
}

// Each kind, with secrets that say "tiger".
std::vector<channel_settings> one_of_each() {
  return {
      named("dingtalk",
            {{"url", "https://a.example/robot/send?access_token=tiger1"}, {"secret", "SECtiger"}}),
      named("wecom", {{"url", "https://a.example/webhook/send?key=tiger-1"}}),
      named("feishu", {{"url", "https://a.example/hook/tiger-1"}, {"secret", "a tiger"}}),
      named("telegram", {{"token", "1:tiger"}, {"chat", "4"}}),
      named("serverchan", {{"key", "SCTtiger"}}),
      named("pushdeer", {{"key", "PDUtiger"}}),
      named("bark", {{"key", "tiger"}}),
      named("ntfy", {{"topic", "my-tiger"}, {"token", "tk_tiger"}}),
      named("aliyun_voice", {{"access_key_id", "LTAItiger"},
                             {"access_key_secret", "tiger"},
                             {"phone", "tiger0571"},
                             {"template", "TTS_1"}}),
      named("webhook", {{"url", "https://a.example/tiger1"}, {"secret", "tiger"}}),
      named("web_push", {{"endpoint", "https://a.example/push/tiger-1"},
                         {"p256dh", kBrowserKey},
                         {"auth", kBrowserAuth}}),
  };
}

// Services repeat what they were asked, whole and in parts.
TEST(secrets, are_not_shown_when_a_service_repeats_them) {
  for (auto const& one : one_of_each()) {
    auto here = test::world{};
    auto all = std::string{};
    for (auto const& [name, value] : one.with) {
      all += value + " " + value.substr(value.find_last_of("/=") + 1) + "\\n ";
    }
    auto body = std::string{"{"};
    for (auto const* field : {"errmsg", "msg", "description", "message", "error", "Message"}) {
      body += std::string{"\""} + field + "\":\"bad: " + all + "\",";
    }
    here.calls.answer_with(
        {test::saying(body + R"("code":7,"errcode":7,"Code":"No","ok":false})", 400)});
    auto told = notifier{here.parts(), {one}};
    told.tell(test::some_order());
    told.work();
    auto const shown = told.latest(1).at(0);
    EXPECT_EQ(shown.state, message_state::failed) << one.kind;
    EXPECT_FALSE(shown.said.empty()) << one.kind;
    EXPECT_FALSE(shown.said.contains("tiger")) << one.kind << ": " << shown.said;
    auto const tested = send_test(one, here.parts());
    EXPECT_EQ(tested.said, shown.said) << one.kind;
  }
}

TEST(secrets, are_sent_all_the_same) {
  for (auto const& one : one_of_each()) {
    auto here = test::world{};
    here.calls.answer_with({test::saying("", 500)});
    EXPECT_EQ(send_test(one, here.parts()).is, outbound::receipt::outcome::try_again) << one.kind;
    auto const& sent = here.calls.calls.at(0);
    EXPECT_TRUE((sent.url + sent.body).contains("tiger")) << one.kind;
  }
}

}  // namespace
}  // namespace chepiao::channels
