#pragma once

#include <optional>
#include <string>
#include <string_view>

// Countries as ISO 3166-1 codes of two capital letters, and what ICU knows about them.

namespace chepiao {

inline constexpr auto kChina = std::string_view{"CN"};
// Unicode's code for an unknown region. No country has it.
inline constexpr auto kUnknownCountry = std::string_view{"ZZ"};

// The code in capitals, or nothing if no country has it. UK and EL stand for GB and GR.
std::optional<std::string> parse_country(std::string_view code);

// The country of an IANA time zone. Nothing for UTC and other zones of no country.
std::optional<std::string> country_of_zone(std::string_view zone);

// The country that an address names after its last comma or on its last line, in English, German,
// French or Spanish.
std::optional<std::string> country_in_address(std::string_view address);

// The ISO 639 code of the language that most of the country's people write.
std::string main_language_code(std::string_view country);

}  // namespace chepiao
