#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/crypto/keyed_hash.h"
#include "sales/command/command.h"

namespace chepiao::api {

// What a quote promised, signed, in the client's hands: nothing is kept of it here. It is good for
// what it was told of only: `subject` says what that is, and is not to be had from the token.
std::string token_of(keyed_hash const&, std::string_view subject, quoted_cost const&);

// Nothing for a token that was not made here, or of another subject.
std::optional<quoted_cost> cost_in(keyed_hash const&,
                                   std::string_view subject,
                                   std::string_view token);

}  // namespace chepiao::api
