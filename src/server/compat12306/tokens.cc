#include "server/compat12306/tokens.h"

#include <charconv>
#include <cstdint>

#include <fmt/format.h>

#include "server/common/signed_digits.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kNumberDigits = std::size_t{16};
constexpr auto kTrainNoDigits = std::size_t{12};
// Some clients cut seat letters from the end of what it stands in.
constexpr auto kTail = 'a';

std::uint64_t number_at(std::string_view digits, std::size_t i) {
  auto const part = digits.substr(i * kNumberDigits, kNumberDigits);
  auto out = std::uint64_t{0};
  std::from_chars(part.data(), part.data() + part.size(), out, 16);
  return out;
}

// By the stations, since another timetable may number its stops otherwise.
std::string subject_of(timetable const& schedule, service const& run, ticket_stretch const& s) {
  auto const code = [&](stop_index at) {
    return schedule.find(run.calls[std::to_underlying(at)].at)->code;
  };
  return "stretch " + code(s.from) + ' ' + code(s.to);
}

// The low bits of a station's id. They only guide the search: the signature names the stations.
std::uint64_t hint_of(service const& run, stop_index at) {
  return static_cast<std::uint16_t>(std::to_underlying(run.calls[std::to_underlying(at)].at));
}

// The stops with these hints, for a token that was made before stops were added or removed.
std::optional<ticket_stretch> stretch_by_hints(service const& run,
                                               departure_id departure,
                                               std::uint64_t stops) {
  auto from = std::optional<stop_index>{};
  for (auto i = std::size_t{0}; i < run.calls.size(); ++i) {
    auto const here = stop_index{static_cast<std::uint16_t>(i)};
    if (from && hint_of(run, here) == static_cast<std::uint16_t>(stops >> 32U)) {
      return ticket_stretch{.departure = departure, .from = *from, .to = here};
    }
    if (hint_of(run, here) == stops >> 48U) {
      from = here;
    }
  }
  return std::nullopt;
}

std::string subject_of(account_id account) {
  auto out = std::string{"traveller "};
  append_hex(out, std::to_underlying(account));
  return out;
}

}  // namespace

std::string token_of(keyed_hash const& key, timetable const& schedule, ticket_stretch const& s) {
  auto digits = std::string{};
  append_hex(digits, std::uint64_t{std::to_underlying(s.departure.service)} << 32U |
                         static_cast<std::uint32_t>(s.departure.day.days));
  auto const& run = *schedule.find(s.departure.service);
  append_hex(digits, hint_of(run, s.from) << 48U | hint_of(run, s.to) << 32U |
                         std::uint64_t{std::to_underlying(s.from)} << 16U |
                         std::to_underlying(s.to));
  return signed_digits(key, subject_of(schedule, run, s), digits);
}

std::optional<ticket_stretch> stretch_in(keyed_hash const& key,
                                         timetable const& schedule,
                                         std::string_view token) {
  if (token.size() < 2 * kNumberDigits) {
    return std::nullopt;
  }
  auto const which = number_at(token, 0);
  auto const stops = number_at(token, 1);
  auto const out = ticket_stretch{
      .departure = {.service = service_id{static_cast<std::uint32_t>(which >> 32U)},
                    .day = {static_cast<std::int32_t>(static_cast<std::uint32_t>(which))}},
      .from = stop_index{static_cast<std::uint16_t>(stops >> 16U)},
      .to = stop_index{static_cast<std::uint16_t>(stops)}};
  auto const* const run = schedule.find(out.departure.service);
  if (run == nullptr || !schedule.runs(out.departure)) {
    return std::nullopt;
  }
  auto const is_signed = [&](ticket_stretch const& s) {
    return s.from < s.to && std::to_underlying(s.to) < run->calls.size() &&
           digits_in(key, subject_of(schedule, *run, s), token, 2 * kNumberDigits);
  };
  if (is_signed(out)) {
    return out;
  }
  auto const moved = stretch_by_hints(*run, out.departure, stops);
  return moved && is_signed(*moved) ? moved : std::nullopt;
}

std::string token_of(keyed_hash const& key, account_id account, passenger_id who) {
  auto digits = std::string{};
  append_hex(digits, std::to_underlying(who));
  return signed_digits(key, subject_of(account), digits) + kTail;
}

std::optional<passenger_id> passenger_in(keyed_hash const& key,
                                         account_id account,
                                         std::string_view token) {
  if (!token.ends_with(kTail)) {
    return std::nullopt;
  }
  token.remove_suffix(1);
  auto const digits = digits_in(key, subject_of(account), token, kNumberDigits);
  return digits ? std::optional{passenger_id{number_at(*digits, 0)}} : std::nullopt;
}

std::string train_no_of(service_id id) {
  return fmt::format("{:0{}}", std::to_underlying(id), kTrainNoDigits);
}

service const* service_numbered(timetable const& schedule, std::string_view train_no) {
  auto number = std::uint32_t{0};
  auto const* const end = train_no.data() + train_no.size();
  auto const [read, failed] = std::from_chars(train_no.data(), end, number);
  auto const is_one = train_no.size() == kTrainNoDigits && read == end && failed == std::errc{};
  return is_one ? schedule.find(service_id{number}) : nullptr;
}

}  // namespace chepiao::api::wire12306
