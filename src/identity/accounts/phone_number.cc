#include "identity/accounts/phone_number.h"

#include <algorithm>
#include <set>

#include <phonenumbers/phonenumberutil.h>

#include "identity/accounts/field_reasons.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

using i18n::phonenumbers::PhoneNumber;
using i18n::phonenumbers::PhoneNumberUtil;

constexpr auto kChinaCallingCode = 86;
constexpr auto kE164DigitsMax = std::size_t{15};
// With room for a trunk prefix. The library's parser takes far longer than linear time.
constexpr auto kTypedDigitsMax = std::size_t{20};
constexpr auto kAddedDigitsMax = 2;

bool is_chinese_mobile(std::string_view digits) {
  return digits.size() == 11 && digits[0] == '1' && digits[1] >= '3';
}

// The library's data is some years old. Mobile ranges are added often and countries lengthen their
// numbers, so a number also passes with the length of a mobile, or slightly more.
bool can_exist(PhoneNumberUtil const& numbers, PhoneNumber number, std::size_t digits) {
  if (numbers.IsValidNumber(number)) {
    return true;
  }
  if (number.country_code() == kChinaCallingCode) {
    return !number.italian_leading_zero() &&
           is_chinese_mobile(std::to_string(number.national_number()));
  }
  for (auto added = 0; added <= kAddedDigitsMax && digits <= kE164DigitsMax; ++added) {
    if (numbers.IsPossibleNumberForTypeWithReason(number, PhoneNumberUtil::MOBILE) ==
        PhoneNumberUtil::IS_POSSIBLE) {
      return true;
    }
    number.set_national_number(number.national_number() / 10);
  }
  return false;
}

// Where numbers are written with a trunk prefix, a landline's digits without it may lack the area
// code, and would be read as somebody else's number.
bool is_whole_local_number(PhoneNumberUtil const& numbers,
                           PhoneNumber const& number,
                           std::string_view typed) {
  auto written = std::string{};
  numbers.Format(number, PhoneNumberUtil::NATIONAL, &written);
  numbers.NormalizeDigitsOnly(&written);
  auto significant = std::string{};
  numbers.GetNationalSignificantNumber(number, &significant);
  auto const lacks_trunk = written != significant && typed == significant;
  return !lacks_trunk || numbers.GetNumberType(number) == PhoneNumberUtil::MOBILE;
}

std::string without_separators(std::string_view typed) {
  auto text = compact_number(typed);
  std::erase_if(text, [](char c) { return std::string_view{"./()"}.contains(c); });
  if (text.starts_with("00")) {
    text.replace(0, 2, "+");
  }
  return text;
}

}  // namespace

result<std::string> normal_phone(std::string_view typed, std::string_view country) {
  auto const wrong = [](refusal_row const& reason) { return refuse_field(reason, "phone"); };
  auto text = without_separators(typed);
  auto const has_plus = text.starts_with('+');
  // The library would turn letters into the digits of their keys.
  if (!std::ranges::all_of(std::string_view{text}.substr(has_plus ? 1 : 0), is_digit)) {
    return wrong(field_reason::phone_characters);
  }
  if (text.size() > kTypedDigitsMax + 1) return wrong(field_reason::phone_too_long);
  auto const is_local = !has_plus && country != kChina;
  if (!has_plus && !is_local) {
    auto const national = text.substr(text.starts_with("86") ? 2 : 0);
    if (!is_chinese_mobile(national)) return wrong(field_reason::phone_country_missing);
    text = "+86" + national;
  }
  auto const& numbers = *PhoneNumberUtil::GetInstance();
  auto number = PhoneNumber{};
  auto const region = std::string{is_local ? country : "ZZ"};  // ZZ: no default region
  auto const parsed = numbers.Parse(text, region, &number);
  if (is_local && (parsed != PhoneNumberUtil::NO_PARSING_ERROR ||
                   !is_whole_local_number(numbers, number, text))) {
    return wrong(field_reason::phone_not_local);
  }
  if (parsed == PhoneNumberUtil::INVALID_COUNTRY_CODE_ERROR) {
    return wrong(field_reason::phone_country_unknown);
  }
  if (parsed != PhoneNumberUtil::NO_PARSING_ERROR) {
    return wrong(field_reason::phone_impossible);
  }
  auto normal = std::string{};
  numbers.Format(number, PhoneNumberUtil::E164, &normal);
  if (!can_exist(numbers, number, normal.size() - 1)) return wrong(field_reason::phone_impossible);
  return normal;
}

std::string country_of_mobile(std::string_view text) {
  auto const& numbers = *PhoneNumberUtil::GetInstance();
  auto number = PhoneNumber{};
  if (numbers.Parse(std::string{text}, "ZZ", &number) != PhoneNumberUtil::NO_PARSING_ERROR)
    return {};
  // A range that is newer than the library's data has no type.
  auto const type = numbers.GetNumberType(number);
  if (type != PhoneNumberUtil::MOBILE && type != PhoneNumberUtil::FIXED_LINE_OR_MOBILE &&
      type != PhoneNumberUtil::UNKNOWN) {
    return {};
  }
  auto region = std::string{};
  numbers.GetRegionCodeForNumber(number, &region);
  return parse_country(region).value_or("");
}

std::vector<std::string> possible_phones(std::string_view typed) {
  constexpr auto kDigitsMin = std::size_t{6};
  auto const text = without_separators(typed);
  if (text.starts_with('+')) {
    auto const normal = normal_phone(typed);
    return normal ? std::vector{*normal} : std::vector<std::string>{};
  }
  if (text.size() < kDigitsMin || text.size() > kE164DigitsMax ||
      !std::ranges::all_of(text, is_digit)) {
    return {};
  }
  auto calling_codes = std::set<int>{};
  PhoneNumberUtil::GetInstance()->GetSupportedCallingCodes(&calling_codes);
  auto out = std::vector{"+" + text};
  for (auto const code : calling_codes) {
    auto const prefix = "+" + std::to_string(code);
    out.push_back(prefix + text);
    // A leading zero is a trunk prefix in most countries, but part of the number in Italy.
    if (text.starts_with('0')) {
      out.push_back(prefix + text.substr(1));
    }
  }
  return out;
}

}  // namespace chepiao
