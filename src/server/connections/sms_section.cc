#include "server/connections/sms_section.h"

#include <algorithm>
#include <set>
#include <stdexcept>
#include <utility>

#include "identity/accounts/phone_number.h"
#include "identity/accounts/sms_codes.h"
#include "platform/base/await_result.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/scan.h"

namespace chepiao::app::connections {
namespace {

constexpr auto kCodesPerDayMax = std::int64_t{1'000'000};

outbound::sms_service read_sms_provider(field_values const& values,
                                        channels::sms_dependencies const& deps) {
  auto const required = [&](std::string const& name) {
    if (!values.contains(name)) throw std::invalid_argument{name + " is required"};
    return value_of(values, name);
  };
  auto const url = [&](char const* otherwise) {
    auto const given = value_of(values, "address");
    return std::string{given.empty() ? otherwise : trim_end(given, "/")};
  };
  auto const provider = value_of(values, "provider");
  if (provider == "twilio") {
    return channels::twilio_sms({.url = url("https://api.twilio.com"),
                                 .account_sid = required("account_sid"),
                                 .auth_token = required("auth_token"),
                                 .from = required("from")},
                                deps);
  }
  if (provider != "aliyun") throw std::invalid_argument{"provider must be aliyun or twilio"};
  auto templates = std::map<outbound::sms_kind, std::string>{
      {outbound::sms_kind::code, required("code_template")},
      {outbound::sms_kind::booking, required("booking_template")},
      {outbound::sms_kind::journey, required("journey_template")}};
  if (values.contains("watch_template")) {
    templates[outbound::sms_kind::watch] = value_of(values, "watch_template");
  }
  return channels::aliyun_sms({.account = {.url = url("https://dysmsapi.aliyuncs.com"),
                                           .access_key_id = required("access_key_id"),
                                           .access_key_secret = required("access_key_secret")},
                               .sign_name = required("sign_name"),
                               .templates = std::move(templates)},
                              deps);
}

std::set<std::string> read_sms_countries(std::string text) {
  std::ranges::replace(text, ',', ' ');
  auto out = std::set<std::string>{};
  for (auto rest = std::string_view{text}; !rest.empty();) {
    auto const code = take_field(rest, ' ');
    if (code.empty()) continue;
    auto country = parse_country(code);
    if (!country) throw std::invalid_argument{"countries must be codes such as DE, AT"};
    out.insert(*std::move(country));
  }
  return out;
}

}  // namespace

outbound::sms_service read_sms(field_values const& values, channels::sms_dependencies const& deps) {
  auto out = read_sms_provider(values, deps);
  out.accepts = [allowed = read_sms_countries(value_of(values, "countries"))](std::string_view to) {
    auto const country = country_of_mobile(to);
    return allowed.empty() ? country == operator_country() : allowed.contains(country);
  };
  out.codes_per_day = parse_integer<std::int64_t>(value_of(values, "codes_per_day")).value_or(0);
  if (out.codes_per_day < 1 || out.codes_per_day > kCodesPerDayMax) {
    throw std::invalid_argument{"codes_per_day must be between 1 and 1000000"};
  }
  return out;
}

std::optional<std::string> send_test_sms(outbound::sms_service const& provider,
                                         std::string const& typed_number,
                                         reader_context const& with) {
  auto const number = normal_phone(typed_number);
  if (!number || !provider.accepts(*number)) {
    throw std::invalid_argument{"send_to must be a mobile number in an allowed country"};
  }
  auto const message = outbound::sms_of(
      {.to = *number,
       .in = default_language(),
       .kind = outbound::letter_kind::sms_code,
       .facts = {{"code", "123456"}, {"minutes", std::to_string(kSmsCodeLifetime.count())}}},
      with.catalog.current()->schedule().name);
  auto const sent = await_result<outbound::receipt>([&](auto done) {
                      provider.send(message, std::move(done));
                    }).value();
  if (sent.is == outbound::receipt::outcome::taken) return std::nullopt;
  return sent.said;
}

}  // namespace chepiao::app::connections
