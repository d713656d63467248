#include "retail/documents/invoice_rules.h"

#include <algorithm>

#include "platform/text/ascii.h"

namespace chepiao {
namespace {

// ISO 3166-1 alpha-2.
constexpr auto kCountryCodes = std::string_view{
    "AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ "
    "BR BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM "
    "DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS "
    "GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN "
    "KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ "
    "MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM "
    "PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV "
    "SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI "
    "VN VU WF WS YE YT ZA ZM ZW"};

// EN 16931 adds XI for Northern Ireland.
bool is_listed_country(std::string_view code) {
  return code.size() == 2 && std::ranges::all_of(code, is_upper) &&
         (code == "XI" || kCountryCodes.contains(code));
}

}  // namespace

std::optional<std::string> en16931_country(std::string_view code) {
  auto upper = upper_case(code);
  if (upper == "UK") return "GB";
  if (upper == "EL") return "GR";
  if (upper == "XK" || upper == "1A") return "1A";  // Kosovo has no ISO code
  if (is_listed_country(upper)) return upper;
  return std::nullopt;
}

bool is_vat_identifier(std::string_view tax_number) {
  auto const prefix = tax_number.substr(0, 2);
  return tax_number.size() > prefix.size() && (prefix == "EL" || is_listed_country(prefix));
}

std::vector<std::string> seller_problems(invoice_party const& seller, bool is_taxed) {
  auto problems = std::vector<std::string>{};
  if (trim(seller.name, kWhitespace).empty()) {
    problems.emplace_back("seller.name is blank (BR-06)");
  }
  if (is_taxed && trim(seller.tax_number, kWhitespace).empty()) {
    problems.emplace_back("seller.tax_number is missing, which invoices with tax need (BR-S-02)");
  }
  if (!en16931_country(seller.country)) {
    problems.emplace_back("seller.country is not an ISO 3166-1 code such as \"DE\" (BR-CL-14)");
  }
  return problems;
}

std::vector<std::string> seller_problems(invoice_terms const& terms) {
  auto const is_taxed =
      std::ranges::any_of(terms.taxes.rates, [](tax_rule const& tax) { return tax.permille > 0; });
  return seller_problems(terms.seller, is_taxed);
}

}  // namespace chepiao
