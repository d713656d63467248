#include "catalog/import/native_days.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/calendar_math.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

using namespace std::string_view_literals;

constexpr auto kListedDaysMax = std::size_t{10'000};
constexpr auto kItemBytesMax = std::size_t{100};
constexpr auto kNoDays = "none"sv;

constexpr auto kRangeMarks = std::array{".."sv, "~"sv, "至"sv, "到"sv, "-"sv};
constexpr auto kWeekPrefixes = std::array{"每周"sv, "周"sv, "星期"sv, "礼拜"sv};
constexpr auto kWeekdayJoins = std::array{"/"sv, "."sv, "&"sv};

// By weekday from Monday. A name comes before those that it begins with.
constexpr auto kWeekdayNames = std::array<std::array<std::string_view, 7>, 7>{{
    {"1", "一", "monday", "mon", "mo"},
    {"2", "二", "tuesday", "tues", "tue", "tu"},
    {"3", "三", "wednesday", "wed", "we"},
    {"4", "四", "thursday", "thurs", "thur", "thu", "th"},
    {"5", "五", "friday", "fri", "fr"},
    {"6", "六", "saturday", "sat", "sa"},
    {"7", "日", "天", "七", "sunday", "sun", "su"},
}};

constexpr auto kWeekdaySets = std::to_array<std::pair<std::string_view, unsigned>>({
    {"daily", 0x7F},
    {"每天", 0x7F},
    {"每日", 0x7F},
    {"weekdays", 0x1F},
    {"weekends", 0x60},
    {"weekend", 0x60},
    {"周末", 0x60},
});

struct date_span {
  service_day from;
  service_day until;  // inclusive
};

// Removes the first of `words` that the text begins with.
bool take_any(std::string_view& text, std::span<std::string_view const> words) {
  auto const word = std::ranges::find_if(
      words, [&](std::string_view each) { return !each.empty() && text.starts_with(each); });
  text.remove_prefix(word == words.end() ? 0 : word->size());
  return word != words.end();
}

std::optional<unsigned> take_weekday(std::string_view& text) {
  take_any(text, kWeekPrefixes);
  for (auto day = 0U; day < kWeekdayNames.size(); ++day) {
    if (take_any(text, kWeekdayNames[day])) {
      return day;
    }
  }
  return std::nullopt;
}

// "12345", "1-5", "mon/wed", "周一至周五". "1111111" is refused: it is more likely a bit mask
// than Monday.
std::optional<unsigned> weekday_bits(std::string_view text) {
  for (auto const& [name, bits] : kWeekdaySets) {
    if (text == name) {
      return bits;
    }
  }
  if (text.size() > 1 && text.find_first_not_of('1') == std::string_view::npos) {
    return std::nullopt;
  }
  auto bits = 0U;
  while (!text.empty()) {
    auto const first = take_weekday(text);
    auto const last = first && take_any(text, kRangeMarks) ? take_weekday(text) : first;
    if (!last) {
      return std::nullopt;
    }
    for (auto offset = 0U; offset <= (*last + 7 - *first) % 7; ++offset) {
      bits |= 1U << ((*first + offset) % 7);
    }
    take_any(text, kWeekdayJoins);
  }
  return bits;
}

// Dates contain '-' too, so every place of every mark is tried.
std::optional<date_span> date_range(std::string_view text) {
  for (auto const mark : kRangeMarks) {
    for (auto at = text.find(mark); at != std::string_view::npos; at = text.find(mark, at + 1)) {
      auto const from = parse_date(text.substr(0, at));
      auto const until = parse_date(text.substr(at + mark.size()));
      if (from && until) {
        return date_span{*from, *until};
      }
    }
  }
  return std::nullopt;
}

// The items in lower case, with ranges and signs that were typed with spaces joined again.
std::vector<std::string> day_items(std::string_view text) {
  // A spreadsheet writes the number 12345 as "12345.0" or "12345,00".
  if (auto const number = parse_decimal(text); number && number->decimals > 0) {
    if (auto const whole = parse_scaled(text, 0); whole && *whole > 0) {
      return {std::to_string(*whole)};
    }
  }
  auto const words = split_list(text);
  auto items = std::vector<std::string>{};
  auto const follows_date = [&] { return !items.empty() && parse_date(trim(items.back(), "+- ")); };
  auto is_open = false;
  for (auto i = std::size_t{0}; i < words.size(); ++i) {
    auto const word = equals_ignoring_case(words[i], "to") ? ".." : lower_case(words[i]);
    auto const is_mark = std::ranges::find(kRangeMarks, word) != kRangeMarks.end();
    auto const is_sign = word == "+" || (word == "-" && i + 1 < words.size() &&
                                         parse_date(words[i + 1]) && !follows_date());
    if (!items.empty() && (is_open || (is_mark && !is_sign))) {
      items.back() += word;
    } else {
      items.push_back(is_sign ? word + ' ' : word);
    }
    is_open = is_mark || is_sign;
  }
  return items;
}

class day_list {
 public:
  // Each returns why the item or the list cannot be used; empty when it can.
  std::string_view add(std::string_view item) {
    if (item.size() > kItemBytesMax) {
      return kUnknownItem;
    }
    if (item.starts_with('+') || item.starts_with('-')) {
      return add_dates(item.substr(1), item.front() == '+' ? days_.added : days_.removed);
    }
    if (auto const bits = weekday_bits(item)) {
      weekday_groups_ += follows_weekdays_ ? 0 : 1;
      follows_weekdays_ = true;
      days_.weekdays = static_cast<std::uint8_t>(days_.weekdays | *bits);
      return {};
    }
    if (auto const range = date_range(item)) {
      follows_weekdays_ = false;
      ranges_.push_back(*range);
      return range->until < range->from ? kBackwards : ""sv;
    }
    // Not taken as one day: a spreadsheet turns the weekdays "1-5" into a date.
    return parse_date(item) ? "is a date without a sign; write +DATE to run on it, -DATE not to"sv
                            : kUnknownItem;
  }

  std::string_view finish() {
    if (days_.weekdays == 0 && days_.added.empty()) {
      return "names no day of the week; add daily, or days such as 12345";
    }
    if (ranges_.size() > 1 && weekday_groups_ > 1) {
      return "may give each range its own weekdays; write one service for each range";
    }
    std::ranges::sort(ranges_, {}, &date_span::from);
    if (!ranges_.empty()) {
      days_.from = ranges_.front().from;
      days_.until = ranges_.front().until;
    }
    for (auto const& range : ranges_) {
      if (!list_days({days_.until + 1, range.from + -1}, days_.removed)) {
        return kTooManyDays;
      }
      days_.until = std::max(days_.until, range.until);
    }
    std::ranges::sort(days_.added);
    std::ranges::sort(days_.removed);
    return {};
  }

  calendar const& days() const { return days_; }

 private:
  static constexpr auto kUnknownItem =
      "is not a weekday or range; write daily, 12345, Mon-Fri or 2026-01-01..2026-06-30"sv;
  static constexpr auto kBackwards = "ends before it begins"sv;
  static constexpr auto kTooManyDays = "adds or leaves out more than 10,000 days"sv;

  static bool list_days(date_span span, std::vector<service_day>& list) {
    for (auto day = span.from; day <= span.until; day = day + 1) {
      if (list.size() == kListedDaysMax) {
        return false;
      }
      list.push_back(day);
    }
    return true;
  }

  static std::string_view add_dates(std::string_view text, std::vector<service_day>& list) {
    auto const day = parse_date(text);
    auto const span = day ? date_span{*day, *day} : date_range(text);
    if (!span) {
      return day.error();
    }
    if (!day && text.starts_with(' ') && !text.contains("..")) {
      return "may be a range or two dates; write -DATE..DATE or -DATE -DATE";
    }
    if (span->until < span->from) {
      return kBackwards;
    }
    return list_days(*span, list) ? ""sv : kTooManyDays;
  }

  calendar days_{0, kFirstCalendarDay, kLastCalendarDay, {}, {}};
  std::vector<date_span> ranges_;
  int weekday_groups_ = 0;  // sequences of weekday items that a range separates
  bool follows_weekdays_ = false;
};

void append_dates(std::string& out, char sign, std::span<service_day const> days) {
  for (auto i = std::size_t{0}; i < days.size(); ++i) {
    auto const from = days[i];
    while (i + 1 < days.size() && days[i + 1] == days[i] + 1) {
      ++i;
    }
    out += out.empty() ? "" : " ";
    out += sign + to_text(from) + (days[i] == from ? "" : ".." + to_text(days[i]));
  }
}

}  // namespace

