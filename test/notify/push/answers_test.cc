#include <gtest/gtest.h>

#include "notify/push/kind.h"
#include "test/notify/push/world.h"

namespace chepiao::channels {
namespace {

using enum outbound::receipt::outcome;

TEST(answers, mean_what_each_service_says) {
  struct example {
    std::string kind;
    int status;
    std::string body;
    outbound::receipt::outcome meant;
    std::string said;
  };
  auto const examples = std::vector<example>{
      {"dingtalk", 200, R"({"errcode":0,"errmsg":"ok"})", taken, "0 ok"},
      {"dingtalk", 200, R"({"errcode":310000,"errmsg":"sign not match"})", refused,
       "310000 sign not match"},
      {"dingtalk", 200, R"({"errcode":130101,"errmsg":"send too fast"})", try_again,
       "130101 send too fast"},
      {"wecom", 200, R"({"errcode":93000,"errmsg":"invalid webhook url"})", refused,
       "93000 invalid webhook url"},
      {"wecom", 200, R"({"errcode":45009,"errmsg":"api freq out of limit"})", try_again,
       "45009 api freq out of limit"},
      {"feishu", 200, R"({"StatusCode":0,"code":0,"data":{},"msg":"success"})", taken, "0 success"},
      {"feishu", 200, R"({"code":19021,"data":{},"msg":"sign match fail"})", refused,
       "19021 sign match fail"},
      {"telegram", 200, R"({"ok":true,"result":{}})", taken, "true"},
      {"telegram", 401, R"({"ok":false,"error_code":401,"description":"Unauthorized"})", refused,
       "Unauthorized"},
      {"telegram", 429, R"({"ok":false,"error_code":429,"description":"Too Many Requests"})",
       try_again, "Too Many Requests"},
      {"serverchan", 400, R"({"code":40001,"message":"bad pushkey"})", refused,
       "40001 bad pushkey"},
      {"pushdeer", 200, R"({"code":0,"content":{"result":["{\"success\":\"ok\"}"]}})", taken, "0"},
      {"pushdeer", 200, R"({"code":0,"content":{"result":false}})", refused,
       "the service does not recognise this key"},
      {"bark", 200, R"({"code":200,"message":"success"})", taken, "200 success"},
      {"bark", 400, R"({"code":400,"message":"failed to get device token"})", refused,
       "400 failed to get device token"},
      {"aliyun_voice", 200, R"({"Code":"OK","Message":"OK","CallId":"1"})", taken, "OK OK"},
      {"aliyun_voice", 200, R"({"Code":"isv.BUSINESS_LIMIT_CONTROL","Message":"slow"})", try_again,
       "isv.BUSINESS_LIMIT_CONTROL slow"},
      {"webhook", 204, "", taken, "HTTP 204"},
      {"webhook", 410, "<html>", refused, "HTTP 410"},
      {"web_push", 201, "", taken, "HTTP 201"},
      // Somebody else than the service.
      {"dingtalk", 200, "<html>Sign in to this network", try_again, "unexpected response"},
      {"wecom", 502, "<html>", try_again, "HTTP 502"},
      {"ntfy", 200, "[]", try_again, "unexpected response"},
  };
  for (auto const& e : examples) {
    auto const got = judged(test::saying(e.body, e.status), kind_named(e.kind)->replies, {});
    EXPECT_EQ(got.is, e.meant) << e.kind << " " << e.body;
    EXPECT_EQ(got.said, e.said);
  }
}

TEST(answers, that_never_came_are_waited_for_unless_nobody_may_ask) {
  using enum outbound::no_answer;
  for (auto const why : {too_many, unreachable, timed_out, too_long, stopping}) {
    EXPECT_EQ(judged(std::unexpected{why}, {}, {}).is, try_again);
  }
  EXPECT_EQ(judged(std::unexpected{not_allowed}, {}, {}).is, refused);
}

}  // namespace
}  // namespace chepiao::channels
