#include "retail/documents/invoice_terms.h"

#include <fstream>
#include <iterator>
#include <stdexcept>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/text/toml_reader.h"
#include "retail/documents/invoice_rules.h"

namespace chepiao {
namespace {

invoice_party read_seller(toml_reader const& reader) {
  auto const& in = reader.table();
  reader.allow_keys({"name", "tax_number", "address", "country", "iban", "bic", "bank"});
  auto out = invoice_party{.name = in["name"].value_or(std::string{}),
                           .tax_number = in["tax_number"].value_or(std::string{}),
                           .address = in["address"].value_or(std::string{}),
                           .country = in["country"].value_or(std::string{"CN"})};
  if (out.name.empty() || out.country.size() != 2) {
    reader.fail("seller needs a name, and a country of two letters");
  }
  return out;
}

bank_account read_bank_account(toml_reader const& seller) {
  auto out = bank_account{.iban = compact_bank_code(seller.text("iban")),
                          .bic = compact_bank_code(seller.text("bic")),
                          .bank = seller.text("bank")};
  if (!out.iban.empty() && !is_iban(out.iban) && !is_account_number(out.iban)) {
    seller.fail("iban must be an IBAN with the right check digits, or an account number in digits");
  }
  if (!out.bic.empty() && !is_bic(out.bic)) {
    seller.fail("bic must be a BIC of 8 or 11 characters, such as COBADEFFXXX");
  }
  return out;
}

}  // namespace

invoice_terms invoice_terms::parse(std::string_view text, std::string const& name) {
  auto const file =
      toml_file{.name = name,
                .dialect = {.error = "{file}: line {line}: {reason}",
                            .not_table = "{key} must be a table: [[{key}]]",
                            .not_list = "{key} must be a list of tables or of codes"}};
  auto const parsed = file.parse(text);
  auto const whole = toml_reader{file, parsed};
  whole.allow_keys({"seller", "tax", "country", "crossing"});
  auto const* const seller = parsed["seller"].as_table();
  if (seller == nullptr) {
    whole.fail("[seller] is missing");
  }
  auto out = invoice_terms{.seller = read_seller({file, *seller}), .taxes = {}};
  out.taxes = tax_rules::read(whole, out.seller.country);
  out.bank = read_bank_account({file, *seller});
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

}  // namespace chepiao
