#include "sales/journeys/offer_text.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "catalog/timetable/english_name.h"

namespace chepiao {
namespace {

// The first few, since a fare area may have hundreds of stations.
std::string scope_list(std::vector<std::string> const& items, bool is_chinese, auto const& name) {
  constexpr auto kListedMax = std::size_t{12};
  auto out = std::string{};
  for (auto i = std::size_t{0}; i < std::min(items.size(), kListedMax); ++i) {
    out += i == 0 ? "" : is_chinese ? "、" : ", ";
    out += name(items[i]);
  }
  if (items.size() > kListedMax) {
    out += is_chinese ? fmt::format("等 {} 个", items.size())
                      : fmt::format(" and {} more", items.size() - kListedMax);
  }
  return out;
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

std::string offer_text::passenger(passenger_type type, coded_name const& category) const {
  if (!category.code.empty()) {
    return name(category);
  }
  switch (type) {
    case passenger_type::adult:
      return is_chinese ? "成人" : "Adult";
    case passenger_type::child:
      return is_chinese ? "儿童" : "Child";
    case passenger_type::student:
      return is_chinese ? "学生" : "Student";
    case passenger_type::disabled:
      return is_chinese ? "残疾军人" : "Disabled veteran";
  }
  std::unreachable();
}

std::string offer_text::fare(ticket_offer const& offer) const {
  return offer.pass ? (is_chinese ? "通票：" : "Pass: ") + name(offer.pass->name)
                    : name(offer.product);
}

std::string offer_text::extra(counted_extra const& of) const {
  return of.units == 1 ? name(of.name) : fmt::format("{} × {}", name(of.name), of.units);
}

std::string_view offer_text::discount(discount_kind kind) const {
  switch (kind) {
    case discount_kind::transfer:
      return is_chinese ? "换乘优惠" : "Transfer discount";
    case discount_kind::return_trip:
      return is_chinese ? "往返优惠" : "Return discount";
    case discount_kind::group:
      return is_chinese ? "团体优惠" : "Group discount";
  }
  std::unreachable();
}

std::vector<std::string> offer_text::products(ticket_offer const& offer) const {
  auto out = std::vector{fare(offer)};
  for (auto const& each : counted_extras(offer)) {
    out.push_back(extra(each));
  }
  std::erase(out, "");
  return out;
}

std::vector<std::pair<std::string, std::string>> offer_text::validity(
    card_terms const& pass, timetable const& schedule) const {
  auto out = std::vector<std::pair<std::string, std::string>>{};
  auto const word = [&](char const* zh, char const* en) { return is_chinese ? zh : en; };
  auto const add = [&](char const* label, std::vector<std::string> const& items, auto const& name) {
    if (!items.empty()) {
      out.emplace_back(label, scope_list(items, is_chinese, name));
    }
  };
  auto const station_name = [&](std::string const& code) {
    auto const id = schedule.station_by_code(code);
    auto const* const station = id ? schedule.find(*id) : nullptr;
    if (station == nullptr) return code;
    return is_chinese ? station->name : std::string{english_name(*station)};
  };
  auto const class_name = [&](std::string const& code) {
    auto const found = std::ranges::find(schedule.place_classes, code, &place_class::code);
    if (found == schedule.place_classes.end()) return code;
    return is_chinese ? found->name_zh : found->name_en;
  };
  out.emplace_back(word("乘车次数", "Rides"),
                   pass.rides == 0 ? word("不限", "Unlimited") : std::to_string(pass.rides));
  add(word("适用车站", "Valid between"), pass.scope.stations, station_name);
  add(word("适用席别", "Classes"), pass.scope.classes, class_name);
  add(word("适用车型", "Kinds of service"), pass.scope.kinds, std::identity{});
  add(word("适用车次", "Services"), pass.scope.numbers, std::identity{});
  return out;
}

}  // namespace chepiao
