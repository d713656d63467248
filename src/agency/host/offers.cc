#include "agency/host/offers.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agency/host/journey_line.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/fare/refusals.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/extra_offers.h"
#include "sales/offer/fare_lister.h"
#include "sales/offer/fares.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::host {
namespace {

constexpr auto kCostWords = std::to_array<std::string_view>({"free", "fee", "none"});

// One class of a train for one adult. Without a fare it offers nothing.
struct class_offer {
  std::optional<minor_units> default_price{};
  std::vector<fare_offer> fares{};
  std::vector<extra_offer> extras{};
};

class_offer offer_of(turn const& t, direct_journey const& way, class_left const& left) {
  auto const at = point_of_sale{t.with.rules, {sales_channel::agency, t.now}};
  auto const leg = published_leg(*t.with.schedule.find(way.departure.service), way,
                                 t.with.sales.seats().find(way.departure), *left.seats);
  auto const standard = standard_fare(at, leg, leg.stops, {});
  if (!standard) return {};
  auto out = class_offer{.default_price = adult_price(at, leg),
                         .extras = extra_offers(at, leg, *standard)};
  auto const lister = fare_lister{at};
  auto of_ride = std::vector<fare_offer>{};
  lister.of_ride(leg, leg.counts, of_ride);
  lister.of_class(of_ride, ride_of(t.with.schedule, leg), standard->to_pay, std::nullopt,
                  out.fares);
  return out;
}

boost::json::object product_json(turn const& t, product const& what, minor_units price) {
  auto out = boost::json::object{{"name", what.name.name_zh},
                                 {"name_en", what.name.name_en},
                                 {"price", amount_text(price, t.with.schedule.money)}};
  if (auto const& types = what.conditions.passenger_types; !types.empty()) {
    out["passenger_types"] = boost::json::value_from(types);
  }
  return out;
}

boost::json::object fare_json(turn const& t, fare_offer const& offer, int seats) {
  auto out = product_json(t, *offer.fare, offer.price);
  out["product"] = offer.fare->name.code;
  out["free"] = std::clamp(offer.left.value_or(seats), 0, seats);
  out["refundable"] = offer.refund != after_sale_cost::impossible;
  out["changeable"] = offer.change != after_sale_cost::impossible;
  out["terms"] = {{"refund", enum_entry(kCostWords, offer.refund)},
                  {"change", enum_entry(kCostWords, offer.change)}};
  return out;
}

boost::json::object extra_json(turn const& t, extra_offer const& offer) {
  auto out = product_json(t, *offer.extra, offer.price);
  out["code"] = offer.extra->name.code;
  if (offer.left) out["free"] = *offer.left;
  return out;
}

// By code. The host names no seats, so it never charges for the choice of one.
void add_extras(class_offer const& offer, std::map<std::string, extra_offer>& out) {
  for (auto const& each : offer.extras) {
    if (each.extra->category != extra_category::seat_choice) {
      out.emplace(each.extra->name.code, each);
    }
  }
}

// Kind of train, class letter, product (empty for the default fare) and price.
using fare_key = std::tuple<std::string, char, std::string, std::int64_t>;

void add_fare_line(turn const& t, fare_key const& key, fare_offer const& offer, page& out) {
  auto const& [kind, letter, code, price] = key;
  auto const text = amount_text(offer.price, t.with.schedule.money);
  auto line = fmt::format("{:02} {:<3}/{}/ {} {:>9}", out.lines.size() + 1, kind, letter,
                          t.with.schedule.money.text(), text);
  if (!t.with.rules.products->is_plain()) {
    line += upper_case(fmt::format("  FB:{:<12} REFUND {}  CHANGE {}", offer.fare->name.code,
                                   enum_entry(kCostWords, offer.refund),
                                   enum_entry(kCostWords, offer.change)));
  }
  out.lines.push_back(std::move(line));
  out.data["fares"].as_array().push_back(boost::json::object{{"kind", kind},
                                                             {"letter", std::string(1, letter)},
                                                             {"amount", text},
                                                             {"product", offer.fare->name.code}});
}

// "50%", or "VAR" for a built-in type whose price depends on the train or the class.
std::string share_text(tariff const& prices, passenger_category const& category) {
  auto const type = passenger_by_name(category.name.code);
  if (type && std::ranges::count(prices.rules, *type, &passenger_rule::type) > 0) return "VAR";
  return fmt::format("{}%", category.percent);
}

void add_extra_and_type_lines(turn const& t,
                              std::map<std::string, extra_offer> const& extras,
                              page& out) {
  for (auto const& [code, each] : extras) {
    out.lines.push_back(fmt::format("   SSR XTRA {:<12} {}  {}", upper_case(code),
                                    money_text(each.price, t.with.schedule.money),
                                    each.extra->name.name_zh));
    out.data["extras"].as_array().push_back(extra_json(t, each));
  }
  for (auto const& each : offered_passenger_types(t.with.prices)) {
    auto const share = share_text(t.with.prices, each);
    if (share == "100%" && find_category(t.with.prices, each.name.code) == nullptr) continue;
    out.lines.push_back(fmt::format("   SSR PTC  {:<12} {:<4} {}", upper_case(each.name.code),
                                    share, each.name.name_zh));
  }
}

}  // namespace

