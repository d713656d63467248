#include "identity/accounts/phone_number.h"

#include <algorithm>

#include "platform/text/text.h"

namespace chepiao {
namespace {

constexpr auto kDigitsMin = std::size_t{8};  // with the country's
constexpr auto kDigitsMax = std::size_t{15};
constexpr auto kShown = std::size_t{4};
constexpr auto kTypedMax = std::size_t{40};

bool is_chinese_mobile(std::string_view digits) {
  return digits.size() == 11 && digits[0] == '1' && digits[1] >= '3';
}

}  // namespace

std::optional<std::string> normal_phone(std::string_view typed) {
  auto text = std::string{trimmed(typed)};
  if (text.size() > kTypedMax) {
    return std::nullopt;
  }
  std::erase_if(text,
                [](char c) { return std::string_view{" -.()"}.find(c) != std::string::npos; });
  if (text.starts_with("00")) {
    text.replace(0, 2, "+");
  } else if (is_chinese_mobile(text)) {
    text.insert(0, "+86");
  }
  auto const digits = text.starts_with('+') ? std::string_view{text}.substr(1) : std::string_view{};
  auto const fits = digits.size() >= kDigitsMin && digits.size() <= kDigitsMax &&
                    digits.front() != '0' && std::ranges::all_of(digits, is_digit);
  return fits ? std::optional{std::move(text)} : std::nullopt;
}

std::string masked_phone(std::string_view normal) {
  auto out = std::string(normal.size() - kShown, '*');
  return out.append(normal.substr(normal.size() - kShown));
}

}  // namespace chepiao
