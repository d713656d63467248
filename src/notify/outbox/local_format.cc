#include "notify/outbox/local_format.h"

#include <array>
#include <chrono>
#include <map>
#include <stdexcept>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unicode/numberformatter.h>

#include "platform/base/currency_digits.h"
#include "platform/text/amount_text.h"

namespace chepiao::outbound {

std::string local_money(minor_units amount, currency money, language in) {
  namespace number = icu::number;
  // A formatter is fast only when it is used again.
  thread_local auto formatters =
      std::map<std::pair<currency, language>, number::LocalizedNumberFormatter>{};
  auto status = U_ZERO_ERROR;
  auto const [entry, is_new] = formatters.try_emplace(std::pair{money, in});
  if (is_new) {
    // ICU's own number of decimals differs from ISO 4217 for HUF and others.
    entry->second = number::NumberFormatter::withLocale(in == language::zh ? "zh_CN" : "en_GB")
                        .unit(icu::CurrencyUnit{std::string{money.text()}, status})
                        .unitWidth(UNUM_UNIT_WIDTH_NARROW)
                        .precision(number::Precision::fixedFraction(minor_digits(money)));
  }
  auto out = std::string{};
  entry->second.formatDecimal(amount_text(amount, money), status)
      .toString(status)
      .toUTF8String(out);
  if (U_FAILURE(status)) {
    throw std::runtime_error{fmt::format("formatting {}: {}", money.text(), u_errorName(status))};
  }
  return out;
}

std::string local_date(service_day day, language in) {
  constexpr auto kWeekdays = std::array{"一", "二", "三", "四", "五", "六", "日"};
  auto const midnight = std::chrono::sys_days{std::chrono::days{day.days}};
  auto const date = std::chrono::year_month_day{midnight};
  if (in == language::zh) {
    return fmt::format("{}年{}月{}日（周{}）", int{date.year()}, unsigned{date.month()},
                       unsigned{date.day()}, kWeekdays.at(static_cast<std::size_t>(weekday(day))));
  }
  return fmt::format("{0:%a} {1} {0:%b %Y}",
                     fmt::gmtime(std::chrono::system_clock::to_time_t(midnight)),
                     unsigned{date.day()});
}

std::string local_time(instant at, seconds utc_offset, language in) {
  auto const local = at.time_since_epoch() + utc_offset;
  auto const day = std::chrono::floor<std::chrono::days>(local);
  auto const minute = std::chrono::floor<std::chrono::minutes>(local - day).count();
  return fmt::format("{}{}{:02}:{:02}", local_date({static_cast<std::int32_t>(day.count())}, in),
                     in == language::zh ? "" : ", ", minute / 60, minute % 60);
}

std::string local_duration(milliseconds span, language in) {
  auto const zh = in == language::zh;
  auto const total = std::chrono::ceil<std::chrono::minutes>(span).count();
  auto const hours = fmt::format("{}{}", total / 60, zh ? "小时" : " h");
  auto const rest = fmt::format("{}{}", total % 60, zh ? "分钟" : " min");
  return total < 60 ? rest : total % 60 == 0 ? hours : hours + (zh ? "" : " ") + rest;
}

}  // namespace chepiao::outbound
