#include "server/v1/invoice_buyer.h"

#include <algorithm>
#include <string>
#include <utility>

#include "identity/accounts/form.h"
#include "identity/accounts/personal_text.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"
#include "retail/documents/invoice_rules.h"
#include "server/endpoint/conversions.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTaxNumberMax = std::size_t{32};

// Hyphens and dots stay: they are part of the official form of some tax numbers.
std::string normal_buyer_code(std::string_view typed) {
  auto code = upper_case(visible_text(half_width(typed)));
  std::erase(code, ' ');
  return code;
}

bool is_tax_number(std::string_view code) {
  return !code.empty() && code.size() <= kTaxNumberMax &&
         std::ranges::all_of(code, [](char c) { return is_alnum(c) || c == '-' || c == '.'; });
}

}  // namespace

result<invoice_request> invoice_buyer_of(request_context const& c,
                                         contract::InvoiceBuyer const& body) {
  auto out = invoice_party{.country = c.catalog.country};
  auto const name = TRY(personal_text(body.name, "name"));
  out.name = TRY(normal_line(name, "name"));
  if (body.tax_number) {
    out.tax_number = normal_buyer_code(TRY(personal_text(body.tax_number, "tax_number")));
    if (!is_tax_number(out.tax_number)) {
      return refuse_field(field_reason::tax_number_shape, "tax_number");
    }
  }
  if (body.address) {
    auto const address = TRY(personal_text(body.address, "address"));
    out.address = TRY(normal_line(address, "address"));
    out.country = country_in_address(out.address).value_or(out.country);
  }
  if (body.country) {
    out.country = normal_buyer_code(TRY(personal_text(body.country, "country")));
    if (out.country.size() != 2 || !std::ranges::all_of(out.country, is_upper) ||
        !en16931_country(out.country)) {
      return refuse_field(field_reason::country_unknown, "country");
    }
  }
  return invoice_request{std::move(out), passenger_language(body.language)};
}

}  // namespace chepiao::api::v1
