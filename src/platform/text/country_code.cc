#include "platform/text/country_code.h"

#include <array>
#include <cstdint>
#include <fstream>
#include <map>
#include <utility>
#include <vector>

#include <unicode/locid.h>
#include <unicode/timezone.h>
#include <unicode/unistr.h>

#include "platform/text/ascii.h"

namespace chepiao {
namespace {

std::vector<std::string_view> iso_countries() {
  auto out = std::vector<std::string_view>{};
  for (auto const* each = icu::Locale::getISOCountries(); *each != nullptr; ++each) {
    out.emplace_back(*each);
  }
  return out;
}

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

// The names are case-folded.
std::map<icu::UnicodeString, std::string> countries_by_name() {
  auto out = std::map<icu::UnicodeString, std::string>{};
  for (auto const* const in : {"en", "de", "fr", "es"}) {
    for (auto const each : iso_countries()) {
      if (each == "GE") continue;  // Georgia is also a state of the USA
      auto code = std::string{each};
      auto name = icu::UnicodeString{};
      icu::Locale{"", code.c_str()}.getDisplayCountry(icu::Locale{in}, name);
      out.emplace(name.foldCase(), std::move(code));
    }
  }
  return out;
}

}  // namespace

std::optional<std::string> parse_country(std::string_view code) {
  auto upper = upper_case(code);
  if (upper == "UK") return "GB";
  if (upper == "EL") return "GR";
  for (auto const each : iso_countries()) {
    if (each == upper) return upper;
  }
  return std::nullopt;
}

std::optional<std::string> country_of_zone(std::string_view zone) {
  auto region = std::array<char, 8>{};
  auto status = U_ZERO_ERROR;
  icu::TimeZone::getRegion(icu::UnicodeString::fromUTF8(zone), region.data(),
                           static_cast<std::int32_t>(region.size()), status);
  return parse_country(U_SUCCESS(status) != 0 ? region.data() : listed_country(zone));
}

std::optional<std::string> country_in_address(std::string_view address) {
  auto const whole = trim(address, " \t\r\n.");
  auto const separator = whole.find_last_of(",\n");
  if (separator == std::string_view::npos) return std::nullopt;
  static auto const names = countries_by_name();
  auto last = icu::UnicodeString::fromUTF8(trim(whole.substr(separator + 1), kWhitespace));
  auto const found = names.find(last.foldCase());
  return found != names.end() ? std::optional{found->second} : std::nullopt;
}

std::string main_language_code(std::string_view country) {
  auto locale = icu::Locale{"und", std::string{country}.c_str()};
  auto status = U_ZERO_ERROR;
  locale.addLikelySubtags(status);
  return locale.getLanguage();
}

}  // namespace chepiao
