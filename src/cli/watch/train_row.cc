#include "cli/watch/train_row.h"

#include <algorithm>

#include <boost/url/decode_view.hpp>
#include <boost/url/pct_string_view.hpp>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

constexpr auto kFieldsMin = std::size_t{34};  // clients of 2019 are content with these
constexpr auto kPricesAt = std::size_t{39};
constexpr auto kWaitlistAt = std::size_t{37};
constexpr auto kDelayAt = std::size_t{50};
constexpr auto kAllNumbersAt = std::size_t{56};
constexpr auto kPriceChars = std::size_t{10};  // O 04940 0005: letter, tenths, seats

std::vector<std::string_view> fields_of(std::string_view line) {
  auto out = std::vector<std::string_view>{};
  while (true) {
    auto const end = line.find('|');
    out.push_back(line.substr(0, end));
    if (end == std::string_view::npos) {
      return out;
    }
    line.remove_prefix(end + 1);
  }
}

// "08:40", also for journeys of more than a day.
std::optional<int> minutes_in(std::string_view text) {
  constexpr auto kHour = 60;
  auto const colon = text.find(':');
  if (colon == std::string_view::npos) {
    return std::nullopt;
  }
  auto const hours = parse_non_negative(text.substr(0, colon));
  auto const minutes = parse_non_negative(text.substr(colon + 1));
  return hours && minutes && *hours < 1'000 && *minutes < kHour
             ? std::optional{*hours * kHour + *minutes}
             : std::nullopt;
}

// "delay:25" or "early:5".
int delay_in(std::string_view cell) {
  constexpr auto kDelayMax = 100'000;
  auto const kind = take_field(cell, ':');
  auto const minutes = std::min(parse_non_negative(cell).value_or(0), kDelayMax);
  if (kind == "early") {
    return -minutes;
  }
  return kind == "delay" ? minutes : 0;
}

// Anything but a number, "有" or nothing means that there are none, whatever the reason.
std::optional<int> count_in(std::string_view cell) {
  if (cell.empty()) {
    return std::nullopt;  // the train has no such class
  }
  return cell == "有" ? kPlenty : parse_non_negative(cell).value_or(0);
}

// Places to stand are listed under the letter of a class, with 3000 and more of them.
int price_of(std::string_view prices, char letter) {
  constexpr auto kStanding = 'W';
  constexpr auto kStandingFrom = 3'000;
  // Any price that does not fit the five digits. It could be above every limit, so it is unknown.
  constexpr auto kOverflow = 99'999;
  for (; prices.size() >= kPriceChars; prices.remove_prefix(kPriceChars)) {
    auto const stands = parse_non_negative(prices.substr(6, 4)).value_or(0) >= kStandingFrom;
    if (letter == kStanding ? stands : !stands && prices.front() == letter) {
      auto const tenths = parse_non_negative(prices.substr(1, 5)).value_or(0);
      return tenths == kOverflow ? 0 : tenths;
    }
  }
  return 0;
}

bool lists_class(std::string_view prices, char letter) {
  for (; prices.size() >= kPriceChars; prices.remove_prefix(kPriceChars)) {
    if (prices.front() == letter) {
      return true;
    }
  }
  return false;
}

// Whether the count in the class's field is about this class.
bool owns_its_field(seat_kind const& kind, std::string_view prices) {
  return lists_class(prices, kind.letter) ||
         (kind.is_default && std::ranges::none_of(kind.shares_with, [&](char other) {
            return lists_class(prices, other);
          }));
}

// "240000K1010Q": two characters, the number padded with zeros to eight, and two more.
std::string_view number_in_train_id(std::string_view id) {
  constexpr auto kIdChars = std::size_t{12};
  if (id.size() != kIdChars) {
    return {};
  }
  auto number = id.substr(2, kIdChars - 4);
  number.remove_prefix(std::min(number.find_first_not_of('0'), number.size()));
  auto const is_number =
      number.size() > 1 && is_upper(number[0]) && std::ranges::all_of(number.substr(1), is_digit);
  return is_number ? number : std::string_view{};
}

}  // namespace

std::vector<std::string> other_numbers_of(std::string_view number,
                                          std::string_view id,
                                          std::string_view listed) {
  constexpr auto kNumbersMax = std::size_t{16};
  auto out = std::vector<std::string>{};
  while (!listed.empty() && out.size() < kNumbersMax) {
    out.emplace_back(take_field(listed, '/'));
  }
  // Another host may use the field for something else.
  if (std::erase(out, number) > 0) {
    return out;
  }
  auto const first = number_in_train_id(id);
  return !first.empty() && first != number && number.starts_with(first[0])
             ? std::vector{std::string{first}}
             : std::vector<std::string>{};
}

std::optional<train_row> read_train_row(std::string_view line) {
  auto const f = fields_of(line);
  if (f.size() < kFieldsMin || f[3].empty()) {
    return std::nullopt;
  }
  auto const leaves = minutes_in(f[8]);
  auto const takes = minutes_in(f[10]);
  if (!leaves || !takes) {
    return std::nullopt;
  }
  auto out = train_row{.secret = std::string{f[0]},
                       .id = std::string{f[2]},
                       .number = std::string{f[3]},
                       .from = std::string{f[6]},
                       .to = std::string{f[7]},
                       .leaves = *leaves,
                       .takes = *takes,
                       .leaves_text = std::string{f[8]},
                       .location = std::string{f[15]},
                       .is_open = f[11] == "Y" && f[1] == "预订" && !f[0].empty(),
                       .may_wait = f.size() > kWaitlistAt && f[kWaitlistAt] == "1" && !f[0].empty(),
                       .why = std::string{f[1]},
                       .seats = {}};
  out.other_numbers = other_numbers_of(
      out.number, out.id, f.size() > kAllNumbersAt ? f[kAllNumbersAt] : std::string_view{});
  out.delay = f.size() > kDelayAt ? delay_in(f[kDelayAt]) : 0;
  out.is_cancelled = f[1].contains("停运");
  auto const prices = f.size() > kPricesAt ? f[kPricesAt] : std::string_view{};
  out.seats = read_seats([&](seat_kind const& kind) { return std::string{f[kind.field]}; }, prices);
  return out;
}

std::vector<seats_left> read_seats(std::function<std::string(seat_kind const&)> const& told,
                                   std::string_view prices) {
  auto out = std::vector<seats_left>{};
  for (auto const& each : kSeatKinds) {
    if (auto const count = count_in(told(each)); count && owns_its_field(each, prices)) {
      out.push_back({&each, *count, price_of(prices, each.letter)});
    }
  }
  return out;
}

std::string plain_secret(train_row const& row) {
  auto const view = boost::urls::make_pct_string_view({row.secret.data(), row.secret.size()});
  if (!view) {
    return row.secret;
  }
  auto out = std::string{};
  for (auto const c : boost::urls::decode_view{*view}) {
    out.push_back(c);
  }
  return out;
}

}  // namespace chepiao::upstream
