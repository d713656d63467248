#include "catalog/timetable/zone_currency.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <unicode/ucurr.h>

#include "platform/text/country_code.h"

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
  auto const money = country_of_zone(iana_name).and_then(currency_of_country);
  return money.value_or(currency{{'U', 'S', 'D'}});
}

}  // namespace chepiao
