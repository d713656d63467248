#pragma once

#include <string>
#include <string_view>

// JSON handled as text, for values that must pass through with their numbers as they were written.
// Parsing would turn 1.10 into 1.1E0 and round numbers with many digits.

namespace chepiao::api::cloud {

// A member of a JSON object: a string's content, or compact JSON with sorted keys for any other
// value. Empty if the member is missing or null, or the text is not an object.
std::string member_text(std::string_view object, std::string_view name);

// A serialized object with one more member. `name` must need no escapes; `value` is JSON.
std::string with_member(std::string object, std::string_view name, std::string_view value);

}  // namespace chepiao::api::cloud
