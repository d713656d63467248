#include "identity/accounts/document.h"

#include <algorithm>
#include <array>
#include <utility>

#include "identity/accounts/field_reasons.h"
#include "platform/text/text.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

bool all_digits(std::string_view text) {
  return std::ranges::all_of(text, is_digit);
}

bool all_digits_or_letters(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return is_digit(c) || is_letter(c); });
}

bool is_between(std::size_t size, std::size_t least, std::size_t most) {
  return size >= least && size <= most;
}

int number_in(std::string_view digits) {
  auto value = 0;
  for (auto const c : digits) {
    value = value * 10 + (c - '0');
  }
  return value;
}

char check_character(std::string_view first_17) {
  constexpr auto kWeights =
      std::to_array<int>({7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2});
  auto sum = std::size_t{0};
  for (auto i = std::size_t{0}; i < kWeights.size(); ++i) {
    sum += static_cast<std::size_t>(kWeights[i] * (first_17[i] - '0'));
  }
  return std::string_view{"10X98765432"}[sum % 11];
}

std::chrono::year_month_day date_in(std::string_view yyyymmdd) {
  return {std::chrono::year{number_in(yyyymmdd.substr(0, 4))},
          std::chrono::month(static_cast<unsigned>(number_in(yyyymmdd.substr(4, 2)))),
          std::chrono::day(static_cast<unsigned>(number_in(yyyymmdd.substr(6, 2))))};
}

bool is_birth_date(std::string_view yyyymmdd, std::chrono::sys_days today) {
  auto const date = date_in(yyyymmdd);
  return date.ok() && date.year() >= std::chrono::year{1800} &&
         std::chrono::sys_days{date} <= today;
}

refusal_row const* resident_id_fault(std::string_view number, std::chrono::sys_days today) {
  if (number.size() != 18 || !all_digits(number.substr(0, 17)) ||
      !(is_digit(number.back()) || number.back() == 'X')) {
    return &field_reason::resident_id_shape;
  }
  if (!is_birth_date(number.substr(6, 8), today)) {
    return &field_reason::resident_id_birth_date;
  }
  return number.back() == check_character(number.substr(0, 17)) ? nullptr
                                                                : &field_reason::resident_id_check;
}

bool is_hk_macau_permit(std::string_view number) {
  return (number.size() == 9 || number.size() == 11) &&
         (number.front() == 'H' || number.front() == 'M') && all_digits(number.substr(1));
}

// Old and new cards differ, some print letters after the digits.
bool is_taiwan_permit(std::string_view number) {
  return is_between(number.size(), 8, 12) && all_digits(number.substr(0, 8)) &&
         all_digits_or_letters(number);
}

// The 9 keeps a resident ID number from passing as a second document of the same person.
bool is_residence_card(std::string_view number) {
  return (number.size() == 15 || (number.size() == 18 && number.front() == '9')) &&
         all_digits_or_letters(number);
}

}  // namespace

std::string_view document_type_name(document_type type) {
  switch (type) {
    case document_type::resident_id:
      return "resident_id";
    case document_type::passport:
      return "passport";
    case document_type::hk_macau_permit:
      return "hk_macau_permit";
    case document_type::taiwan_permit:
      return "taiwan_permit";
    case document_type::foreigner_residence:
      return "foreigner_residence";
    case document_type::national_id:
      return "national_id";
    case document_type::none:
      return "";
  }
  std::unreachable();
}

std::string normal_number(std::string_view number) {
  auto normal = compact_number(number);
  // Chinese input methods offer these for the X at the end of a resident ID number.
  for (auto const like_x : std::to_array<std::string_view>({"Ⅹ", "ⅹ", "×"})) {
    if (normal.ends_with(like_x)) {
      normal.replace(normal.size() - like_x.size(), like_x.size(), "X");
    }
  }
  std::ranges::transform(normal, normal.begin(), to_upper);
  return normal;
}

refusal_row const* number_fault(document_type type,
                                std::string_view normal,
                                std::chrono::sys_days today) {
  if (normal.empty()) {
    return type == document_type::none ? nullptr : &field_reason::document_number_missing;
  }
  switch (type) {
    case document_type::resident_id:
      return resident_id_fault(normal, today);
    case document_type::passport:
      return is_between(normal.size(), 5, 17) && all_digits_or_letters(normal)
                 ? nullptr
                 : &field_reason::passport_shape;
    case document_type::hk_macau_permit:
      return is_hk_macau_permit(normal) ? nullptr : &field_reason::hk_macau_permit_shape;
    case document_type::taiwan_permit:
      return is_taiwan_permit(normal) ? nullptr : &field_reason::taiwan_permit_shape;
    case document_type::foreigner_residence:
      return is_residence_card(normal) ? nullptr : &field_reason::foreigner_residence_shape;
    case document_type::national_id:
      return is_between(normal.size(), 5, 17) && all_digits_or_letters(normal) ? nullptr : &field_reason::national_id_shape;
    case document_type::none:
      break;
  }
  return &field_reason::document_type_unknown;
}

std::optional<std::chrono::year_month_day> birth_date_in(document_type type,
                                                         std::string_view normal) {
  return type == document_type::resident_id ? std::optional{date_in(normal.substr(6, 8))}
                                            : std::nullopt;
}

int age_on(std::chrono::year_month_day born, std::chrono::sys_days day) {
  auto const date = std::chrono::year_month_day{day};
  auto const years = int{date.year()} - int{born.year()};
  auto const had_birthday =
      date.month() > born.month() || (date.month() == born.month() && date.day() >= born.day());
  return had_birthday ? years : years - 1;
}

std::string masked(std::string_view normal) {
  struct ends {
    std::size_t head = 0;
    std::size_t tail = 0;
  };
  auto const shown = normal.size() >= 15  ? ends{4, 3}
                     : normal.size() >= 8 ? ends{2, 2}
                     : normal.size() >= 5 ? ends{1, 1}
                                          : ends{};
  auto text = std::string(normal.size(), '*');
  std::ranges::copy(normal.substr(0, shown.head), text.begin());
  std::ranges::copy(normal.substr(normal.size() - shown.tail),
                    text.end() - static_cast<std::ptrdiff_t>(shown.tail));
  return text;
}

}  // namespace chepiao
