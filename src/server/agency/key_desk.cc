#include <algorithm>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/callback_address.h"
#include "agency/service/cloud.h"
#include "agency/signing/debugger.h"
#include "platform/text/ascii.h"
#include "server/agency/endpoints.h"
#include "server/agency/key_access.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

// API keys of users' programs, and why their requests were refused.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kKeyWordMax = std::size_t{256};
constexpr auto kHeadersMax = std::size_t{64};

// Their own, or of the member whom the path names.
result<account_id> owner_of(asking const& a) {
  return is_for_staff(a) ? member_named(a, a.capture()) : result<account_id>{a.who};
}

result<std::uint64_t> key_in(asking const& a) {
  return TRY(visible_key(a, a.capture())).number;
}

json::array warnings_about(asking const& a, offices::api_config_details const& key) {
  auto out = json::array{};
  if (key.tier == signing::tier::md5 &&
      !a.all.back.now()->settings->is_on(offices::setting::md5_allowed)) {
    out.push_back(json::object{
        {"name", "md5_not_allowed"},
        {"text_zh",
         "设置 signing.md5_allowed 未开启，MD5 签名会被拒绝；请开启它或改用 HMAC-SHA256"},
        {"text_en",
         "MD5 signatures are refused while the setting signing.md5_allowed is off: turn it on, or "
         "sign with HMAC-SHA256"}});
  }
  return out;
}

json::object json_of(asking const& a, offices::api_config const& c) {
  auto const& d = c.details;
  auto const records = a.all.back.now();
  auto const rate = records->settings->value(offices::setting::requests_per_minute,
                                             records->where_is(c.user).value_or(scope{}));
  return {{"key_id", std::to_string(c.number)},
          {"name", d.name},
          {"prefix", c.key_prefix},
          {"tier", offices::name_of(d.tier)},
          {"style", offices::name_of(d.style)},
          {"may_omit_time", d.may_omit_time},
          {"addresses", json::value_from(d.addresses.texts())},
          {"always_200", d.is_always_200},
          {"enabled", d.is_enabled},
          {"callback_url", d.callback_url.empty() ? json::value{} : json::value(d.callback_url)},
          {"requests_per_minute", rate},
          {"warnings", warnings_about(a, d)},
          {"created_at", time_text(a.all, c.created_at)},
          {"used_at", time_text(a.all, a.all.back.watch.last_use_of(c.number))}};
}

json::object json_of(asking const& a, std::uint64_t number) {
  auto const now = a.all.back.now();
  auto const* const known = now->configs->find(number);
  return known != nullptr ? json_of(a, *known) : json::object{};
}

// What is not said stays as it is.
result<offices::api_config_details> read_key(asking const& a, offices::api_config_details d) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"name", "tier", "style", "may_omit_time", "addresses", "always_200", "enabled",
                   "callback_url"}));
  d.name = fields.has("name") ? std::string{TRY(fields.text("name", kKeyWordMax))} : d.name;
  if (fields.has("tier")) {
    auto const tier = offices::tier_named(TRY(fields.text("tier", kKeyWordMax)));
    if (!tier) return refuse(refusal_code::invalid_field, "tier");
    d.tier = *tier;
  }
  if (fields.has("style")) {
    auto const style = offices::style_named(TRY(fields.text("style", kKeyWordMax)));
    if (!style) return refuse(refusal_code::invalid_field, "style");
    d.style = *style;
  }
  d.may_omit_time =
      fields.has("may_omit_time") ? TRY(fields.flag("may_omit_time")) : d.may_omit_time;
  d.addresses = fields.has("addresses") ? TRY(read_addresses(fields, "addresses")) : d.addresses;
  d.is_always_200 = fields.has("always_200") ? TRY(fields.flag("always_200")) : d.is_always_200;
  d.is_enabled = fields.has("enabled") ? TRY(fields.flag("enabled")) : d.is_enabled;
  if (fields.has("callback_url")) {
    auto url = TRY(read_url(body, "callback_url", "callback_url"));
    if (url != d.callback_url) {  // the rules may have changed since it was saved
      TRY(agency::check_callback_address(a.all.with.callback_rules, url, "callback_url"));
    }
    d.callback_url = std::move(url);
  }
  return d;
}

// A request as it was sent, which its owner pastes to learn why it is refused.
struct pasted {
  std::string method;
  std::string target;
  signing::header_list headers;
  std::string body;
  std::string text;  // what they signed; may be empty
};

result<signing::header_list> read_headers(json_fields const& fields) {
  auto out = signing::header_list{};
  if (!fields.has("headers")) {
    return out;
  }
  for (auto const& each : *TRY(fields.list("headers", 0, kHeadersMax))) {
    auto const* const pair = each.if_array();
    if (pair == nullptr || pair->size() != 2 || !(*pair)[0].is_string() ||
        !(*pair)[1].is_string()) {
      return refuse(refusal_code::invalid_field, "headers");
    }
    auto name = std::string{(*pair)[0].as_string()};
    std::ranges::transform(name, name.begin(), to_lower);
    out.emplace_back(std::move(name), std::string{(*pair)[1].as_string()});
  }
  return out;
}

