#include "server/common/party_text.h"

#include <algorithm>
#include <utility>

#include <boost/json.hpp>

#include "platform/text/base64url.h"
#include "platform/text/scan.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao::api {
namespace {

constexpr auto kPartyTextMax = std::size_t{4096};
constexpr auto kAgeMax = 130;
constexpr auto kUnitsReadMax = std::size_t{20};

std::optional<party_description::member> parse_member(std::string_view rest) {
  auto person = take_field(rest, '.');
  auto out = party_description::member{.type = std::string{take_field(person, ':')}};
  while (!person.empty()) {
    auto const word = take_field(person, ':');
    auto const age = parse_integer<int>(word);
    if (word != "lap" && (!age || *age < 0 || *age > kAgeMax)) return std::nullopt;
    out.on_lap = out.on_lap || !age;
    out.age = age ? age : out.age;
  }
  while (!rest.empty() && out.extras.size() < kUnitsReadMax) {
    out.extras.push_back({.code = std::string{take_field(rest, '.')}});
  }
  return rest.empty() && (out.age || !out.type.empty()) ? std::optional{out} : std::nullopt;
}

boost::json::value day_bound_json(std::optional<service_day> day) {
  return day ? boost::json::value(day->days) : boost::json::value();
}

// A pass names its product, and spells out where it is valid only if that has changed since.
boost::json::array party_terms_json(party_description const& party, product_book const& products) {
  auto out = boost::json::array{};
  if (auto const& promo = party.promo) {
    out.push_back(boost::json::array{
        "promo", promo->percent_off, count(promo->unused), count(promo->minimum_total),
        day_bound_json(promo->first_travel_day), day_bound_json(promo->last_travel_day)});
  }
  for (auto i = std::size_t{0}; i < party.members.size(); ++i) {
    auto const& pass = party.members[i].holds;
    if (!pass) continue;
    auto const& terms = pass->terms;
    auto row = boost::json::array{i, terms.name.code, terms.first_day.days, terms.last_day.days,
                                  pass->rides_left.value_or(-1)};
    auto const* const today = products.find(terms.name.code, product_kind::pass);
    if (today == nullptr || today->conditions.rides != terms.scope) {
      auto const& [kinds, numbers, classes, stations] = terms.scope;
      row.push_back(boost::json::value_from(std::vector{kinds, numbers, classes, stations}));
    }
    out.push_back(std::move(row));
  }
  return out;
}

// Throws if it has another form.
void read_party_terms(boost::json::array const& row,
                      product_book const& products,
                      party_description& party) {
  auto const number = [&](std::size_t i) { return row.at(i).to_number<std::int32_t>(); };
  auto const day = [&](std::size_t i) {
    return row.at(i).is_null() ? std::nullopt : std::optional{service_day{number(i)}};
  };
  auto const amount = [&](std::size_t i) {
    return std::clamp(minor_units{row.at(i).to_number<std::int64_t>()}, {}, kTicketPriceMax);
  };
  if (row.at(0).is_string()) {
    party.promo =
        promo_share{.code = {},
                    .percent_off = static_cast<std::uint8_t>(std::clamp(number(1), 0, 100)),
                    .minimum_total = amount(3),
                    .first_travel_day = day(4),
                    .last_travel_day = day(5),
                    .unused = amount(2)};
    return;
  }
  auto& [terms, rides_left] =
      party.members.at(row.at(0).to_number<std::size_t>()).holds.emplace(party_description::pass{});
  terms.name.code = row.at(1).as_string();
  terms.first_day = day(2).value();
  terms.last_day = day(3).value();
  if (number(4) >= 0) rides_left = number(4);
  if (auto const* const today = products.find(terms.name.code, product_kind::pass);
      today != nullptr && row.size() == 5) {
    terms.scope = today->conditions.rides;
  } else {
    auto const lists = boost::json::value_to<std::vector<std::vector<std::string>>>(row.at(5));
    terms.scope = {lists.at(0), lists.at(1), lists.at(2), lists.at(3)};
    std::ranges::sort(terms.scope.stations);
  }
}

}  // namespace

result<party_description> parse_party(std::string_view terms, product_book const& products) {
  auto const malformed = refuse(refusal_code::invalid_field, "party");
  if (terms.size() > kPartyTextMax) return malformed;
  auto out = party_description{};
  for (auto people = take_field(terms, '~'); !people.empty();) {
    auto member = parse_member(take_field(people, ','));
    if (!member) return malformed;
    out.members.push_back(*std::move(member));
  }
  if (terms.empty()) return out;
  try {
    auto const bytes = from_base64url(terms).value();
    auto const rows =
        boost::json::parse({reinterpret_cast<char const*>(bytes.data()), bytes.size()});
    for (auto const& row : rows.as_array()) {
      read_party_terms(row.as_array(), products, out);
    }
  } catch (std::exception const&) {
    return malformed;
  }
  return out;
}

std::string party_text(party_description const& party, product_book const& products) {
  auto out = std::string{};
  for (auto const& each : party.members) {
    out += (out.empty() ? "" : ",") + each.type + (each.on_lap ? ":lap" : "");
    for (auto const& extra : each.extras) {
      for (auto i = 0; i < extra.quantity; ++i) out += '.' + extra.code;
    }
  }
  if (auto const terms = party_terms_json(party, products); !terms.empty()) {
    auto const text = boost::json::serialize(terms);
    out += '~' + to_base64url(std::as_bytes(std::span{text}));
  }
  return out;
}

result<std::shared_ptr<checked_party const>> checked_party::of(selling_rules const& rules,
                                                               sales_channel channel,
                                                               party_description description) {
  TRY(check_party_size(rules.limits, description.members.size()));
  auto out = std::make_shared<checked_party>();
  out->description_ = std::move(description);
  for (auto& each : out->description_.members) {
    auto const index = out->members_.size();
    auto const checks_age = each.age && (!each.type.empty() || each.on_lap);
    if (each.type.empty()) {
      each.type = each.on_lap ? "child"
                  : each.age  ? type_for_age(rules.prices, rules.limits, *each.age)
                              : "adult";
    }
    auto const built_in = passenger_by_name(each.type);
    auto& who =
        out->members_.emplace_back(passenger_ref{.type = built_in.value_or(passenger_type::adult),
                                                 .on_lap = each.on_lap,
                                                 .category = built_in ? std::string{} : each.type,
                                                 .extras = each.extras});
    auto const fits = checks_age
                          ? check_age(rules.prices, rules.limits, each.type, each.on_lap, *each.age)
                          : result<void>{};
    if (!fits) return refuse(fits.error().code, passenger_field(index, fits.error().field.c_str()));
    if (!each.holds) continue;
    if (each.holds->rides_left == 0) {
      return refuse(refusal_code::pass_used_up, passenger_field(index, "pass_id"));
    }
    who.pass = order_id{0, index + 1};
    out->passes_.push_back({*who.pass, &each.holds->terms, each.holds->rides_left});
  }
  TRY(resolve_types(rules.prices, out->members_));
  TRY(assign_laps(out->members_));
  if (lacks_companion(rules, out->members_)) {
    return refuse(refusal_code::child_alone, passenger_field(0, "type"));
  }
  TRY(check_party_extras(*rules.products, channel, out->members_));
  for (auto i = std::size_t{0}; i < out->members_.size(); ++i) {
    out->description_.members[i].on_lap = out->members_[i].on_lap;
  }
  return out;
}

buying_party checked_party::buying() const {
  return {members_, passes_, description_.promo ? &*description_.promo : nullptr};
}

}  // namespace chepiao::api
