#include "platform/runtime/cron.h"

#include <vector>

#include "platform/text/scan.h"

namespace chepiao::bureau {
namespace {

using std::chrono::days;
using std::chrono::sys_days;

constexpr auto kYearsMax = 8;  // between two 29ths of February there can be as many

std::vector<std::string_view> split(std::string_view text, char at) {
  auto out = std::vector<std::string_view>{};
  for (;;) {
    auto const end = text.find(at);
    out.push_back(text.substr(0, end));
    if (end == std::string_view::npos) {
      return out;
    }
    text.remove_prefix(end + 1);
  }
}

struct bounds {
  unsigned first;
  unsigned last;
};

// "5", "1-5" or "*".
std::optional<bounds> range_in(std::string_view text, bounds all) {
  if (text == "*") {
    return all;
  }
  auto const ends = split(text, '-');
  auto const first = parse_integer<unsigned>(ends.front());
  auto const last = parse_integer<unsigned>(ends.back());
  auto const is_fine = ends.size() <= 2 && first && last && all.first <= *first &&
                       *first <= *last && *last <= all.last;
  return is_fine ? std::optional{bounds{*first, *last}} : std::nullopt;
}

// A list of ranges, each perhaps with a step: "0-30/10,45".
template <std::size_t Size>
bool read_field(std::string_view text, bounds all, std::bitset<Size>& out) {
  for (auto const part : split(text, ',')) {
    auto const sides = split(part, '/');
    auto const range = range_in(sides.front(), all);
    auto const step = sides.size() == 2 ? parse_integer<unsigned>(sides.back()) : std::optional{1U};
    if (sides.size() > 2 || !range || !step || *step == 0) {
      return false;
    }
    // "5/10" goes on to the end.
    auto const is_open = sides.size() == 2 && range->first == range->last;
    for (auto i = range->first; i <= (is_open ? all.last : range->last); i += *step) {
      out.set(i % Size);
    }
  }
  return true;
}

// Local time to UTC by the offsets a day before and after.
std::optional<instant> to_utc(instant local, std::string_view zone, time_zones const& zones) {
  auto const before = zones.offset(zone, local - days{1});
  auto const after = zones.offset(zone, local + days{1});
  if (!before || !after) {
    return std::nullopt;
  }
  auto const early = local - *before;
  auto const late = local - *after;
  auto const is_late = zones.offset(zone, early) != before && zones.offset(zone, late) == after;
  return is_late ? late : early;
}

}  // namespace

std::optional<cron> cron::parse(std::string_view text) {
  auto const fields = split(text, ' ');
  auto out = cron{};
  auto weekdays = std::bitset<8>{};
  if (fields.size() != 5 || !read_field(fields[0], {0, 59}, out.minutes_) ||
      !read_field(fields[1], {0, 23}, out.hours_) || !read_field(fields[2], {1, 31}, out.days_) ||
      !read_field(fields[3], {1, 12}, out.months_) || !read_field(fields[4], {0, 7}, weekdays)) {
    return std::nullopt;
  }
  for (auto i = std::size_t{0}; i < weekdays.size(); ++i) {
    out.weekdays_[i % 7] = out.weekdays_[i % 7] || weekdays[i];
  }
  out.is_any_day_ = fields[2].starts_with('*');
  out.is_any_weekday_ = fields[4].starts_with('*');
  return out;
}

bool cron::has_day(sys_days day) const {
  auto const date = std::chrono::year_month_day{day};
  if (!months_[static_cast<unsigned>(date.month())]) {
    return false;
  }
  auto const by_date = days_[static_cast<unsigned>(date.day())];
  auto const by_weekday = weekdays_[std::chrono::weekday{day}.c_encoding()];
  return is_any_day_ || is_any_weekday_ ? by_date && by_weekday : by_date || by_weekday;
}

std::optional<instant> cron::next(instant after,
                                  std::string_view zone,
                                  time_zones const& zones) const {
  auto const offset = zones.offset(zone, after);
  if (!offset) {
    return std::nullopt;
  }
  // A day earlier, for clocks may have been put back.
  auto const first = std::chrono::floor<days>(after + *offset);
  for (auto day = first - days{1}; day < first + days{366 * kYearsMax}; day += days{1}) {
    if (!has_day(day)) {
      continue;
    }
    auto earliest = std::optional<instant>{};
    for (auto minute = 0U; minute < 24 * 60; ++minute) {
      if (!hours_[minute / 60] || !minutes_[minute % 60]) {
        continue;
      }
      auto const at = to_utc(instant{day} + std::chrono::minutes{minute}, zone, zones);
      if (at && *at > after && (!earliest || *at < *earliest)) {
        earliest = at;
      }
    }
    if (earliest) {
      return earliest;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao::bureau
