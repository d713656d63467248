#include "agency/signing/parameters.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "agency/signing/json_string.h"
#include "agency/signing/media_type.h"
#include "platform/text/form.h"

namespace chepiao::signing {
namespace {

constexpr auto kOfSigning = std::array<std::string_view, 7>{
    "username", "api_key", "requestId", "sign", "sign_type", "timestamp", "callbackUrl"};

// By way of JSON: so there is one reader that says what a name, a text and too much is.
result<parameters> read_form(std::string_view form) {
  auto const fields = form.size() > kBodyMax ? std::nullopt : from_form(form);
  if (!fields) {
    return refuse(refusal_code::invalid_field);
  }
  auto text = std::string{"{"};
  for (auto const& [name, value] : *fields) {
    text += text.size() == 1 ? "" : ",";
    text += json_string(name) + ":" + json_string(value);
  }
  return read_json(text + "}");
}

result<parameters> read_body(call const& from) {
  auto const type = media_type_of(from);
  if (from.body.empty() || type == media_type::bytes) {
    return parameters{};
  }
  return type == media_type::form ? read_form(from.body) : read_json(from.body);
}

}  // namespace

result<parameters> read_parameters(call const& from) {
  auto const mark = std::min(from.target.find('?'), from.target.size());
  auto out = TRY(read_form(from.target.substr(std::min(mark + 1, from.target.size()))));
  auto body = TRY(read_body(from));
  out.merge(body);
  if (!body.empty()) {  // what is left is in both places
    return refuse(refusal_code::invalid_field, body.begin()->first);
  }
  if (out.size() > kParametersMax) {
    return refuse(refusal_code::invalid_field);
  }
  return out;
}

result<parameters> unpack_biz_content(parameters given) {
  auto const packed = given.extract("biz_content");
  if (packed.empty() || packed.mapped().empty()) {
    return given;
  }
  auto members = read_json(packed.mapped());
  if (!members || given.size() + members->size() > kParametersMax) {
    return refuse(refusal_code::invalid_field, "biz_content");
  }
  given.merge(*members);
  if (!members->empty()) {
    return refuse(refusal_code::invalid_field, members->begin()->first);
  }
  return given;
}

std::string_view value_of(parameters const& given, std::string_view name) {
  auto const found = given.find(std::string{name});
  return found == given.end() ? std::string_view{} : found->second;
}

parameters business_parameters(parameters const& given) {
  auto out = parameters{};
  std::ranges::copy_if(given, std::inserter(out, out.end()), [](auto const& each) {
    return !each.second.empty() && std::ranges::find(kOfSigning, each.first) == kOfSigning.end();
  });
  return out;
}

}  // namespace chepiao::signing
