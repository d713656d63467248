#include "catalog/fare/tax_rules.h"

#include <algorithm>
#include <limits>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "platform/text/country_code.h"
#include "platform/text/toml_reader.h"

namespace chepiao {
namespace {

std::string checked_tax_country(toml_reader const& in,
                                std::string_view key,
                                std::string_view typed) {
  auto code = parse_country(typed);
  if (!code) {
    in.fail(fmt::format("{} needs an ISO 3166-1 code such as DE, and not \"{}\"", key, typed));
  }
  return *std::move(code);
}

tax_rule read_tax_rule(toml_reader const& in) {
  in.allow_keys({"from", "permille", "products", "country", "up_to_km", "cross_border"});
  auto const date = in.table()["from"].value<toml::date>();
  auto const from =
      date ? parse_service_day(fmt::format("{:04}-{:02}-{:02}", date->year, date->month, date->day))
           : std::nullopt;
  auto const permille = in.table()["permille"].value<std::int64_t>();
  if (!from || !permille || *permille < 0 || *permille > kTaxPermilleMax) {
    in.fail(fmt::format("tax needs a day `from`, and permille from 0 to {}", kTaxPermilleMax));
  }
  auto out = tax_rule{.from = *from,
                      .permille = static_cast<std::int32_t>(*permille),
                      .products = in.texts("products")};
  if (in.has("country")) out.country = checked_tax_country(in, "country", in.text("country"));
  if (in.has("up_to_km")) {
    out.up_to_km = static_cast<std::int32_t>(in.required_number("up_to_km", 1, kTaxKmMax));
  }
  if (in.has("cross_border") && !in.table()["cross_border"].is_boolean()) {
    in.fail("cross_border must be true or false");
  }
  out.cross_border = in.get("cross_border", false);
  return out;
}

void read_tax_rates(toml_reader const& whole, tax_rules& out) {
  using condition = std::tuple<service_day, std::string, std::int32_t, bool, std::string>;
  auto rated = std::set<condition>{};
  for (auto const& in : whole.subtables("tax")) {
    auto const& rule = out.rates.emplace_back(read_tax_rule(in));
    for (auto const& code : rule.products) {
      if (!rated
               .emplace(rule.from, rule.country.empty() ? out.home : rule.country,
                        rule.up_to_km.value_or(0), rule.cross_border, code)
               .second) {
        in.fail(fmt::format("products: {} already has a rate from {}", code, to_text(rule.from)));
      }
    }
  }
  std::ranges::stable_sort(out.rates, {}, &tax_rule::from);
}

border_crossing read_border_crossing(toml_reader const& in) {
  in.allow_keys({"between", "km"});
  auto const stations = in.texts("between");
  auto const km = in.subtable("km");
  if (stations.size() != 2 || stations[0] == stations[1]) {
    in.fail("between must name two different stations");
  }
  if (!km || km->table().empty()) in.fail("km is missing");
  auto out = border_crossing{.between = {stations[0], stations[1]}};
  for (auto const& [country, value] : km->table()) {
    out.km[checked_tax_country(in, "km", country.str())] =
        static_cast<std::int32_t>(km->required_number(country.str(), 1, kTaxKmMax));
  }
  return out;
}

bool applies_to(tax_rule const& rule, taxed_supply const& supply) {
  return rule.from <= supply.sold_on && (!rule.cross_border || supply.crosses_border) &&
         (!rule.up_to_km || (supply.metres && *supply.metres <= *rule.up_to_km * 1000LL)) &&
         (rule.products.empty() ||
          std::ranges::find(rule.products, supply.product) != rule.products.end());
}

auto specificity_of(tax_rule const& rule) {
  return std::tuple{!rule.products.empty(), rule.cross_border,
                    -rule.up_to_km.value_or(std::numeric_limits<std::int32_t>::max())};
}

}  // namespace

tax_rules tax_rules::read(toml_reader const& whole, std::string home) {
  auto code_of_home = parse_country(home);
  auto out = tax_rules{.home = code_of_home ? std::move(*code_of_home) : std::move(home)};
  read_tax_rates(whole, out);
  for (auto const& in : whole.subtables("country")) {
    in.allow_keys({"code", "stations"});
    auto const code = checked_tax_country(in, "code", in.required_text("code"));
    for (auto const& station : in.texts("stations")) {
      if (!out.station_countries.emplace(station, code).second) {
        in.fail(fmt::format("stations lists a station a second time: {}", station));
      }
    }
  }
  for (auto const& in : whole.subtables("crossing")) {
    auto crossing = read_border_crossing(in);
    auto const& [a, b] = crossing.between;
    if (out.crossing_between(a, b) != nullptr) {
      in.fail(fmt::format("between names stations that already have a crossing: {}, {}", a, b));
    }
    out.crossings.push_back(std::move(crossing));
  }
  return out;
}

tax_rules const& tax_rules::none() {
  static auto const empty = tax_rules{};
  return empty;
}

tax_rate tax_rules::rate_of(taxed_supply const& supply) const {
  auto const country = supply.country.empty() ? std::string_view{home} : supply.country;
  tax_rule const* best = nullptr;
  for (auto const& rule : rates) {
    if ((rule.country.empty() ? home : rule.country) == country && applies_to(rule, supply) &&
        (best == nullptr || specificity_of(rule) >= specificity_of(*best))) {
      best = &rule;
    }
  }
  return {.country = std::string{country}, .permille = best == nullptr ? 0 : best->permille};
}

std::string const& tax_rules::country_of(std::string_view station) const {
  auto const found = station_countries.find(station);
  return found == station_countries.end() ? home : found->second;
}

border_crossing const* tax_rules::crossing_between(std::string_view a, std::string_view b) const {
  auto const found = std::ranges::find_if(crossings, [&](border_crossing const& each) {
    auto const& [first, second] = each.between;
    return (first == a && second == b) || (first == b && second == a);
  });
  return found == crossings.end() ? nullptr : &*found;
}

}  // namespace chepiao
