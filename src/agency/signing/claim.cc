#include "agency/signing/claim.h"

#include <algorithm>
#include <array>
#include <utility>

#include "agency/signing/media_type.h"

namespace chepiao::signing {
namespace {

constexpr auto kVersion = std::string_view{"v1="};

bool is_ours(std::pair<std::string, std::string> const& header) {
  return header.first.starts_with("x-cp-");
}

result<std::string> only_header(call const& from, std::string_view name) {
  auto const is_it = [&](auto const& header) { return header.first == name; };
  auto const found = std::ranges::find_if(from.headers, is_it);
  if (found == from.headers.end() || std::ranges::count_if(from.headers, is_it) != 1) {
    return refuse(refusal_code::invalid_field, std::string{name});
  }
  return found->second;
}

// What the headers say may stand in the body, too, but not otherwise.
std::optional<std::string_view> contradiction(claim const& c) {
  auto const differs = [&](std::string_view name, std::string_view said) {
    auto const also = value_of(c.given, name);
    return !also.empty() && also != said;
  };
  for (auto const& [name, said] : {std::pair<std::string_view, std::string_view>{"api_key", c.key},
                                   {"requestId", c.request_id},
                                   {"sign", ""},
                                   {"sign_type", ""}}) {
    if (differs(name, said)) {
      return name;
    }
  }
  return std::nullopt;
}

result<claim> read_raw(call const& from, parameters given) {
  auto out = claim{.by = tier::raw, .peer = std::string{from.peer}, .given = std::move(given)};
  out.key = TRY(only_header(from, "x-cp-key"));
  out.time = TRY(only_header(from, "x-cp-timestamp"));
  out.request_id = TRY(only_header(from, "x-cp-nonce"));
  auto const signature = TRY(only_header(from, "x-cp-signature"));
  out.signature = signature.starts_with(kVersion) ? signature.substr(kVersion.size()) : "";
  if (auto const name = contradiction(out)) {
    return refuse(refusal_code::invalid_field, std::string{*name});
  }
  out.text = string_to_sign(raw_request{.method = from.method,
                                        .target = from.target,
                                        .time = out.time,
                                        .nonce = out.request_id,
                                        .body = from.body});
  return out;
}

result<tier> tier_of(parameters const& given) {
  auto const type = value_of(given, "sign_type");
  if (type.empty() || type == "MD5") {
    return tier::md5;
  }
  if (type == "HMAC-SHA256") {
    return tier::hmac;
  }
  return refuse(refusal_code::invalid_field, "sign_type");
}

result<claim> read_signed_parameters(call const& from, parameters given) {
  auto const by = TRY(tier_of(given));
  if (!from.body.empty() && media_type_of(from) == media_type::bytes) {
    return refuse(refusal_code::unsupported_media_type);  // nothing would sign it
  }
  for (auto const& [name, value] : given) {
    if (hides_parameter(value)) {
      return refuse(refusal_code::invalid_field, name);
    }
  }
  auto out = claim{.by = by, .peer = std::string{from.peer}, .given = std::move(given)};
  out.key = value_of(out.given, "api_key");
  out.request_id = value_of(out.given, "requestId");
  out.time = value_of(out.given, "timestamp");
  out.signature = value_of(out.given, "sign");
  return out;
}

}  // namespace

result<claim> read_claim(call const& from) {
  auto given = TRY(read_parameters(from));
  return std::ranges::any_of(from.headers, is_ours)
             ? read_raw(from, std::move(given))
             : read_signed_parameters(from, std::move(given));
}

std::optional<instant> time_in(std::string_view text) {
  constexpr auto kDigitsMax = std::size_t{11};
  constexpr auto kDateSize = std::string_view{"2026-11-22"}.size();
  if (text.size() == std::string_view{"2026-11-22 08:00:00"}.size() && text[kDateSize] == ' ') {
    auto in_china = std::string{text} + "+08:00";
    in_china[kDateSize] = 'T';
    return parse_rfc3339(in_china);
  }
  if (text.empty() || text.size() > kDigitsMax ||
      text.find_first_not_of("0123456789") != std::string_view::npos) {
    return std::nullopt;
  }
  return instant{seconds{std::stoll(std::string{text})}};
}

}  // namespace chepiao::signing
