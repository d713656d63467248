#include "notify/push/sms_providers.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "notify/push/reply.h"
#include "notify/push/utf16_length.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/gsm_text.h"
#include "platform/text/json_members.h"

namespace chepiao::channels {
namespace {

constexpr auto kAliyunVariableMax = std::size_t{35};
constexpr auto kTwilioNewsMax = std::size_t{320};
constexpr auto kSmsResponseMax = std::size_t{300};

using sms_response = std::expected<outbound::answer, outbound::no_answer>;

struct sms_protocol {
  reply_form replies;
  std::string_view id_field;                    // in every response that accepts a message
  std::vector<std::string_view> account_codes;  // the starts of those that stop every message
  std::function<outbound::call(outbound::sms const&)> call;
};

// Only an error of the recipient or of the message is final. Whatever is wrong with the account or
// a template can be put right, and the message must still go out then.
reply_form sms_replies(reply_form form, std::initializer_list<std::string_view> final_codes) {
  for (auto const code : final_codes) {
    form.rules.push_back({.code = code, .outcome = outbound::receipt::outcome::refused});
  }
  form.rules.push_back({});
  return form;
}

bool may_have_been_sent(sms_response const& got, sms_protocol const& protocol) {
  using enum outbound::no_answer;
  if (!got) return got.error() == timed_out || got.error() == too_long || got.error() == stopping;
  auto const body = parse_object(got->body).value_or(boost::json::object{});
  return (got->status / 100 == 2 || got->status == 504) && !body.contains(protocol.replies.code) &&
         !body.contains(protocol.id_field);
}

bool stops_every_message(sms_response const& got,
                         std::string_view said,
                         sms_protocol const& protocol) {
  return !got || got->status > 400 ||
         std::ranges::any_of(protocol.account_codes,
                             [&](std::string_view code) { return said.starts_with(code); });
}

void record_sms_outcome(service_failures& failures,
                        sms_response const& got,
                        outbound::receipt const& outcome) {
  using enum outbound::receipt::outcome;
  if (outcome.is == taken) return failures.record_success("sms");
  // A delay is the provider's limit for one number.
  if (outcome.is == refused || outcome.retry_after > milliseconds{0}) return;
  auto const is_down =
      !got || got->status >= 500 || outcome.because == outbound::receipt::obstacle::unclear;
  failures.record({.service = "sms",
                   .operation = "send",
                   .reason = is_down ? failure_reason::unavailable : failure_reason::configuration,
                   .message = outcome.said});
}

auto sms_sender(sms_protocol protocol, sms_dependencies const& deps) {
  return [shared = std::make_shared<sms_protocol const>(std::move(protocol)), deps](
             outbound::sms const& message, outbound::carrier::on_receipt done) {
    deps.client.send(shared->call(message),
                     [shared, deps, then = std::move(done)](sms_response const& got) mutable {
                       auto outcome = judged(got, shared->replies, deps.time.now());
                       if (may_have_been_sent(got, *shared)) {
                         outcome = {.is = outbound::receipt::outcome::try_again,
                                    .said = got ? "unexpected response" : outcome.said,
                                    .because = outbound::receipt::obstacle::unclear};
                       } else if (stops_every_message(got, outcome.said, *shared)) {
                         outcome.because = outbound::receipt::obstacle::server;
                       }
                       outcome.said = shortened_utf16(
                           outbound::with_phones_masked(redacted(outcome.said)), kSmsResponseMax);
                       if (deps.failures != nullptr)
                         record_sms_outcome(*deps.failures, got, outcome);
                       then(std::move(outcome));
                     });
  };
}

bool is_mainland_number(std::string_view number) {
  return number.starts_with("+86");
}

// A variable may hold no link, and none may occur twice. So a template has the address of the page
// that finds a booking, and `link` repeats the reference for it.
std::string aliyun_template_parameters(outbound::sms const& message) {
  auto out = boost::json::object{};
  for (auto const& [name, value] : message.parameters) {
    out[name] = shortened_utf16(value, kAliyunVariableMax);
  }
  if (message.parameters.contains("reference")) out["link"] = message.parameters.at("reference");
  return boost::json::serialize(out);
}

}  // namespace

// https://help.aliyun.com/zh/sms/developer-reference/api-dysmsapi-2017-05-25-sendsms
outbound::sms_service aliyun_sms(aliyun_sms_settings settings, sms_dependencies const& deps) {
  auto const has_template = [&](outbound::sms_kind kind) {
    return [in_mainland = settings.mainland.contains(kind),
            abroad = settings.international.contains(kind)](std::string_view to) {
      return is_mainland_number(to) ? in_mainland : abroad;
    };
  };
  auto const accepts = has_template(outbound::sms_kind::code);
  auto const takes_watch_news = has_template(outbound::sms_kind::watch);
  auto call = [with = std::move(settings), deps](outbound::sms const& message) {
    auto const is_mainland = is_mainland_number(message.to);
    auto const& templates = is_mainland ? with.mainland : with.international;
    // Digits only, with a country code only outside mainland China.
    auto const number = message.to.substr(is_mainland ? 3 : 1);
    return aliyun_rpc_call(with.account,
                           {{"Action", "SendSms"},
                            {"PhoneNumbers", number},
                            {"SignName", with.sign_name},
                            {"TemplateCode", templates.at(message.kind)},
                            {"TemplateParam", aliyun_template_parameters(message)}},
                           deps.time.now(), deps.random);
  };
  auto replies =
      sms_replies({.code = "Code",
                   .fine = "OK",
                   .words = "Message",
                   .rules = {{.code = "isv.BUSINESS_LIMIT_CONTROL", .retry_after = seconds{60}}}},
                  {"isv.MOBILE_NUMBER_ILLEGAL", "isv.BLACK_KEY_CONTROL_LIMIT",
                   "isv.PARAM_LENGTH_LIMIT", "isv.PARAM_NOT_SUPPORT_URL", "isv.INVALID_JSON_PARAM",
                   "isv.SMS_CONTENT_ILLEGAL", "isv.TEMPLATE_PARAMS_ILLEGAL"});
  auto account_codes = std::vector<std::string_view>{"isp.",
                                                     "isv.ACCOUNT_",
                                                     "isv.AMOUNT_NOT_ENOUGH",
                                                     "isv.OUT_OF_SERVICE",
                                                     "isv.PRODUCT_UN",
                                                     "isv.DAY_LIMIT_CONTROL",
                                                     "isv.MONTH_LIMIT_CONTROL",
                                                     "isv.SMS_SIGN",
                                                     "InvalidAccessKeyId",
                                                     "InvalidTimeStamp",
                                                     "SignatureDoesNotMatch",
                                                     "Throttling"};
  return {.send = sms_sender(
              {std::move(replies), "BizId", std::move(account_codes), std::move(call)}, deps),
          .news_characters_max = kAliyunVariableMax,
          .accepts = accepts,
          .takes_watch_news = takes_watch_news};
}

// https://www.twilio.com/docs/messaging/api/message-resource#create-a-message-resource
outbound::sms_service twilio_sms(twilio_settings settings, sms_dependencies const& deps) {
  auto call = [with = std::move(settings)](outbound::sms const& message) {
    auto const is_service = with.from.starts_with("MG") && with.from.size() == 34;
    return outbound::call{
        .method = "POST",
        .url = with.url + "/2010-04-01/Accounts/" + escaped(with.account_sid) + "/Messages.json",
        .headers = {{"Authorization",
                     "Basic " + to_base64(bytes_of(with.account_sid + ":" + with.auth_token))},
                    {"Content-Type", "application/x-www-form-urlencoded"},
                    {"Accept", "application/json"}},
        .body = to_form({{"To", message.to},
                         {is_service ? "MessagingServiceSid" : "From", with.from},
                         {"Body", gsm_text(message.text)}})};
  };
  // An invalid number, an opt-out, no route, two kinds of landline, and a text that is too long.
  auto replies = sms_replies({.code = "code", .words = "message"},
                             {"21211", "21610", "21612", "21614", "21635", "21617"});
  // Three faults of the sender, a country that is switched off, and a trial account.
  auto account_codes = std::vector<std::string_view>{"21212", "21606", "21659", "21408", "21608"};
  return {.send = sms_sender({std::move(replies), "sid", std::move(account_codes), std::move(call)},
                             deps),
          .news_characters_max = kTwilioNewsMax,
          .accepts = [](std::string_view) { return true; }};
}

}  // namespace chepiao::channels