std::string days_text(calendar const& written) {
  auto days = written;
  days.from = std::max(days.from, kFirstCalendarDay);
  days.until = std::min(days.until, kLastCalendarDay);
  std::erase_if(days.added,
                [](service_day day) { return day < kFirstCalendarDay || day > kLastCalendarDay; });
  days = normalized(std::move(days));
  auto out = std::string{days.weekdays == 0x7F ? "daily" : ""};
  for (auto day = 0; day < 7 && days.weekdays != 0x7F; ++day) {
    out += ((days.weekdays >> day) & 1) != 0 ? std::to_string(day + 1) : "";
  }
  if (days.weekdays != 0 && (days.from != kFirstCalendarDay || days.until != kLastCalendarDay)) {
    out += ' ' + to_text(days.from) + ".." + to_text(days.until);
  }
  append_dates(out, '+', days.added);
  append_dates(out, '-', days.removed);
  return out.empty() ? std::string{kNoDays} : out;
}

std::expected<calendar, std::string> parse_days(std::string_view text) {
  if (equals_ignoring_case(text, kNoDays)) {
    return calendar{};
  }
  auto list = day_list{};
  for (auto const& item : day_items(text)) {
    if (auto const cause = list.add(item); !cause.empty()) {
      return std::unexpected{value_problem("days", item, cause)};
    }
  }
  if (auto const cause = list.finish(); !cause.empty()) {
    return std::unexpected{value_problem("days", text, cause)};
  }
  return list.days();
}

}  // namespace chepiao