result<pasted> read_pasted(http::request const& request) {
  auto memory = json_memory{};
  auto const given = TRY(parse_body(request, memory));
  auto const fields = json_fields{given, ""};
  TRY(fields.only({"method", "target", "headers", "body", "text"}));
  auto out = pasted{};
  out.method = TRY(fields.text("method", kKeyWordMax));
  out.target = TRY(fields.text("target", kBodyBytesMax));
  out.headers = TRY(read_headers(fields));
  out.body = fields.has("body") ? std::string{TRY(fields.text("body", kBodyBytesMax))} : "";
  out.text = fields.has("text") ? std::string{TRY(fields.text("text", kBodyBytesMax))} : "";
  return out;
}

json::value fault_text(std::optional<signing::fault> why) {
  if (!why) {
    return nullptr;
  }
  auto const& row = signing::row_of(*why);
  return json::object{{"name", row.name},
                      {"code", row.log_code},
                      {"text_zh", row.text_zh},
                      {"text_en", row.text_en}};
}

}  // namespace

result<told> list_keys(asking const& a) {
  auto const owner = TRY(owner_of(a));
  auto const now = a.all.back.now();
  auto out = json::array{};
  for (auto const* const each : now->configs->of(owner)) {
    out.push_back(json_of(a, *each));
  }
  return told{.body = json::object{{"keys", out}}};
}

result<told> add_key(asking const& a) {
  auto const owner = TRY(owner_of(a));
  auto asked = TRY(read_key(a, {}));
  auto const made = TRY(a.all.back.configs.add(owner, std::move(asked), a.by()));
  auto out = json_of(a, made.number);
  out["api_key"] = made.api_key;
  out["secret"] = made.secret;
  out["webhook_secret"] = made.callback_secret;
  return told{.body = out, .status = 201, .changed = made.what.text()};
}

result<told> change_key(asking const& a) {
  auto const number = TRY(key_in(a));
  auto const before = a.all.back.now();
  auto const* const known = before->configs->find(number);
  if (known == nullptr) return refuse(refusal_code::not_found);
  auto next = TRY(read_key(a, known->details));
  auto const made = TRY(a.all.back.configs.update(number, std::move(next), a.by()));
  return told{.body = json_of(a, number), .changed = made.text()};
}

result<told> drop_key(asking const& a) {
  auto const number = TRY(key_in(a));
  return told{.changed = TRY(a.all.back.configs.drop(number, a.by())).text()};
}

result<told> renew_secret(asking const& a) {
  auto const number = TRY(key_in(a));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"which", "old_ends_now"}));
  auto const which = TRY(fields.text("which", kKeyWordMax));
  auto const old = fields.has("old_ends_now") && TRY(fields.flag("old_ends_now"))
                       ? offices::old_secret::ends_now
                       : offices::old_secret::lasts_a_while;
  if (which != "secret" && which != "webhook_secret") {
    return refuse(refusal_code::invalid_field, "which");
  }
  auto& desk = a.all.back.configs;
  auto const made = TRY(which == "secret" ? desk.renew_secret(number, old, a.by())
                                          : desk.renew_callback_secret(number, old, a.by()));
  return told{.body = json::object{{which, made.text}}, .changed = made.what.text()};
}

// Only of one's own key: the text that is signed names people.
result<told> check_signature(asking const& a) {
  auto const sent = TRY(read_pasted(a.request));
  auto const claim = TRY(signing::read_claim({.method = sent.method,
                                              .target = sent.target,
                                              .headers = sent.headers,
                                              .body = sent.body,
                                              .peer = {}}));
  auto caller = a.all.back.configs.find(claim.key);
  auto* const owner = caller && caller->user == a.who ? &caller->credential : nullptr;
  if (owner != nullptr) {
    owner->addresses = {};  // it is not the program that asks here; the log of calls tells
  }
  auto const window = a.all.back.now()->settings->value(offices::setting::signing_window);
  auto const now = a.all.with.time.now();
  auto const found = signing::explain(claim, owner, sent.text, seconds{window}, now);
  // A request is often too old by the time it is pasted, which would hide a wrong signature.
  auto const when_sent = signing::explain(claim, owner, sent.text, seconds{window},
                                          signing::time_in(claim.time).value_or(now));
  return told{
      .body = json::object{
          {"fault", fault_text(found.why)},
          {"fault_when_sent", fault_text(when_sent.why)},
          {"text", found.text},
          {"differs_at", found.differs_at ? json::value(*found.differs_at) : json::value{}},
          {"likely", when_sent.likely == nullptr
                         ? json::value{}
                         : json::value(json::object{{"name", when_sent.likely->name},
                                                    {"text_zh", when_sent.likely->text_zh},
                                                    {"text_en", when_sent.likely->text_en}})}}};
}

}  // namespace chepiao::api::cloud
