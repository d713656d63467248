#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "agency/signing/call.h"
#include "platform/base/result.h"

namespace chepiao::signing {

// What a request says at its top level, by name, as it is signed: strings as they are, numbers as
// they were written, true and false, objects and arrays as compact JSON with sorted names. null is
// "", and what is "" counts as not said.
// Of what kind a value was is not signed, and therefore not told: 12 and "12" are the same.
using parameters = std::map<std::string, std::string>;

constexpr auto kBodyMax = std::size_t{1'048'576};
constexpr auto kParametersMax = std::size_t{128};
constexpr auto kNameMax = std::size_t{64};
constexpr auto kDepthMax = std::size_t{8};  // of objects and arrays, the body's own included

// From the query and the body together. The body is a form where its content type says so, nothing
// where that is application/octet-stream, else JSON. Names have letters, digits, '_', '-', '.'.
// Refusals: body_too_large, malformed_json, invalid_field (its name, where it is one): said twice,
// or in two places; too many; not UTF-8.
result<parameters> read_parameters(call const&);
result<parameters> read_json(std::string_view object);

// Replaces `biz_content`, a JSON object in a string, by its members. For use after the signature
// has been checked. Refusal: invalid_field (biz_content, or a name that is also outside of it).
result<parameters> unpack_biz_content(parameters);

// "" when it was not said.
std::string_view value_of(parameters const&, std::string_view name);

// What the request is about: without username, api_key, requestId, sign, sign_type, timestamp and
// callbackUrl, and without what is "".
parameters business_parameters(parameters const&);

}  // namespace chepiao::signing
