#include "server/connections/sms_section.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include "identity/accounts/phone_number.h"
#include "identity/accounts/sms_codes.h"
#include "notify/outbox/letter_text.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/operator_wording.h"
#include "platform/i18n/translator.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/scan.h"

namespace chepiao::app::connections {
namespace {

constexpr auto kCodesPerDayMax = std::int64_t{1'000'000};

bool has_sms_templates(field_values const& values) {
  return value_of(values, "provider") == "aliyun";
}

std::string template_field(outbound::sms_kind kind, bool is_mainland) {
  static constexpr auto kNames = std::to_array<char const*>(
      {"code_template", "booking_template", "journey_template", "watch_template"});
  return std::string{is_mainland ? "" : "international_"} + enum_entry(kNames, kind);
}

channels::aliyun_templates read_sms_templates(field_values const& values,
                                              bool is_mainland,
                                              bool is_required = false) {
  using enum outbound::sms_kind;
  auto out = channels::aliyun_templates{};
  auto missing = std::string{};
  for (auto const kind : {code, booking, journey}) {
    if (auto const field = template_field(kind, is_mainland); values.contains(field)) {
      out[kind] = value_of(values, field);
    } else if (missing.empty()) {
      missing = field;
    }
  }
  if (!missing.empty() && (is_required || !out.empty())) {
    throw std::invalid_argument{missing + " is required"};
  }
  if (auto const field = template_field(watch, is_mainland); values.contains(field)) {
    out[watch] = value_of(values, field);
  }
  return out;
}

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
  return channels::aliyun_sms({.account = {.url = url("https://dysmsapi.aliyuncs.com"),
                                           .access_key_id = required("access_key_id"),
                                           .access_key_secret = required("access_key_secret")},
                               .sign_name = required("sign_name"),
                               .mainland = read_sms_templates(values, true),
                               .international = read_sms_templates(values, false)},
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

// With values as long as real ones, because Aliyun checks them against each variable's type.
std::vector<outbound::letter> sample_texts(outbound::sms_service const& provider,
                                           std::string const& to,
                                           bool with_templates,
                                           reader_context const& with) {
  auto const in = default_language();
  auto out = std::vector<outbound::letter>{
      {.to = to,
       .in = in,
       .kind = outbound::letter_kind::sms_code,
       .facts = {{"code", "123456"}, {"minutes", std::to_string(kSmsCodeLifetime.count())}}}};
  if (!with_templates) return out;
  auto const say = translator{in};
  auto sample = outbound::letter{.to = to,
                                 .in = in,
                                 .kind = outbound::letter_kind::train_delayed,
                                 .facts = {{outbound::kReferenceFact, "K7QM2XPD"},
                                           {outbound::kHeadlineFact, say("sms.sample")},
                                           {outbound::kTestFact, "true"}}};
  out.push_back(sample);
  auto const now = with.time.now();
  auto const offset = with.catalog.current()->schedule().operator_offset(now);
  sample.facts[outbound::kHeadlineFact] = say(
      "sms.leaves_late",
      {{"delay", local_duration(std::chrono::minutes{50}, in)}, {"time", clock_time(now, offset)}});
  sample.facts[outbound::kJourneyFact] = short_time(now, offset, in) + " G1101 A – B";
  out.push_back(sample);
  if (provider.takes_watch_news(to)) {
    sample.kind = outbound::letter_kind::seats_seen;
    sample.facts["link"] = with.config.site.get();
    out.push_back(sample);
  }
  return out;
}

}  // namespace

outbound::sms_service read_sms(field_values const& values, channels::sms_dependencies const& deps) {
  auto out = read_sms_provider(values, deps);
  out.accepts = [allowed = read_sms_countries(value_of(values, "countries")),
                 can_send = std::move(out.accepts)](std::string_view to) {
    auto const country = country_of_mobile(to);
    return can_send(to) &&
           (allowed.empty() ? country == operator_country() : allowed.contains(country));
  };
  out.codes_per_day = parse_integer<std::int64_t>(value_of(values, "codes_per_day")).value_or(0);
  if (out.codes_per_day < 1 || out.codes_per_day > kCodesPerDayMax) {
    throw std::invalid_argument{"codes_per_day must be between 1 and 1000000"};
  }
  return out;
}

void check_sms_countries(field_values const& values) {
  auto allowed = read_sms_countries(value_of(values, "countries"));
  if (allowed.empty()) {
    if (operator_country() == kUnknownCountry) throw std::invalid_argument{"countries is required"};
    allowed.insert(operator_country());
  }
  if (!has_sms_templates(values)) return;
  for (auto const& country : allowed) {
    read_sms_templates(values, country == "CN", true);
  }
}

std::optional<std::string> send_test_sms(outbound::sms_service const& provider,
                                         field_values const& values,
                                         std::string const& typed_number,
                                         reader_context const& with) {
  auto const number = normal_phone(typed_number);
  if (!number || !provider.accepts(*number)) {
    throw std::invalid_argument{"send_to must be a mobile number in an allowed country"};
  }
  for (auto const& each : sample_texts(provider, *number, has_sms_templates(values), with)) {
    auto const message = outbound::sms_of(each, with.catalog.current()->schedule().name);
    auto const sent = await_result<outbound::receipt>([&](auto done) {
                        provider.send(message, std::move(done));
                      }).value();
    if (sent.is == outbound::receipt::outcome::taken) continue;
    if (!has_sms_templates(values)) return sent.said;
    auto const field = template_field(message.kind, country_of_mobile(*number) == "CN");
    return value_of(values, field) + ": " + sent.said;
  }
  return std::nullopt;
}

}  // namespace chepiao::app::connections
