#include "sales/journeys/offer_text.h"

#include <algorithm>
#include <functional>
#include <span>

#include <fmt/format.h>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/lines.h"
#include "platform/base/enum_table.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"

namespace chepiao {
namespace {

// The first few, since a fare area may have hundreds of stations.
std::string scope_list(std::vector<std::string> const& items, language in, auto const& name) {
  constexpr auto kListedMax = std::size_t{12};
  auto names = std::vector<std::string>(std::min(items.size(), kListedMax));
  std::ranges::transform(std::span{items}.first(names.size()), names.begin(), name);
  auto list = local_list(names, in);
  if (items.size() <= kListedMax) return list;
  return translator{in}("ticket.pass.more",
                        {{"list", list}, {"number", std::to_string(items.size() - kListedMax)}});
}

}  // namespace

std::vector<counted_extra> counted_extras(ticket_offer const& offer) {
  auto out = std::vector<counted_extra>{};
  for (auto const& unit : offer.extras) {
    auto const known = std::ranges::find(out, unit.name, &counted_extra::name);
    auto& extra = known != out.end() ? *known : out.emplace_back(counted_extra{unit.name});
    ++extra.units;
    extra.price += unit.price;
  }
  return out;
}

std::string offer_text::name(coded_name const& of) const {
  return translator{in}.name(of.name_zh, of.name_en);
}

std::string offer_text::passenger(passenger_type type, coded_name const& category) const {
  if (!category.code.empty()) {
    return name(category);
  }
  switch (type) {
    case passenger_type::adult:
      return translator{in}("names.adult");
    case passenger_type::child:
      return translator{in}("names.child");
    case passenger_type::student:
      return translator{in}("names.student");
    case passenger_type::disabled:
      return translator{in}("names.disabled");
  }
  std::unreachable();
}

std::string offer_text::fare(ticket_offer const& offer) const {
  return offer.pass ? translator{in}("ticket.pass.fare", {{"name", name(offer.pass->name)}})
                    : name(offer.product);
}

std::string offer_text::extra(counted_extra const& of) const {
  return of.units == 1 ? name(of.name) : fmt::format("{} × {}", name(of.name), of.units);
}

std::string offer_text::discount(discount_kind kind) const {
  return translator{in}(fmt::format("ticket.discount.{}", enum_entry(kDiscountCodes, kind)));
}

std::vector<std::string> offer_text::products(ticket_offer const& offer) const {
  auto out = std::vector{fare(offer)};
  if (offer.pass && !offer.product.code.empty()) out.push_back(name(offer.product));
  for (auto const& each : counted_extras(offer)) {
    out.push_back(extra(each));
  }
  std::erase(out, "");
  return out;
}

std::vector<std::pair<std::string, std::string>> offer_text::validity(
    card_terms const& pass, timetable const& schedule) const {
  auto out = std::vector<std::pair<std::string, std::string>>{};
  auto const say = translator{in};
  auto const add = [&](char const* label, std::vector<std::string> const& items, auto const& name) {
    if (!items.empty()) {
      out.emplace_back(say(label), scope_list(items, in, name));
    }
  };
  auto const station_name = [&](std::string const& code) {
    auto const id = schedule.station_by_code(code);
    auto const* const station = id ? schedule.find(*id) : nullptr;
    if (station == nullptr) return code;
    return say.place(station->name, english_name(*station));
  };
  auto const class_name = [&](std::string const& code) {
    auto const found = std::ranges::find(schedule.place_classes, code, &place_class::code);
    if (found == schedule.place_classes.end()) return code;
    return say.name(found->name_zh, found->name_en);
  };
  out.emplace_back(say("ticket.pass.rides"),
                   pass.rides == 0 ? say("ticket.pass.unlimited") : std::to_string(pass.rides));
  add("ticket.pass.stations", pass.scope.stations, station_name);
  add("ticket.pass.classes", pass.scope.classes, class_name);
  add("ticket.pass.kinds", pass.scope.kinds,
      [&](std::string const& kind) { return kind_condition_name(schedule, kind); });
  add("ticket.pass.services", pass.scope.numbers, std::identity{});
  return out;
}

}  // namespace chepiao
