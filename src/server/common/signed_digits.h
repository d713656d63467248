#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/crypto/keyed_hash.h"

namespace chepiao::api {

// What this service told a client, to be told again later: hexadecimal digits with a signature
// after them, so that nothing is kept of it here. Good for what it was told of only: `subject` says
// what that is, and is not to be had from the text.
std::string signed_digits(keyed_hash const&, std::string_view subject, std::string_view digits);

// The first `size` characters; nothing for a text that was not made here, or of another subject. A
// view into the text.
std::optional<std::string_view> digits_in(keyed_hash const&,
                                          std::string_view subject,
                                          std::string_view text,
                                          std::size_t size);

}  // namespace chepiao::api
