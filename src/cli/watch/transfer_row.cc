#include "cli/watch/transfer_row.h"

#include <algorithm>
#include <span>

#include "cli/watch/watch_file.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

constexpr auto kBetweenTrains = std::string_view{"#:::"};

// 2026-11-30#00#G1#08:40#09:00#24000000G10L#BJP#SZQ#17:40#北京#深圳#01#10#LEFT#P2
std::optional<train_part> read_part(std::string_view text) {
  constexpr auto kTexts = std::size_t{15};
  auto texts = std::vector<std::string>{};
  while (!text.empty() && texts.size() < kTexts) {
    texts.emplace_back(take_field(text, '#'));
  }
  if (texts.size() < kTexts || texts[2].empty() || texts[13].empty()) {
    return std::nullopt;
  }
  return train_part{.number = texts[2],
                    .id = texts[5],
                    .day = texts[0],
                    .from = texts[6],
                    .to = texts[7],
                    .left = texts[13],
                    .location = texts[14]};
}

std::vector<train_part> parts_in(std::string const& plain_secret) {
  constexpr auto kPartsMax = std::size_t{4};
  auto padded = plain_secret;
  padded.resize((padded.size() + 3) / 4 * 4, '=');
  auto const bytes = from_base64(padded);
  auto out = std::vector<train_part>{};
  auto rest = bytes ? chars_of(*bytes) : std::string_view{};
  while (!rest.empty() && out.size() < kPartsMax) {
    auto const end = std::min(rest.find(kBetweenTrains), rest.size());
    auto part = read_part(rest.substr(0, end));
    if (!part) {
      return {};
    }
    out.push_back(*std::move(part));
    rest.remove_prefix(std::min(end + kBetweenTrains.size(), rest.size()));
  }
  return out;
}

// "8小时40分钟", "40分钟"
std::optional<int> minutes_told(std::string const& text) {
  constexpr auto kHour = 60;
  constexpr auto kHours = std::string_view{"小时"};
  auto const at = text.find(kHours);
  auto const hours =
      at == std::string::npos ? std::optional{0} : parse_non_negative(text.substr(0, at));
  auto const rest = at == std::string::npos ? text : text.substr(at + kHours.size());
  auto const minutes =
      rest.empty() ? std::optional{0} : parse_non_negative(rest.substr(0, rest.find("分")));
  return hours && minutes && *hours < 1'000 ? std::optional{*hours * kHour + *minutes}
                                            : std::nullopt;
}

// What both have; the dearer for being two.
std::vector<seats_left> seats_in_both(std::vector<seats_left> const& some,
                                      std::vector<seats_left> const& others) {
  auto out = std::vector<seats_left>{};
  for (auto const& one : some) {
    auto const other = std::ranges::find(others, one.kind, &seats_left::kind);
    if (other != others.end()) {
      out.push_back(
          {.kind = one.kind,
           .count = std::min(one.count, other->count),
           .tenths = one.tenths == 0 || other->tenths == 0 ? 0 : one.tenths + other->tenths});
    }
  }
  return out;
}

std::vector<seats_left> seats_of(boost::json::value const& train) {
  return read_seats(
      [&](seat_kind const& kind) { return stringified_at(train, kind.name_in_transfers); },
      stringified_at(train, "yp_info"));
}

}  // namespace

std::optional<train_row> read_transfer_row(boost::json::value const& told) {
  auto const& trains = array_at(told, "fullList");
  auto out = train_row{.secret = stringified_at(told, "scretstr"),
                       .id = {},
                       .number = {},
                       .from = stringified_at(told, "from_station_code"),
                       .to = stringified_at(told, "end_station_code"),
                       .leaves_text = stringified_at(told, "start_time"),
                       .location = {},
                       .is_open = true,
                       .why = {},
                       .seats = {}};
  out.parts = parts_in(plain_secret(out));
  auto const leaves = minutes_of_clock(out.leaves_text);
  auto const takes = minutes_told(stringified_at(told, "all_lishi"));
  if (!leaves || !takes || out.parts.size() < 2 || trains.size() != out.parts.size()) {
    return std::nullopt;
  }
  out.leaves = *leaves;
  out.takes = *takes;
  for (auto i = std::size_t{0}; i < trains.size(); ++i) {
    out.number += (i == 0 ? "" : " + ") + out.parts[i].number;
    auto& part = out.parts[i];
    part.other_numbers =
        other_numbers_of(part.number, part.id, stringified_at(trains[i], "all_train_codes"));
    auto const here = seats_of(trains[i]);
    out.seats = i == 0 ? here : seats_in_both(out.seats, here);
  }
  return out;
}

}  // namespace chepiao::upstream
