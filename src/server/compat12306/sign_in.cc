#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/render/qr_code.h"
#include "platform/text/base64url.h"
#include "server/common/caller.h"
#include "server/common/sign_in_code.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/sign_in_check.h"
#include "server/compat12306/told.h"
#include "server/compat12306/typed_password.h"

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kQrDots = 6;
constexpr auto kPassport = std::string_view{"/passport"};
constexpr auto kOtn = std::string_view{"/otn"};

inner_call password_call(std::string_view username, std::string_view sent) {
  return {.operation = "POST /api/v1/sessions",
          .body = json::object{{"username", username}, {"password", typed_password(sent)}}};
}

inner_call who_call() {
  return {.operation = "GET /api/v1/me"};
}

bool is_known(desk const& d, asked const& a) {
  return account_of(d.c.accounts, a.request()).has_value();
}

http::response signed_in(std::string_view token) {
  auto answer = flat({{"result_message", "登录成功"}, {"uamtk", token}, {"result_code", 0}});
  set_cookie(answer, "uamtk", token, kPassport);
  return answer;
}

http::response qr_state(std::string_view code, std::string_view message) {
  return flat({{"result_message", message}, {"result_code", code}});
}

}  // namespace

void begin_qr(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), {.operation = "POST /api/v1/device-sign-ins"},
       [&d, reply](inner_answer const& got) {
         if (!got.is_good()) {
           return reply->respond(got.raw);
         }
         auto const id = got.text("sign_in_id");
         auto const link = fmt::format(
             "{}/confirm-sign-in#{}.{}", d.with.site.get(), id,
             sign_in_code(d.c.accounts.signature(), id, got.body.at("number").to_number<int>()));
         auto const png = qr_png(link, kQrDots);
         reply->respond(flat({{"image", to_base64(std::as_bytes(std::span{png}))},
                              {"result_message", "生成二维码成功"},
                              {"result_code", "0"},
                              {"uuid", std::string{id} + '.' + std::string{got.text("secret")}}}));
       });
}

void check_qr(desk const& d, asked const& a, reply_to reply) {
  auto const uuid = a["uuid"];
  auto const dot = std::min(uuid.find('.'), uuid.size());
  auto const secret = uuid.substr(std::min(dot + 1, uuid.size()));
  if (dot == 0 || secret.empty()) {
    return reply->respond(qr_state("3", "二维码已过期"));
  }
  d.v1(a.request(),
       {.operation = "POST /api/v1/device-sign-ins/{id}/session",
        .captures = {std::string{uuid.substr(0, dot)}},
        .body = json::object{{"secret", secret}}},
       [reply](inner_answer const& got) {
         constexpr auto kWaiting = 202;
         if (got.raw.status == kWaiting) {
           auto const is_seen = got.body.at("seen").get_bool();
           return reply->respond(is_seen ? qr_state("1", "已扫描，请在手机上确认登录")
                                         : qr_state("0", "二维码状态查询成功"));
         }
         if (!got.is_good()) {
           return reply->respond(got.text("code") == "unknown_sign_in"
                                     ? qr_state("3", "二维码已过期")
                                     : qr_state("5", got.text("detail_zh")));
         }
         auto answer = flat({{"result_message", "扫码登录成功"},
                             {"uamtk", got.text("token")},
                             {"result_code", "2"}});
         set_cookie(answer, "uamtk", got.text("token"), kPassport);
         reply->respond(std::move(answer));
       });
}

void sign_in(desk const& d, asked const& a, reply_to reply) {
  if (auto const flaw = flaw_of_check(d, a)) {
    return reply->respond(flat({{"result_code", 5}, {"result_message", *flaw}}));
  }
  d.v1(a.request(), password_call(a["username"], a["password"]), [reply](inner_answer const& got) {
    reply->respond(got.is_good() ? signed_in(got.text("token")) : got.raw);
  });
}

