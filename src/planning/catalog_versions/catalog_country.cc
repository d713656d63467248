#include "planning/catalog_versions/catalog_country.h"

#include <string_view>

#include <toml++/toml.h>

#include "platform/text/country_code.h"

namespace chepiao {
namespace {

std::optional<std::string> seller_value(catalog_bundle const& content, std::string_view key) {
  try {
    return toml::parse(content.invoice_terms)["seller"][key].value<std::string>();
  } catch (toml::parse_error const&) {  // text_problems() reports it
    return std::nullopt;
  }
}

}  // namespace

std::string country_of(catalog_bundle const& content) {
  auto const& chosen = content.schedule->operator_country;
  return chosen.empty() ? implied_country(content) : chosen;
}

std::string implied_country(catalog_bundle const& content) {
  return stated_seller_country(content)
      .and_then(parse_country)
      .or_else([&] { return seller_value(content, "address").and_then(country_in_address); })
      .or_else([&] { return country_of_zone(content.schedule->operator_zone); })
      // A national currency's ISO 4217 code begins with that of its country.
      .or_else([&] { return parse_country(content.schedule->money.text().substr(0, 2)); })
      .value_or(std::string{kUnknownCountry});
}

std::optional<std::string> stated_seller_country(catalog_bundle const& content) {
  return seller_value(content, "country");
}

}  // namespace chepiao
