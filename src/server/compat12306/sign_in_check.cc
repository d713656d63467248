#include "server/compat12306/sign_in_check.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/crypto/hash.h"
#include "platform/render/qr_code.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "server/common/signed_digits.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/told.h"

// Messages, sliders and pictures that 12306 has people answer when they sign in. Here they are for
// clients to practise with: who signs in is decided by the password.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kGoodFor = std::chrono::minutes{10};
constexpr auto kTimeDigits = std::size_t{16};

std::int64_t period_of(instant at) {
  return at.time_since_epoch() / kGoodFor;
}

// Six digits.
std::string message_code_of(desk const& d, std::string_view username, std::int64_t period) {
  auto const text = fmt::format("message code {} {}", period, username);
  auto const hash = d.c.accounts.signature().of(std::as_bytes(std::span{text}));
  return fmt::format("{:06}", first_u64(hash) % 1'000'000);
}

std::string slider_subject(std::string_view username) {
  return std::string{"slider "} += username;
}

bool is_slider_known(desk const& d, asked const& a) {
  auto const digits = digits_in(d.c.accounts.signature(), slider_subject(a["username"]),
                                a["if_check_slide_passcode_token"], kTimeDigits);
  auto now = std::string{};
  append_hex(now, static_cast<std::uint64_t>(period_of(d.c.time.now())));
  auto before = std::string{};
  append_hex(before, static_cast<std::uint64_t>(period_of(d.c.time.now() - kGoodFor)));
  return digits && (*digits == now || *digits == before);
}

// Some clients have the answer handed to a function of theirs. Its name stands in a script, so it
// is one or none.
http::response told_to_script(asked const& a, json::object what) {
  auto answer = flat(std::move(what));
  auto const name = a["callback"];
  auto const is_name =
      !name.empty() && std::ranges::all_of(name, [](char c) { return is_alnum(c) || c == '_'; });
  if (is_name) {
    answer.content_type = "application/javascript;charset=UTF-8";
    answer.body = fmt::format("/**/{}({});", name, answer.body);
  }
  return answer;
}

// "39,45,112,43": where it was touched, at least once.
bool is_touched(std::string_view answer) {
  auto numbers = std::size_t{0};
  while (!answer.empty()) {
    auto const end = std::min(answer.find(','), answer.size());
    auto const number = answer.substr(0, end);
    auto const is_number =
        !number.empty() && number.size() <= 3 && std::ranges::all_of(number, is_digit);
    if (!is_number) {
      return false;
    }
    ++numbers;
    answer.remove_prefix(std::min(end + 1, answer.size()));
  }
  return numbers > 0 && numbers % 2 == 0;
}

}  // namespace

std::optional<std::string_view> flaw_of_check(desk const& d, asked const& a) {
  switch (d.with.check) {
    case sign_in_check::none:
      return std::nullopt;
    case sign_in_check::message: {
      auto const now = period_of(d.c.time.now());
      auto const typed = a["randCode"];
      auto const is_right = typed == message_code_of(d, a["username"], now) ||
                            typed == message_code_of(d, a["username"], now - 1);
      return is_right ? std::nullopt
                      : std::optional<std::string_view>{"短信验证码不正确或已过期，请重新获取"};
    }
    case sign_in_check::slider: {
      auto const is_moved = !a["sessionId"].empty() && !a["sig"].empty();
      return is_moved && is_slider_known(d, a)
                 ? std::nullopt
                 : std::optional<std::string_view>{"滑块验证未通过，请重试"};
    }
  }
  std::unreachable();
}

void check_sign_in(desk const& d, asked const&, reply_to reply) {
  auto const* const code = d.with.check == sign_in_check::none      ? "0"
                           : d.with.check == sign_in_check::message ? "3"
                                                                    : "1";
  reply->respond(flat({{"result_code", 0}, {"result_message", ""}, {"login_check_code", code}}));
}

// Accounts have no phone and no card here: the answer itself tells the code.
void message_code(desk const& d, asked const& a, reply_to reply) {
  constexpr auto kWrongPerson = 11;
  constexpr auto kEndOfCard = std::size_t{4};
  if (a["username"].empty() || a["castNum"].size() != kEndOfCard) {
    return reply->respond(
        flat({{"result_code", kWrongPerson}, {"result_message", "请输入用户名及证件号码后4位"}}));
  }
  auto const code = message_code_of(d, a["username"], period_of(d.c.time.now()));
  reply->respond(flat({{"result_code", 0}, {"result_message", "本站不发送短信，验证码：" + code}}));
}

void slider(desk const& d, asked const& a, reply_to reply) {
  auto digits = std::string{};
  append_hex(digits, static_cast<std::uint64_t>(period_of(d.c.time.now())));
  reply->respond(
      flat({{"result_code", "0"},
            {"result_message", ""},
            {"if_check_slide_passcode_token",
             signed_digits(d.c.accounts.signature(), slider_subject(a["username"]), digits)}}));
}

// The picture says that any place on it will do, and that is so.
void captcha(desk const&, asked const& a, reply_to reply) {
  constexpr auto kDots = 6;
  auto const png = qr_png("任意点击即可", kDots);
  reply->respond(told_to_script(a, {{"result_message", "生成验证码成功"},
                                    {"result_code", "0"},
                                    {"image", to_base64(std::as_bytes(std::span{png}))}}));
}

void check_captcha(desk const&, asked const& a, reply_to reply) {
  reply->respond(
      is_touched(a["answer"])
          ? told_to_script(a, {{"result_message", "验证码校验成功"}, {"result_code", "4"}})
          : told_to_script(a, {{"result_message", "验证码校验失败"}, {"result_code", "5"}}));
}

}  // namespace chepiao::api::wire12306
