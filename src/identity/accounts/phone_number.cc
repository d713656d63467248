#include "identity/accounts/phone_number.h"

#include <algorithm>

#include <phonenumbers/phonenumberutil.h>

#include "identity/accounts/field_reasons.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

using i18n::phonenumbers::PhoneNumber;
using i18n::phonenumbers::PhoneNumberUtil;

constexpr auto kChinaCallingCode = 86;
constexpr auto kShown = std::size_t{4};

bool is_chinese_mobile(std::string_view digits) {
  return digits.size() == 11 && digits[0] == '1' && digits[1] >= '3';
}

// The library's list of ranges is some years old and mobile ranges are added often, so a number of
// the right length for a mobile passes too.
bool can_exist(PhoneNumberUtil const& numbers, PhoneNumber const& number) {
  if (numbers.IsValidNumber(number)) {
    return true;
  }
  if (number.country_code() == kChinaCallingCode) {
    return !number.italian_leading_zero() &&
           is_chinese_mobile(std::to_string(number.national_number()));
  }
  return numbers.IsPossibleNumberForTypeWithReason(number, PhoneNumberUtil::MOBILE) ==
         PhoneNumberUtil::IS_POSSIBLE;
}

}  // namespace

std::string literal_phone(std::string_view typed) {
  auto text = compact_number(typed);
  std::erase_if(text, [](char c) { return std::string_view{"./()"}.contains(c); });
  if (text.starts_with("00")) {
    text.replace(0, 2, "+");
  }
  return text;
}

result<std::string> normal_phone(std::string_view typed) {
  auto const wrong = [](refusal_row const& reason) { return refuse_field(reason, "phone"); };
  auto text = literal_phone(typed);
  auto const has_plus = text.starts_with('+');
  // The library would turn letters into the digits of their keys.
  if (!std::ranges::all_of(std::string_view{text}.substr(has_plus ? 1 : 0), is_digit)) {
    return wrong(field_reason::phone_characters);
  }
  if (!has_plus) {
    auto const national = text.substr(text.starts_with("86") ? 2 : 0);
    if (!is_chinese_mobile(national)) return wrong(field_reason::phone_country_missing);
    text = "+86" + national;
  }
  auto const& numbers = *PhoneNumberUtil::GetInstance();
  auto number = PhoneNumber{};
  auto const parsed = numbers.Parse(text, "ZZ", &number);  // ZZ: no default region
  if (parsed == PhoneNumberUtil::INVALID_COUNTRY_CODE_ERROR) {
    return wrong(field_reason::phone_country_unknown);
  }
  if (parsed != PhoneNumberUtil::NO_PARSING_ERROR || !can_exist(numbers, number)) {
    return wrong(field_reason::phone_impossible);
  }
  auto normal = std::string{};
  numbers.Format(number, PhoneNumberUtil::E164, &normal);
  return normal;
}

std::string masked_phone(std::string_view normal) {
  auto out = std::string(normal.size() - kShown, '*');
  return out.append(normal.substr(normal.size() - kShown));
}

}  // namespace chepiao
