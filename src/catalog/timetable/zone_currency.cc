#include "catalog/timetable/zone_currency.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <optional>
#include <string>
#include <utility>

#include <unicode/timezone.h>
#include <unicode/ucurr.h>

namespace chepiao {
namespace {

using currency_row = std::pair<std::string_view, currency>;

// Countries whose currency has changed since ICU 72, which Debian 12 has.
constexpr auto kNewerCurrencies = std::to_array<currency_row>({
    {"BG", {{'E', 'U', 'R'}}},
    {"CW", {{'X', 'C', 'G'}}},
    {"HR", {{'E', 'U', 'R'}}},
    {"SL", {{'S', 'L', 'E'}}},
    {"SX", {{'X', 'C', 'G'}}},
    {"ZW", {{'Z', 'W', 'G'}}},
});

constexpr auto kEuropeanZones = std::to_array<std::string_view>({"CET", "EET", "MET", "WET"});

// tzdata's own list, which knows zones that are newer than ICU but no aliases. Its rows are
// "COUNTRY\tCOORDINATES\tZONE", and perhaps a comment.
std::string listed_country(std::string_view zone) {
  auto file = std::ifstream{"/usr/share/zoneinfo/zone.tab"};
  auto const field = '\t' + std::string{zone} + '\t';
  for (auto line = std::string{}; std::getline(file, line);) {
    if (!line.starts_with('#') && (line + '\t').contains(field)) {
      return line.substr(0, line.find('\t'));
    }
  }
  return {};
}

// An ISO 3166 code; empty for a zone of no country, such as UTC.
std::string country_of_zone(std::string_view zone) {
  auto status = U_ZERO_ERROR;
  auto region = std::array<char, 4>{};
  auto const length =
      icu::TimeZone::getRegion(icu::UnicodeString::fromUTF8(std::string{zone}), region.data(),
                               static_cast<std::int32_t>(region.size()), status);
  // "001" is the world.
  return U_SUCCESS(status) != 0 && length == 2 ? std::string{region.data(), 2}
                                               : listed_country(zone);
}

std::optional<currency> currency_of_country(std::string const& country) {
  auto const* const newer = std::ranges::find(kNewerCurrencies, country, &currency_row::first);
  if (newer != kNewerCurrencies.end()) {
    return newer->second;
  }
  auto status = U_ZERO_ERROR;
  auto code = std::array<char16_t, 4>{};
  auto const length = ucurr_forLocale(("und_" + country).c_str(), code.data(),
                                      static_cast<std::int32_t>(code.size()), &status);
  // Antarctica has "XXX".
  if (U_FAILURE(status) != 0 || length != 3 || std::u16string_view{code.data(), 3} == u"XXX") {
    return std::nullopt;
  }
  return currency{
      {static_cast<char>(code[0]), static_cast<char>(code[1]), static_cast<char>(code[2])}};
}

}  // namespace

currency currency_of_zone(std::string_view iana_name) {
  if (std::ranges::find(kEuropeanZones, iana_name) != kEuropeanZones.end()) {
    return {{'E', 'U', 'R'}};
  }
  auto const country = country_of_zone(iana_name);
  auto const money = country.empty() ? std::nullopt : currency_of_country(country);
  return money.value_or(currency{{'U', 'S', 'D'}});
}

}  // namespace chepiao
