#include "cli/watch/wire_session.h"

#include <algorithm>
#include <charconv>
#include <span>

#include "platform/base/presale.h"
#include "platform/text/base64url.h"
#include "platform/text/json_members.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;
using trouble_kind = trouble::kind;
using fields = std::vector<std::pair<std::string, std::string>>;

constexpr auto kOtn = std::string_view{"otn"};

// /passport answers without an envelope: result_code, as a number or a text.
or_trouble<json::value> accepted(or_trouble<json::value> answer) {
  if (answer && stringified_at(*answer, "result_code") != "0") {
    return in_trouble(trouble_kind::refused, stringified_at(*answer, "result_message"));
  }
  return answer;
}

server_info server_info_in(json::value const& conf) {
  auto const days = stringified_at(conf, "other_control");
  auto out = server_info{};
  std::from_chars(days.data(), days.data() + days.size(), out.presale_days);
  out.presale_days = std::clamp(out.presale_days, 0, kPresaleDaysMax);
  // The console makes a link of it, so no other scheme may pass.
  if (auto url = stringified_at(conf, "orders_url");
      url.starts_with("https://") || url.starts_with("http://")) {
    out.orders_url = std::move(url);
  }
  return out;
}

}  // namespace

or_trouble<json::value> wire_session::passport(std::string path, fields with, patience& waiting) {
  with.emplace_back("appid", kOtn);
  auto answer = line_.ask({.path = "/passport/web/" + std::move(path), .fields = std::move(with)},
                          cookies_, waiting);
  if (!answer) {
    return std::unexpected{std::move(answer).error()};
  }
  return json::value(*std::move(answer));
}

or_trouble<json::value> wire_session::step(std::string path, fields with, patience& waiting) {
  auto answer =
      line_.data({.path = "/otn/" + std::move(path), .fields = std::move(with)}, cookies_, waiting);
  if (answer && (stringified_at(*answer, "noLogin") == "true")) {
    return in_trouble(trouble_kind::signed_out);
  }
  return answer;
}

or_trouble<std::string> wire_session::page(std::string path,
                                           std::string_view sign,
                                           patience& waiting) {
  return line_.page({.path = "/otn/" + std::move(path), .fields = {{"_json_att", ""}}}, sign,
                    cookies_, waiting);
}

or_trouble<std::vector<std::byte>> wire_session::picture(std::string path,
                                                         fields with,
                                                         patience& waiting) {
  auto const got = line_.page({.path = "/otn/" + std::move(path),
                               .fields = std::move(with),
                               .how = wire_request::verb::get},
                              "", cookies_, waiting);
  if (!got) {
    return std::unexpected{got.error()};
  }
  if (!got->starts_with("\x89PNG") && !got->starts_with("\xFF\xD8")) {
    return in_trouble(trouble_kind::not_understood, "getPassCodeNew");
  }
  auto const bytes = std::as_bytes(std::span{*got});
  return std::vector<std::byte>{bytes.begin(), bytes.end()};
}

or_trouble<bool> wire_session::is_signed_in(patience& waiting) {
  auto const answer = step("login/conf", {}, waiting);
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  line_.set_info(server_info_in(*answer));
  return stringified_at(*answer, "is_login") == "Y";
}

or_trouble<wire_session::code> wire_session::begin_with_code(patience& waiting) {
  auto const answer = accepted(passport("create-qr64", {}, waiting));
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  auto picture = from_base64(stringified_at(*answer, "image"));
  auto id = stringified_at(*answer, "uuid");
  if (!picture || id.empty()) {
    return in_trouble(trouble_kind::not_understood, "create-qr64");
  }
  return code{std::move(id), *std::move(picture)};
}

or_trouble<wire_session::code_state> wire_session::ask_code(std::string const& id,
                                                            patience& waiting) {
  auto const answer = passport("checkqr", {{"uuid", id}}, waiting);
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  auto const state = stringified_at(*answer, "result_code");
  return state == "0"   ? code_state::waiting
         : state == "1" ? code_state::seen
         : state == "2" ? code_state::confirmed
                        : code_state::expired;
}

// "0": the password is enough; "3": a message; else something for a browser.
or_trouble<challenge_answer> wire_session::proof_for(std::string const& username,
                                                     std::string const& document_end,
                                                     answerer const& answers,
                                                     patience& waiting) {
  auto const wanted = accepted(passport("checkLoginVerify", {{"username", username}}, waiting));
  if (!wanted) {
    return std::unexpected{wanted.error()};
  }
  auto const check = stringified_at(*wanted, "login_check_code");
  if (check == "0" || check.empty()) {
    return challenge_answer{};
  }
  auto asked = challenge{.what = challenge::kind::message};
  if (check == "3") {
    auto const sent = accepted(
        passport("getMessageCode", {{"username", username}, {"castNum", document_end}}, waiting));
    if (!sent) {
      return std::unexpected{sent.error()};
    }
  } else {
    auto const token =
        accepted(passport("slide-passcode", {{"slideMode", "0"}, {"username", username}}, waiting));
    if (!token) {
      return std::unexpected{token.error()};
    }
    asked = {.what = challenge::kind::picture,
             .token = stringified_at(*token, "if_check_slide_passcode_token")};
  }
  auto answer = answers(asked);
  if (!answer) {
    return in_trouble(trouble_kind::refused,
                      coded_message("verification_unanswered",
                                    "未完成登录验证，请重新登录或改用扫码登录",
                                    "The sign-in check was not completed; try again, or sign in "
                                    "with a QR code"));
  }
  return *std::move(answer);
}

or_trouble<void> wire_session::begin_with_password(std::string const& username,
                                                   std::string const& password,
                                                   std::string const& document_end,
                                                   answerer const& answers,
                                                   patience& waiting) {
  auto const proof = proof_for(username, document_end, answers, waiting);
  if (!proof) {
    return std::unexpected{proof.error()};
  }
  auto form = fields{{"username", username}, {"password", veiled_password(password)}};
  if (proof->contains("randCode")) {
    form.emplace_back("checkMode", "0");
  }
  form.insert(form.end(), proof->begin(), proof->end());
  auto const answer = accepted(passport("login", std::move(form), waiting));
  return answer ? or_trouble<void>{} : std::unexpected{answer.error()};
}

or_trouble<std::string> wire_session::finish(patience& waiting) {
  auto const passed = accepted(passport("auth/uamtk", {}, waiting));
  if (!passed) {
    return std::unexpected{passed.error()};
  }
  auto answer = line_.ask(
      {.path = "/otn/uamauthclient", .fields = {{"tk", stringified_at(*passed, "newapptk")}}},
      cookies_, waiting);
  if (!answer) {
    return std::unexpected{std::move(answer).error()};
  }
  auto const taken = accepted(json::value(*std::move(answer)));
  if (!taken) {
    return std::unexpected{taken.error()};
  }
  return stringified_at(*taken, "username");
}

or_trouble<std::vector<listed_person>> wire_session::people(patience& waiting) {
  auto const answer = step("confirmPassenger/getPassengerDTOs", {{"_json_att", ""}}, waiting);
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  auto out = std::vector<listed_person>{};
  for (auto const& each : array_at(*answer, "normal_passengers")) {
    out.push_back({.name = stringified_at(each, "passenger_name"),
                   .document_kind = stringified_at(each, "passenger_id_type_code"),
                   .document = stringified_at(each, "passenger_id_no"),
                   .phone = stringified_at(each, "mobile_no"),
                   .ticket = stringified_at(each, "passenger_type"),
                   .secret = stringified_at(each, "allEncStr")});
  }
  return out;
}

}  // namespace chepiao::upstream
