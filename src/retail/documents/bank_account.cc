#include "retail/documents/bank_account.h"

#include <algorithm>
#include <cstddef>

#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kAccountLengthMax = std::size_t{34};

bool is_upper_or_digit(char c) {
  return is_upper(c) || is_digit(c);
}

}  // namespace

std::string compact_bank_code(std::string_view typed) {
  auto code = upper_case(typed);
  std::erase(code, ' ');
  return code;
}

bool is_iban(std::string_view code) {
  constexpr auto kLengthMin = std::size_t{15};
  if (code.size() < kLengthMin || code.size() > kAccountLengthMax ||
      !std::ranges::all_of(code, is_upper_or_digit) ||
      !std::ranges::all_of(code.substr(0, 2), is_upper) ||
      !std::ranges::all_of(code.substr(2, 2), is_digit)) {
    return false;
  }
  auto remainder = 0;
  for (auto const part : {code.substr(4), code.substr(0, 4)}) {
    for (auto const c : part) {
      remainder =
          (is_digit(c) ? remainder * 10 + (c - '0') : remainder * 100 + (c - 'A' + 10)) % 97;
    }
  }
  return remainder == 1;
}

bool is_account_number(std::string_view code) {
  return code.size() >= 4 && code.size() <= kAccountLengthMax && is_digit(code.front()) &&
         std::ranges::all_of(code, [](char c) { return is_digit(c) || c == '-'; });
}

bool is_bic(std::string_view code) {
  return (code.size() == 8 || code.size() == 11) && std::ranges::all_of(code, is_upper_or_digit) &&
         std::ranges::all_of(code.substr(4, 2), is_upper);
}

std::string printed_account(std::string_view code) {
  if (!is_iban(code)) {
    return std::string{code};
  }
  auto out = std::string{code.substr(0, 4)};
  for (auto at = std::size_t{4}; at < code.size(); at += 4) {
    out += ' ';
    out += code.substr(at, 4);
  }
  return out;
}

}  // namespace chepiao
