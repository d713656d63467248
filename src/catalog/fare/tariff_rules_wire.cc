#include <algorithm>
#include <utility>

#include "catalog/fare/tariff_wire.h"
#include "platform/base/bytes.h"

namespace chepiao {
namespace {

void put(rounding const& from, fare::v1::Rounding& out) {
  out.set_step(from.step);
  out.set_mode(std::to_underlying(from.mode));
}

rounding get(fare::v1::Rounding const& in) {
  return {.step = std::max(in.step(), 1), .mode = checked(in.mode(), rounding_mode::up)};
}

void put(day_range const& from, fare::v1::DayRange& out) {
  out.set_first_day(from.from.days);
  out.set_last_day(from.until.days);
}

day_range get(fare::v1::DayRange const& in) {
  return {{in.first_day()}, {in.last_day()}};
}

void put(fare_multiplier::range const& from, fare::v1::ValueRange& out) {
  out.set_first(from.from);
  out.set_end(from.until);
}

fare_multiplier::range get(fare::v1::ValueRange const& in) {
  return {.from = in.first(), .until = in.end()};
}

template <typename List>
std::vector<place_class_id> classes_of(List const& in) {
  auto made = std::vector<place_class_id>{};
  for (auto const id : in) {
    made.push_back(place_class_id{static_cast<std::uint8_t>(id)});
  }
  return made;
}

void put_multiplier(fare_multiplier const& m, fare::v1::FareMultiplier& out) {
  out.set_group(m.group);
  out.set_name(m.name);
  out.set_on(std::to_underlying(m.on));
  out.set_permille(m.permille);
  for (auto const& kind : m.kinds) out.add_kinds(kind);
  for (auto const& number : m.numbers) out.add_numbers(number);
  for (auto const id : m.classes) out.add_classes(std::to_underlying(id));
  for (auto const& days : m.travel) put(days, *out.add_travel());
  out.set_weekdays(m.weekdays);
  put(m.departs_s, *out.mutable_departs_s());
  put(m.days_ahead, *out.mutable_days_ahead());
  put(m.load_permille, *out.mutable_load_permille());
}

fare_multiplier get_multiplier(fare::v1::FareMultiplier const& in) {
  auto m = fare_multiplier{.group = in.group(),
                           .name = in.name(),
                           .on = checked(in.on(), fare_amount::executed),
                           .permille = in.permille(),
                           .kinds = {in.kinds().begin(), in.kinds().end()},
                           .numbers = {in.numbers().begin(), in.numbers().end()},
                           .classes = classes_of(in.classes()),
                           .travel = {},
                           .weekdays = static_cast<std::uint8_t>(in.weekdays()),
                           .departs_s = get(in.departs_s()),
                           .days_ahead = get(in.days_ahead()),
                           .load_permille = get(in.load_permille())};
  for (auto const& days : in.travel()) {
    m.travel.push_back(get(days));
  }
  return m;
}

void put_rule(passenger_rule const& r, fare::v1::PassengerRule& out) {
  out.set_type(std::to_underlying(r.type));
  put(r.sold, *out.mutable_sold());
  for (auto const& kind : r.kinds) out.add_kinds(kind);
  for (auto const id : r.classes) out.add_classes(std::to_underlying(id));
  out.set_base(std::to_underlying(r.base));
  for (auto const percent : r.percents) out.add_percents(percent);
  put(r.round, *out.mutable_round());
  out.set_floor_percent(r.floor_percent);
  out.set_cap_percent(r.cap_percent);
}

passenger_rule get_rule(fare::v1::PassengerRule const& in) {
  auto r = passenger_rule{};
  r.type = checked(in.type(), passenger_type::disabled);
  r.sold = get(in.sold());
  r.kinds.assign(in.kinds().begin(), in.kinds().end());
  r.classes = classes_of(in.classes());
  r.base = checked(in.base(), fare_amount::executed);
  if (static_cast<std::size_t>(in.percents_size()) != kFareParts) {
    throw corrupt_bytes{"tariff.bin: a rule with parts of a later release"};
  }
  std::ranges::copy(in.percents(), r.percents.begin());
  r.round = get(in.round());
  r.floor_percent = in.floor_percent();
  r.cap_percent = in.cap_percent();
  return r;
}

}  // namespace

void put_rules(tariff const& t, fare::v1::Tariff& message) {
  for (auto const& m : t.multipliers) put_multiplier(m, *message.add_multipliers());
  for (auto const& r : t.rules) put_rule(r, *message.add_rules());
  auto& executed = *message.mutable_executed();
  put(t.executed.round, *executed.mutable_round());
  executed.set_floor_percent(t.executed.floor_percent);
  executed.set_cap_percent(t.executed.cap_percent);
}

void get_rules(fare::v1::Tariff const& message, tariff& t) {
  for (auto const& m : message.multipliers()) t.multipliers.push_back(get_multiplier(m));
  for (auto const& r : message.rules()) t.rules.push_back(get_rule(r));
  // Files from before there were any have no limits.
  if (message.has_executed()) {
    t.executed = {.round = get(message.executed().round()),
                  .floor_percent = message.executed().floor_percent(),
                  .cap_percent = message.executed().cap_percent()};
  }
}

}  // namespace chepiao