void add_offers(turn const& t,
                direct_journey const& way,
                std::span<class_left const> classes,
                boost::json::object& line) {
  auto const& schedule = t.with.schedule;
  auto listed = boost::json::array{};
  auto extras = std::map<std::string, extra_offer>{};
  for (auto const& each : classes) {
    auto const id = each.seats->place_class;
    auto const offer = offer_of(t, way, each);
    auto one = boost::json::object{{"letter", std::string(1, t.letters.of(id))},
                                   {"class", schedule.place_classes[std::to_underlying(id)].code},
                                   {"free", each.free},
                                   {"standing", each.standing}};
    if (offer.default_price) one["fare"] = amount_text(*offer.default_price, schedule.money);
    auto& fares = one["fares"].emplace_array();
    for (auto const& fare : offer.fares) {
      fares.push_back(fare_json(t, fare, each.free));
    }
    add_extras(offer, extras);
    listed.push_back(std::move(one));
  }
  line["classes"] = std::move(listed);
  auto& listed_extras = line["extras"].emplace_array();
  for (auto const& [code, each] : extras) {
    listed_extras.push_back(extra_json(t, each));
  }
  auto const& run = *schedule.find(way.departure.service);
  auto const status = status_of(t.with.sales.seats().find(way.departure), run, way.from, way.to);
  line["status"] =
      status.sales_closed && !status.leg.cancelled ? "closed" : running_word(status.leg);
  add_expected_times(line, leg_of(schedule, run, way.departure.day, way.from, way.to), status.leg);
}

boost::json::array passenger_types_json(turn const& t) {
  auto out = boost::json::array{};
  for (auto const& each : offered_passenger_types(t.with.prices)) {
    out.emplace_back(each.name.code);
  }
  return out;
}

answer fares_page(turn const& t, std::span<direct_journey const> journeys) {
  auto const& schedule = t.with.schedule;
  auto fares = std::map<fare_key, fare_offer>{};
  auto extras = std::map<std::string, extra_offer>{};
  for (auto const& way : journeys) {
    for (auto const& left : seats_left(t, way)) {
      auto const offer = offer_of(t, way, left);
      for (auto const& each : offer.fares) {
        auto const is_default = each.fare == &t.with.rules.products->default_fare();
        fares.emplace(fare_key{schedule.find(way.departure.service)->kind,
                               t.letters.of(left.seats->place_class),
                               is_default ? "" : each.fare->name.code, count(each.price)},
                      each);
      }
      add_extras(offer, extras);
    }
  }
  if (fares.empty()) return no(refusal{refusal_code::no_fare});
  auto out = page{.lines = {},
                  .data = {{"currency", schedule.money.text()},
                           {"fares", boost::json::array{}},
                           {"extras", boost::json::array{}},
                           {"passenger_types", passenger_types_json(t)}}};
  for (auto const& [key, offer] : fares) {
    add_fare_line(t, key, offer, out);
  }
  add_extra_and_type_lines(t, extras, out);
  return out;
}

}  // namespace chepiao::host
