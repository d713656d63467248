#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include "identity/accounts/identity.h"
#include "platform/base/result.h"

namespace chepiao {

// User names are compared and stored in lower case.
std::string normal_username(std::string_view);

// A password has 8 to 128 characters, each of at most four bytes.
inline constexpr auto kPasswordLengthMax = std::size_t{128};
inline constexpr auto kStoredPasswordBytesMax = 4 * kPasswordLengthMax;

// A person's name as it is stored: 1 to 64 characters of visible text. Refusal: invalid_field.
result<std::string> normal_name(std::string_view typed, std::string_view field);

// The same for another line of text, such as a company or an address, of up to 200 characters.
result<std::string> normal_line(std::string_view typed, std::string_view field);

// Refusal: invalid_field.
result<void> check_username(std::string_view);

// Refusals: weak_password; invalid_field when it is too long.
result<void> check_password(std::string_view);

// Refusals: invalid_field naming username, email or password, weak_password.
result<void> check(new_account const&);

// Refusal: invalid_field naming name, document_number, document_type or type below `prefix`.
result<void> check(traveller const&, std::string_view prefix, std::chrono::sys_days today);

}  // namespace chepiao
