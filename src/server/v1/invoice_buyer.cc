#include "server/v1/invoice_buyer.h"

#include <algorithm>
#include <string>

#include "identity/accounts/form.h"
#include "identity/accounts/personal_text.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"
#include "retail/documents/invoice_rules.h"
#include "server/common/json_body.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTaxNumberMax = std::size_t{32};

result<std::string> read_buyer_line(json_fields const& fields, std::string_view name) {
  return normal_line(TRY(personal_text(fields, name)), name);
}

// Hyphens and dots stay: they are part of the official form of some tax numbers.
result<std::string> read_buyer_code(json_fields const& fields, std::string_view name) {
  auto code = upper_case(visible_text(half_width(TRY(personal_text(fields, name)))));
  std::erase(code, ' ');
  return code;
}

bool is_tax_number(std::string_view code) {
  return !code.empty() && code.size() <= kTaxNumberMax &&
         std::ranges::all_of(code, [](char c) { return is_alnum(c) || c == '-' || c == '.'; });
}

}  // namespace

result<invoice_party> read_invoice_buyer(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"name", "tax_number", "address", "country"}));
  auto out = invoice_party{.name = TRY(read_buyer_line(fields, "name"))};
  if (fields.has("tax_number")) {
    out.tax_number = TRY(read_buyer_code(fields, "tax_number"));
    if (!is_tax_number(out.tax_number)) {
      return refuse_field(field_reason::tax_number_shape, "tax_number");
    }
  }
  if (fields.has("address")) {
    out.address = TRY(read_buyer_line(fields, "address"));
  }
  if (fields.has("country")) {
    out.country = TRY(read_buyer_code(fields, "country"));
    if (out.country.size() != 2 || !std::ranges::all_of(out.country, is_upper) ||
        !en16931_country(out.country)) {
      return refuse_field(field_reason::country_unknown, "country");
    }
  }
  return out;
}

}  // namespace chepiao::api::v1
