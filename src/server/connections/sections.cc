#include "server/connections/sections.h"

#include <algorithm>
#include <cstddef>

#include "platform/http_client/destination.h"
#include "platform/ip/address_kind.h"
#include "platform/runtime/service_failures.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"
#include "server/common/connection_refusals.h"

namespace chepiao::app::connections {
namespace {

constexpr auto kLineBytesMax = std::size_t{4096};
constexpr auto kReasonBytesMax = std::size_t{500};

std::vector<section> make_sections() {
  using type = field_type;
  constexpr auto kKey = kRequired | kSecret | kFileContent;
  constexpr auto kApiAddress = kAdvanced | kDestination | kMerchant;
  auto const only_refunds = field{"only_refunds", type::flag, 0, "false"};
  return {{section_id::site, "site", {{"address", type::text, kRequired}}},
          {section_id::mail,
           "mail",
           {{"server", type::text, kRequired | kDestination},
            {"from", type::text, kRequired},
            {"user", type::text},
            {"password", type::text, kSecret},
            {"trusted_certificates", type::lines, kAdvanced | kDestination},
            {"without_tls", type::flag, kAdvanced | kDestination, "false"},
            {"oauth_token_url", type::url, kAdvanced | kDestination},
            {"oauth_client_id", type::text, kAdvanced},
            {"oauth_secret", type::text, kAdvanced | kSecret},
            {"oauth_refresh_token", type::text, kAdvanced | kSecret},
            {"oauth_scope", type::text, kAdvanced}}},
          {section_id::sms,
           "sms",
           {{"provider", type::choice, 0, "aliyun", {"aliyun", "twilio"}},
            {"access_key_id", type::text},
            {"access_key_secret", type::text, kSecret},
            {"sign_name", type::text},
            {"code_template", type::text},
            {"booking_template", type::text},
            {"journey_template", type::text},
            {"watch_template", type::text},
            {"international_code_template", type::text, kAdvanced},
            {"international_booking_template", type::text, kAdvanced},
            {"international_journey_template", type::text, kAdvanced},
            {"international_watch_template", type::text, kAdvanced},
            {"account_sid", type::text},
            {"auth_token", type::text, kSecret},
            {"from", type::text},
            {"countries", type::text},
            {"codes_per_day", type::number, 0, "1000"},
            {"address", type::url, kAdvanced | kDestination}}},
          {section_id::stripe,
           "stripe",
           {{"secret_key", type::text, kKey},
            {"webhook_secrets", type::lines, kKey},
            only_refunds,
            {"payment_methods", type::lines, kAdvanced},
            {"address", type::url, kApiAddress}}},
          {section_id::alipay,
           "alipay",
           {{"app_id", type::text, kRequired | kMerchant},
            {"seller_id", type::text, kRequired | kMerchant},
            {"private_key", type::lines, kKey},
            {"public_key", type::lines, kFileContent},
            {"desktop", type::choice, 0, "face_to_face", {"face_to_face", "order_code", "page"}},
            only_refunds,
            {"app_certificate", type::lines, kAdvanced | kFileContent},
            {"alipay_certificate", type::lines, kAdvanced | kFileContent},
            {"root_certificate", type::lines, kAdvanced | kFileContent},
            {"gateway", type::url, kApiAddress}}},
          {section_id::wechat_pay,
           "wechat_pay",
           {{"app_id", type::text, kRequired | kMerchant},
            {"merchant_id", type::text, kRequired | kMerchant},
            {"serial", type::text, kRequired},
            {"api_key", type::text, kKey},
            {"private_key", type::lines, kKey},
            {"public_key", type::lines, kFileContent},
            {"public_key_id", type::text},
            {"app_secret", type::text, kSecret | kFileContent},
            only_refunds,
            {"address", type::url, kApiAddress},
            {"authorize_url", type::url, kAdvanced},
            {"token_url", type::url, kAdvanced | kDestination}}},
          {section_id::sandbox, "sandbox", {{"enabled", type::flag, 0, "true"}}},
          {section_id::sign_on,
           "sign_on",
           {{"issuer", type::url, kRequired | kDestination},
            {"client_id", type::text, kRequired},
            {"client_secret", type::text, kSecret},
            {"title_en", type::text, kRequired},
            {"title_zh", type::text, kRequired},
            {"may_sign_up", type::flag, 0, "false"},
            {"scope", type::text, kAdvanced},
            {"role_claim", type::text, kAdvanced},
            {"roles", type::lines, kAdvanced},
            {"signed_with", type::choice, kAdvanced, "RS256", {"RS256", "ES256"}},
            {"client_auth",
             type::choice,
             kAdvanced,
             "auto",
             {"auto", "client_secret_basic", "client_secret_post"}},
            {"trust_email", type::flag, kAdvanced, "false"}}},
          {section_id::backups,
           "backups",
           {{"daily_at", type::time, 0, "03:00"},
            {"days_kept", type::number, 0, "7"},
            {"weeks_kept", type::number, 0, "0"},
            {"months_kept", type::number, 0, "0"},
            {"folder", type::text}}},
          {section_id::offsite,
           "offsite",
           {{"storage", type::choice, 0, "s3", {"s3", "folder"}},
            {"folder", type::text},
            {"endpoint", type::url, kDestination},
            {"bucket", type::text},
            {"prefix", type::text},
            {"access_key", type::text},
            {"secret_key", type::text, kSecret},
            {"recovery_key", type::text, kRequired | kSecret},
            {"region", type::text, kAdvanced},
            {"days_kept", type::number, kAdvanced, "7"}}},
          {section_id::heartbeat, "heartbeat", {{"url", type::url, kRequired | kSecret}}}};
}

// Keys must not cross a network unencrypted.
bool is_safe_url(std::string const& url) {
  auto const to = outbound::destination_in(url);
  return to &&
         (to->scheme == "https" || (to->scheme == "http" && outbound::is_loopback_host(to->host)));
}

// Empty if there is none.
std::string_view fault_of(field const& what, std::string const& value) {
  if (value.empty()) return what.is(kRequired) ? "is required" : "";
  auto const has_lines = what.type == field_type::lines;
  if (std::ranges::any_of(value, [&](char c) {
        return (static_cast<unsigned char>(c) < 0x20 || c == 0x7F) &&
               !(has_lines && std::string_view{"\r\n\t"}.contains(c));
      })) {
    return "contains a control character";
  }
  if (!has_lines && value.size() > kLineBytesMax) return "is too long";
  if (what.type == field_type::flag && value != "true" && value != "false")
    return "must be true or false";
  if (what.type == field_type::url && !is_safe_url(value))
    return "must be an https:// URL, or an http:// URL on this machine";
  return "";
}

std::unexpected<rejection> invalid_value(std::string const& name, std::string_view fault) {
  return std::unexpected{
      rejection{{refusal_code::connection_invalid, name}, name + " " + std::string{fault}}};
}

}  // namespace

std::span<section const> all_sections() {
  static auto const kAll = make_sections();
  return kAll;
}

section const& section_of(section_id id) {
  return *std::ranges::find(all_sections(), id, &section::id);
}

std::string_view overriding_flag(section_id id, serve_arguments const& given) {
  switch (id) {
    case section_id::site:
      return given.site.empty() ? "" : "--site";
    case section_id::mail:
      return given.mail.server.empty() ? "" : "--mail-server";
    case section_id::sandbox:
      if (given.sandbox == "off") return "--sandbox";
      if (given.agency_only) return "--agency-only";
      [[fallthrough]];
    case section_id::stripe:
    case section_id::alipay:
    case section_id::wechat_pay:
      return given.payments ? "--payments" : "";
    case section_id::sign_on:
      return given.sign_on ? "--sign-on" : "";
    case section_id::backups:
      return given.backups ? "--backups" : "";
    case section_id::offsite:
    case section_id::heartbeat:
    case section_id::sms:
      return "";
  }
  std::unreachable();
}

std::string value_of(field_values const& values, std::string_view name) {
  auto const found = values.find(name);
  return found == values.end() ? std::string{} : found->second;
}

checked<field_values> merge(section const& of,
                            field_values const& stored,
                            field_values const& changes) {
  for (auto const& [name, value] : changes) {
    if (std::ranges::count(of.fields, name, &field::name) == 0)
      return invalid_value("values", "names a field that this section does not have");
  }
  auto out = field_values{};
  for (auto const& each : of.fields) {
    auto value = value_of(changes.contains(each.name) ? changes : stored, each.name);
    if (each.name != "password") value = std::string{trim(value, kWhitespace)};
    if (value.empty()) value = each.otherwise;
    if (auto const fault = fault_of(each, value); !fault.empty())
      return invalid_value(std::string{each.name}, fault);
    if (!value.empty()) out.emplace(each.name, std::move(value));
  }
  auto const kept = std::ranges::find_if(of.fields, [&](field const& each) {
    return each.is(kSecret) && stored.contains(each.name) && !changes.contains(each.name);
  });
  if (kept != of.fields.end() && differs_in(kDestination, of, stored, out)) {
    return refuse(refusal_code::secret_required, std::string{kept->name});
  }
  return out;
}

bool differs_in(unsigned trait, section const& of, field_values const& a, field_values const& b) {
  return std::ranges::any_of(of.fields, [&](field const& each) {
    return each.is(trait) && value_of(a, each.name) != value_of(b, each.name);
  });
}

std::string without_secrets(std::string message, section const& of, field_values const& values) {
  constexpr auto kMask = std::string_view{"[redacted]"};
  for (auto const& each : of.fields) {
    auto const secret = value_of(values, each.name);
    if (!each.is(kSecret) || secret.empty()) continue;
    for (auto at = message.find(secret); at != std::string::npos;
         at = message.find(secret, at + kMask.size())) {
      message.replace(at, secret.size(), kMask);
    }
  }
  return shortened(repaired_utf8(redacted(message)), kReasonBytesMax);
}

}  // namespace chepiao::app::connections
