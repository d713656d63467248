#include "server/common/rail_papers.h"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>

#include "platform/base/currency_digits.h"
#include "platform/text/utf8.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api {
namespace {

using days = std::chrono::days;

constexpr auto kNameBytesMax = std::size_t{60};

// Codes are in ASCII there; what is not is left out.
std::string code_text(std::string const& text) {
  auto const fits = text.size() <= kNameBytesMax &&
                    std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
  return fits ? text : std::string{};
}

// Never within a character.
std::string short_name(std::string text) {
  text.resize(utf8_prefix(text, kNameBytesMax).size());
  return text;
}

rail_ticket::travel_class class_of(std::string_view code) {
  using enum rail_ticket::travel_class;
  return code == "second"     ? second
         : code == "first"    ? first
         : code == "business" ? business
                              : other;
}

rail_ticket::traveller_kind kind_of(passenger_type type) {
  using enum rail_ticket::traveller_kind;
  return type == passenger_type::child ? child : type == passenger_type::student ? youth : adult;
}

// The calendar's day and the minute of it, where it happens.
struct local_time {
  std::chrono::sys_days day;
  std::int32_t minute = 0;
};

local_time local_at(instant when, seconds offset) {
  auto const there = when + offset;
  auto const day = std::chrono::floor<days>(there);
  return {.day = day,
          .minute = static_cast<std::int32_t>(
              std::chrono::floor<std::chrono::minutes>(there - day).count())};
}

std::int32_t days_between(std::chrono::sys_days from, std::chrono::sys_days to) {
  return static_cast<std::int32_t>((to - from).count());
}

}  // namespace

std::optional<rail_ticket> rail_ticket_of(timetable const& schedule,
                                          order_view const& order,
                                          std::size_t ticket) {
  auto const& t = order.tickets.at(ticket);
  auto const& leg = order.routes.at(ticket).current();
  if (!is_known(leg)) {
    return std::nullopt;
  }
  auto const leaves = local_at(leg.from.at, leg.from.utc_offset);
  auto const reaches = local_at(leg.to.at, leg.to.utc_offset);
  auto const index = std::size_t{std::to_underlying(t.place_class)};
  auto const known = index < schedule.place_classes.size();
  auto const in = known ? schedule.place_classes[index].code : std::string{};
  auto const stored_digits = minor_digits(order.money);
  auto const written_digits = std::clamp(stored_digits, 1, 3);  // the range of UIC's currencyFract
  auto const& type = t.offer->passenger.code;
  auto const is_own_type = !type.empty() && type != "adult";
  return rail_ticket{
      .issued_at = order.created_at,
      .currency = std::string{order.money.text()},
      .currency_digits = written_digits,
      .reference = to_text(order.order),
      .who = rail_ticket::traveller{.kind = kind_of(t.type)},
      .train = code_text(leg.numbers.front()),
      .departs_after_days = days_between(std::chrono::floor<days>(order.created_at), leaves.day),
      .departs_minute = leaves.minute,
      .arrives_after_days = days_between(leaves.day, reaches.day),
      .arrives_minute = reaches.minute,
      .from = {.code = code_text(leg.from.station.code), .name = short_name(leg.from.station.name)},
      .to = {.code = code_text(leg.to.station.code), .name = short_name(leg.to.station.name)},
      .in = class_of(in),
      .coach = code_text(t.coach),
      .place = code_text(t.label),
      .place_note = class_of(in) == rail_ticket::travel_class::other ? short_name(in) : "",
      .price = rescale_amount(count(t.price), stored_digits, written_digits),
      .checks = rail_ticket::control{.identity_card = true,
                                     .reduction = t.type != passenger_type::adult || is_own_type}};
}

}  // namespace chepiao::api
