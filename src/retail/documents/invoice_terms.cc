#include "retail/documents/invoice_terms.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/text/toml_reader.h"
#include "retail/documents/invoice_rules.h"

namespace chepiao {
namespace {

invoice_party read_seller(toml_reader const& reader) {
  auto const& in = reader.table();
  reader.allow_keys({"name", "tax_number", "address", "country"});
  auto out = invoice_party{.name = in["name"].value_or(std::string{}),
                           .tax_number = in["tax_number"].value_or(std::string{}),
                           .address = in["address"].value_or(std::string{}),
                           .country = in["country"].value_or(std::string{"CN"})};
  if (out.name.empty() || out.country.size() != 2) {
    reader.fail("seller needs a name, and a country of two letters");
  }
  return out;
}

invoice_terms::rate read_rate(toml_reader const& reader) {
  auto const& in = reader.table();
  reader.allow_keys({"from", "permille", "products"});
  auto const from = in["from"].value<toml::date>();
  auto const permille = in["permille"].value<std::int64_t>();
  if (!from || !permille || *permille < 0 || *permille > kTaxPermilleMax) {
    reader.fail(fmt::format("tax needs a day `from`, and permille from 0 to {}", kTaxPermilleMax));
  }
  return {.from = fmt::format("{:04}-{:02}-{:02}", from->year, from->month, from->day),
          .permille = static_cast<std::int32_t>(*permille),
          .products = reader.texts("products")};
}

}  // namespace

invoice_terms invoice_terms::parse(std::string_view text, std::string const& name) {
  auto const file =
      toml_file{.name = name,
                .dialect = {.not_table = "each tax is a table: [[tax]]",
                            .not_list = "{key} must be a list: [[tax]], or product codes"}};
  auto const parsed = file.parse(text);
  auto const whole = toml_reader{file, parsed};
  whole.allow_keys({"seller", "tax"});
  auto const* const seller = parsed["seller"].as_table();
  if (seller == nullptr) {
    whole.fail("[seller] is missing");
  }
  auto out = invoice_terms{.seller = read_seller({file, *seller}), .taxes = {}};
  auto rated = std::set<std::pair<std::string, std::string>>{};
  for (auto const* const tax : whole.list("tax")) {
    auto const reader = whole.nested(*tax, "tax");
    auto const& added = out.taxes.emplace_back(read_rate(reader));
    for (auto const& code : added.products) {
      if (!rated.emplace(added.from, code).second) {
        reader.fail(fmt::format("products: {} already has a rate from {}", code, added.from));
      }
    }
  }
  std::ranges::stable_sort(out.taxes, {}, &rate::from);
  return out;
}

invoice_terms invoice_terms::load(std::filesystem::path const& path) {
  auto file = std::ifstream{path, std::ios::binary};
  if (!file) {
    throw std::runtime_error{path.string() + ": cannot be read"};
  }
  auto terms = parse(std::string{std::istreambuf_iterator<char>{file}, {}}, path.string());
  // Not an error: release 0.1.0 accepted such files, and the PDF invoices are still usable.
  for (auto const& problem : seller_problems(terms)) {
    spdlog::warn("{}: {}. XML invoices fail EN 16931 until this is corrected", path.string(),
                 problem);
  }
  return terms;
}

std::int32_t invoice_terms::permille_on(std::string_view day, std::string_view product) const {
  auto general = 0;
  auto own = std::optional<std::int32_t>{};
  for (auto const& r : taxes) {
    if (r.from > day) {
      continue;
    }
    if (r.products.empty()) {
      general = r.permille;
    } else if (std::ranges::find(r.products, product) != r.products.end()) {
      own = r.permille;
    }
  }
  return own.value_or(general);
}

}  // namespace chepiao
