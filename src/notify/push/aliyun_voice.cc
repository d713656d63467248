#include <algorithm>
#include <array>
#include <chrono>

#include <fmt/format.h>

#include "notify/push/aliyun_rpc.h"
#include "notify/push/kind.h"
#include "notify/push/utf16_length.h"
#include "platform/i18n/translator.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"

// A call that reads a template aloud: https://help.aliyun.com/zh/vms/developer-reference/
// api-dyvmsapi-2017-05-25-singlecallbytts.

namespace chepiao::channels {
namespace {

// Characters of all template variables together; a single variable has no limit of its own.
constexpr auto kTtsParamMax = std::size_t{249};

// Aliyun refuses a call with a URL in a variable, and nobody could note one down anyway.
std::string without_urls(std::string text, std::string_view replacement) {
  auto const is_url_end = [](char c) {
    auto const byte = static_cast<unsigned char>(c);
    return byte <= ' ' || byte > '~';
  };
  for (auto const* const start : {"https://", "http://", "www."}) {
    for (auto at = lower_case(text).find(start); at != std::string::npos;
         at = lower_case(text).find(start, at)) {
      auto const url = text.begin() + static_cast<std::ptrdiff_t>(at);
      text.replace(url, std::find_if(url, text.end(), is_url_end), replacement);
    }
  }
  return text;
}

std::string tts_variable(message const& m, std::string const& name) {
  auto const website = translator{m.language}("push.website");
  auto const fact = name == "title" ? m.says.title : value_or(m.facts, name, "");
  return name == "host" && !fact.empty() ? website : without_urls(blank_controls(fact), website);
}

// The longest variables are cut until all fit, so that short ones such as a deadline stay whole.
std::string tts_param_of(values const& variables) {
  for (auto length = kTtsParamMax;; --length) {
    auto object = boost::json::object{};
    for (auto const& [name, text] : variables) {
      object[name] = utf16_prefix(text, length);
    }
    auto out = boost::json::serialize(object);
    if (length == 0 || utf16_length(out) <= kTtsParamMax) {
      return out;
    }
  }
}

// What the owner's template wants: "journey, until".
std::string spoken(message const& m, std::string_view names) {
  auto variables = values{};
  while (!names.empty()) {
    names.remove_prefix(std::min(names.find_first_not_of(", "), names.size()));
    auto const end = std::min(names.find_first_of(", "), names.size());
    auto const name = std::string{names.substr(0, end)};
    names.remove_prefix(end);
    if (!name.empty()) {
      variables[name] = tts_variable(m, name);
    }
  }
  return tts_param_of(variables);
}

// Aliyun takes digits only, with a country code only for numbers outside mainland China.
std::string aliyun_phone_number(std::string_view written) {
  auto number = compact_number(written);
  std::erase_if(number, [](char c) { return std::string_view{".()"}.contains(c); });
  for (auto const prefix : std::to_array<std::string_view>({"+86", "0086", "+"})) {
    if (number.starts_with(prefix)) {
      return number.substr(prefix.size());
    }
  }
  return number;
}

std::vector<outbound::call> to_aliyun_voice(message const& m, values const& with, tools const& by) {
  auto fields = values{{"Action", "SingleCallByTts"},
                       {"CalledNumber", with.at("phone")},
                       {"TtsCode", with.at("template")}};
  if (auto const names = value_or(with, "parameters", ""); !names.empty()) {
    fields["TtsParam"] = spoken(m, names);
  }
  if (auto const shown = value_or(with, "shown", ""); !shown.empty()) {
    fields["CalledShowNumber"] = shown;
  }
  return {aliyun_rpc_call({.url = base_url(with, "https://dyvmsapi.aliyuncs.com"),
                           .access_key_id = with.at("access_key_id"),
                           .access_key_secret = with.at("access_key_secret")},
                          std::move(fields), by.time.now(), by.chance)};
}

}  // namespace

kind aliyun_voice() {
  return {.name = "aliyun_voice",
          .settings = {{.name = "access_key_id", .is_required = true, .is_secret = true},
                       {.name = "access_key_secret", .is_required = true, .is_secret = true},
                       {.name = "phone",
                        .is_required = true,
                        .is_secret = true,
                        .normalize = aliyun_phone_number},
                       {.name = "template", .is_required = true},
                       {.name = "parameters"},
                       {.name = "shown", .is_secret = true, .normalize = aliyun_phone_number},
                       {.name = "url", .is_url = true}},
          .replies = {.code = "Code",
                      .fine = "OK",
                      .words = "Message",
                      // A number may be called once a minute.
                      .rules = {{.code = "isv.BUSINESS_LIMIT_CONTROL", .retry_after = seconds{60}},
                                {.code = "isp.SYSTEM_ERROR"},
                                {.code = "Throttling"},
                                {.code = "ServiceUnavailable"},
                                {.code = "InternalError"}}},
          .calls = to_aliyun_voice};
}

}  // namespace chepiao::channels
