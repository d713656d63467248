#include "platform/i18n/local_format.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <unicode/numberformatter.h>
#include <unicode/plurrule.h>
#include <unicode/smpdtfmt.h>
#include <unicode/timezone.h>

#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "platform/text/amount_text.h"

// ICU's formatters are fast only when they are used again, so each thread keeps its own.

namespace chepiao {
namespace {

// The date patterns are fixed here, because those of CLDR change between releases of ICU.
struct conventions {
  char const* locale;
  std::string_view date;
  std::string_view numeric_date;
  std::string_view short_time;
  std::string_view hours;
  std::string_view minutes;
  char decimal_mark;
  bool is_currency_first;
};

conventions const& conventions_of(language in) {
  static constexpr auto kAll = std::to_array<conventions>({
      {"zh_CN", "y年M月d日（EEE）", "y-MM-dd", "M月d日HH:mm", "小时", "分钟", '.', true},
      {"en", "EEE d MMM y", "y-MM-dd", "d MMM HH:mm", " h", " min", '.', true},
      {"de", "EEE, d. MMM y", "dd.MM.y", "d. MMM HH:mm", " Std.", " Min.", ',', false},
      {"fr", "EEE d MMM y", "dd/MM/y", "d MMM HH:mm", " h", " min", ',', false},
      {"es", "EEE, d MMM y", "dd/MM/y", "d MMM HH:mm", " h", " min", ',', false},
  });
  return enum_entry(kAll, in);
}

void check_icu(UErrorCode status, std::string_view subject) {
  if (U_FAILURE(status)) {
    throw std::runtime_error{fmt::format("formatting {}: {}", subject, u_errorName(status))};
  }
}

std::string utf8_of(icu::UnicodeString const& text) {
  auto out = std::string{};
  text.toUTF8String(out);
  return out;
}

std::string formatted_date(milliseconds local, std::string const& pattern, language in) {
  thread_local auto formatters =
      std::map<std::pair<std::string, language>, std::unique_ptr<icu::SimpleDateFormat>>{};
  auto& formatter = formatters[{pattern, in}];
  if (!formatter) {
    auto status = U_ZERO_ERROR;
    auto made = std::make_unique<icu::SimpleDateFormat>(
        icu::UnicodeString::fromUTF8(pattern), icu::Locale{conventions_of(in).locale}, status);
    check_icu(status, "a date");
    made->setTimeZone(*icu::TimeZone::getGMT());
    formatter = std::move(made);
  }
  auto out = icu::UnicodeString{};
  return utf8_of(formatter->format(static_cast<UDate>(local.count()), out));
}

}  // namespace

std::string local_money(minor_units amount, currency money, language in) {
  namespace number = icu::number;
  thread_local auto formatters =
      std::map<std::pair<currency, language>, number::LocalizedNumberFormatter>{};
  auto status = U_ZERO_ERROR;
  auto const [entry, is_new] = formatters.try_emplace(std::pair{money, in});
  if (is_new) {
    // ICU's own number of decimals differs from ISO 4217 for HUF and others.
    entry->second = number::NumberFormatter::withLocale(conventions_of(in).locale)
                        .unit(icu::CurrencyUnit{std::string{money.text()}, status})
                        .unitWidth(UNUM_UNIT_WIDTH_NARROW)
                        .precision(number::Precision::fixedFraction(minor_digits(money)));
  }
  auto const out = entry->second.formatDecimal(amount_text(amount, money), status).toString(status);
  check_icu(status, money.text());
  return utf8_of(out);
}

std::string printed_money(minor_units amount, currency money, language in) {
  auto const number = local_decimal(count(amount), minor_digits(money), in);
  return conventions_of(in).is_currency_first ? fmt::format("{} {}", money.text(), number)
                                              : fmt::format("{} {}", number, money.text());
}

std::string local_decimal(std::int64_t number, int decimals, language in) {
  auto out = decimal_text(number, decimals);
  std::ranges::replace(out, '.', conventions_of(in).decimal_mark);
  return out;
}

std::string local_date(service_day day, language in) {
  return formatted_date(std::chrono::days{day.days}, std::string{conventions_of(in).date}, in);
}

std::string numeric_date(service_day day, language in) {
  return formatted_date(std::chrono::days{day.days}, std::string{conventions_of(in).numeric_date},
                        in);
}

std::string local_time(instant at, seconds utc_offset, language in) {
  return formatted_date(
      at.time_since_epoch() + utc_offset,
      fmt::format("{}{}HH:mm", conventions_of(in).date, in == language::zh ? "" : ", "), in);
}

std::string numeric_time(instant at, seconds utc_offset, language in) {
  return formatted_date(at.time_since_epoch() + utc_offset,
                        fmt::format("{} HH:mm", conventions_of(in).numeric_date), in);
}

std::string short_time(instant at, seconds utc_offset, language in) {
  return formatted_date(at.time_since_epoch() + utc_offset,
                        std::string{conventions_of(in).short_time}, in);
}

std::string clock_time(instant at, seconds utc_offset) {
  return formatted_date(at.time_since_epoch() + utc_offset, "HH:mm", language::en);
}

std::string local_duration(milliseconds span, language in) {
  auto const total = std::chrono::ceil<std::chrono::minutes>(span).count();
  auto const hours = fmt::format("{}{}", total / 60, conventions_of(in).hours);
  auto const rest = fmt::format("{}{}", total % 60, conventions_of(in).minutes);
  auto const* const space = in == language::zh ? "" : " ";
  return total < 60 ? rest : total % 60 == 0 ? hours : hours + space + rest;
}

std::string local_list(std::vector<std::string> const& items, language in) {
  return fmt::format("{}", fmt::join(items, in == language::zh ? "、" : ", "));
}

std::string plural_category(std::int32_t number, language in) {
  thread_local auto all = std::map<language, std::unique_ptr<icu::PluralRules>>{};
  auto& rules = all[in];
  if (!rules) {
    auto status = U_ZERO_ERROR;
    rules.reset(icu::PluralRules::forLocale(conventions_of(in).locale, status));
    check_icu(status, "a plural");
  }
  return utf8_of(rules->select(number));
}

}  // namespace chepiao
