#include "retail/documents/invoice_terms.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <stdexcept>

#include <fmt/format.h>
#include <toml++/toml.h>

namespace chepiao {
namespace {

constexpr auto kPermilleMax = 500;

[[noreturn]] void fail(std::string const& file, std::string_view what) {
  throw std::runtime_error{fmt::format("{}: {}", file, what)};
}

void allow(std::string const& file,
           toml::table const& in,
           std::initializer_list<std::string_view> known) {
  for (auto const& [key, value] : in) {
    if (std::ranges::find(known, key.str()) == known.end()) {
      fail(file, fmt::format("{} is not known here", key.str()));
    }
  }
}

invoice_party read_seller(std::string const& file, toml::table const& in) {
  allow(file, in, {"name", "tax_number", "address", "country"});
  auto out = invoice_party{.name = in["name"].value_or(std::string{}),
                           .tax_number = in["tax_number"].value_or(std::string{}),
                           .address = in["address"].value_or(std::string{}),
                           .country = in["country"].value_or(std::string{"CN"})};
  if (out.name.empty() || out.country.size() != 2) {
    fail(file, "seller needs a name, and a country of two letters");
  }
  return out;
}

invoice_terms::rate read_rate(std::string const& file, toml::table const& in) {
  allow(file, in, {"from", "permille"});
  auto const from = in["from"].value<toml::date>();
  auto const permille = in["permille"].value<std::int64_t>();
  if (!from || !permille || *permille < 0 || *permille > kPermilleMax) {
    fail(file, fmt::format("tax needs a day `from`, and permille from 0 to {}", kPermilleMax));
  }
  return {.from = fmt::format("{:04}-{:02}-{:02}", from->year, from->month, from->day),
          .permille = static_cast<std::int32_t>(*permille)};
}

}  // namespace

invoice_terms invoice_terms::parse(std::string_view text, std::string const& name) {
  auto parsed = toml::table{};
  try {
    parsed = toml::parse(text, name);
  } catch (toml::parse_error const& e) {
    fail(name, fmt::format("line {}: {}", e.source().begin.line, e.description()));
  }
  allow(name, parsed, {"seller", "tax"});
  auto const* const seller = parsed["seller"].as_table();
  if (seller == nullptr) {
    fail(name, "[seller] is missing");
  }
  auto out = invoice_terms{.seller = read_seller(name, *seller), .taxes = {}};
  if (auto const* const taxes = parsed["tax"].as_array()) {
    for (auto const& each : *taxes) {
      auto const* const one = each.as_table();
      if (one == nullptr) fail(name, "each tax is a table: [[tax]]");
      out.taxes.push_back(read_rate(name, *one));
    }
  } else if (parsed.contains("tax")) {
    fail(name, "each tax is a table: [[tax]]");
  }
  std::ranges::sort(out.taxes, {}, &rate::from);
  return out;
}

invoice_terms invoice_terms::load(std::filesystem::path const& path) {
  auto file = std::ifstream{path, std::ios::binary};
  if (!file) {
    fail(path.string(), "cannot be read");
  }
  return parse(std::string{std::istreambuf_iterator<char>{file}, {}}, path.string());
}

std::int32_t invoice_terms::permille_on(std::string_view day) const {
  auto out = 0;
  for (auto const& r : taxes) {
    if (r.from <= day) out = r.permille;
  }
  return out;
}

}  // namespace chepiao