// The dialect of 2019 is signed in by this alone.
void sign_in_old(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), password_call(a["loginUserDTO.user_name"], a["userDTO.password"]),
       [reply](inner_answer const& got) {
         if (!got.is_good()) {
           return reply->respond(got.raw);
         }
         auto answer = told(json::object{{"otherMsg", ""}, {"loginCheck", "Y"}});
         set_cookie(answer, "tk", got.text("token"), kOtn);
         reply->respond(std::move(answer));
       });
}

void new_token(desk const& d, asked const& a, reply_to reply) {
  if (!is_known(d, a)) {
    return reply->respond(flat({{"result_message", "用户未登录"}, {"result_code", 1}}));
  }
  reply->respond(flat({{"apptk", nullptr},
                       {"result_message", "验证通过"},
                       {"result_code", 0},
                       {"newapptk", a.cookie("uamtk")}}));
}

void take_token(desk const& d, asked const& a, reply_to reply) {
  auto request = a.request();
  auto const token = std::string{a["tk"]};
  std::erase_if(request.headers, [](auto const& each) { return each.first == "authorization"; });
  request.headers.emplace_back("authorization", "Bearer " + token);
  d.v1(request, who_call(), [reply, token](inner_answer const& got) {
    if (!got.is_good()) {
      return reply->respond(flat({{"result_message", "用户未登录"}, {"result_code", 1}}));
    }
    auto answer = flat({{"apptk", token},
                        {"result_code", 0},
                        {"result_message", "验证通过"},
                        {"username", got.text("username")}});
    set_cookie(answer, "tk", token, kOtn);
    reply->respond(std::move(answer));
  });
}

void sign_in_facts(desk const& d, asked const& a, reply_to reply) {
  auto facts = json::object{{"is_login", "N"},
                            {"is_login_passCode", "N"},
                            {"is_uam_login", "Y"},
                            {"is_sweep_login", "Y"},
                            {"is_message_passCode", "N"},
                            {"queryUrl", "leftTicket/" + query_name(d)},
                            {"login_url", "resources/login.html"},
                            {"name", ""},
                            {"now", d.c.time.now().time_since_epoch().count()},
                            {"stu_control", d.c.limits.presale_days},
                            {"other_control", d.c.limits.presale_days},
                            // Not in 12306's protocol: the watch client links to orders with it.
                            {"orders_url", d.with.site.get() + "/orders"}};
  if (!is_known(d, a)) {
    return reply->respond(told(std::move(facts)));
  }
  facts["is_login"] = "Y";
  d.v1(a.request(), who_call(), [reply, facts = std::move(facts)](inner_answer const& got) mutable {
    facts["name"] = got.text("username");
    reply->respond(told(std::move(facts)));
  });
}

void is_signed_in(desk const& d, asked const& a, reply_to reply) {
  reply->respond(told(json::object{{"flag", is_known(d, a)}}));
}

void who_is_it(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), who_call(), [reply](inner_answer const& got) {
    auto const name = got.text("username");
    auto const user = json::object{{"name", name}, {"user_name", name}};
    reply->respond(got.is_good()
                       ? told(json::object{{"userDTO", json::object{{"loginUserDTO", user}}}})
                       : got.raw);
  });
}

void welcome(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), who_call(), [reply](inner_answer const& got) {
    reply->respond(got.is_good() ? told(json::object{{"user_name", got.text("username")},
                                                     {"user_status", "1"},
                                                     {"_is_active", "Y"}})
                                 : got.raw);
  });
}

void sign_out(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), {.operation = "DELETE /api/v1/sessions"}, [reply](inner_answer const&) {
    auto answer = html("<!DOCTYPE html><html><body></body></html>");
    set_cookie(answer, "tk", "", kOtn);
    set_cookie(answer, "uamtk", "", kPassport);
    reply->respond(std::move(answer));
  });
}

}  // namespace chepiao::api::wire12306
