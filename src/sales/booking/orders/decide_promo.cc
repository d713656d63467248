// The operator creates, edits and switches promo codes.

#include <algorithm>
#include <string_view>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/command/promo_refusals.h"

namespace chepiao {
namespace {

constexpr auto kPromoCodeSizeMin = std::size_t{3};
constexpr auto kPromoCodeSizeMax = std::size_t{32};

bool is_valid_promo_code(std::string_view code) {
  auto const is_allowed = [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  };
  return code.size() >= kPromoCodeSizeMin && code.size() <= kPromoCodeSizeMax &&
         std::ranges::all_of(code, is_allowed);
}

// Fields are named as in the API.
result<void> check_promo_terms(promo_terms const& terms) {
  auto const invalid = [](char const* field) { return refuse(refusal_code::invalid_field, field); };
  if (terms.amount_off < minor_units{}) return invalid("amount_off");
  if (terms.percent_off > 100 || (terms.percent_off > 0) == (terms.amount_off > minor_units{})) {
    return invalid("percent_off");
  }
  if (terms.valid_from && terms.valid_until && *terms.valid_until <= *terms.valid_from) {
    return invalid("valid_until");
  }
  if (terms.first_travel_day && terms.last_travel_day &&
      *terms.last_travel_day < *terms.first_travel_day) {
    return invalid("last_travel_date");
  }
  if (terms.minimum_total < minor_units{}) return invalid("minimum_total");
  if (terms.max_uses > promo_terms::kUsesMax) return invalid("max_uses");
  if (terms.max_uses_per_account > promo_terms::kUsesMax) return invalid("max_uses_per_account");
  return {};
}

outcome redefine_promo_code(promo_code_defined const& old, promo_terms const& terms, bool enabled) {
  auto next = promo_code_defined{.code = old.code, .terms = terms, .enabled = enabled};
  if (next == old) {
    return {};
  }
  return {.events = {std::move(next)}, .answer = {}};
}

}  // namespace

result<outcome> decide(book const& b, sale const&, create_promo_code const& request, instant) {
  if (!is_valid_promo_code(request.code)) return refuse(refusal_code::invalid_field, "code");
  TRY(check_promo_terms(request.terms));
  if (auto const* const old = b.promos().find(request.code)) {
    auto const is_repeat = old->definition.enabled && old->definition.terms == request.terms;
    if (!is_repeat) return refuse(refusal_code::promo_code_exists, "code");
    return outcome{};
  }
  if (b.promos().size() >= promo_codes::kCodesMax) {
    return refuse(refusal_code::too_many_promo_codes);
  }
  return outcome{.events = {promo_code_defined{.code = request.code, .terms = request.terms}},
                 .answer = {}};
}

result<outcome> decide(book const& b, sale const&, edit_promo_code const& request, instant) {
  auto const* const old = b.promos().find(request.code);
  if (old == nullptr) return refuse(refusal_code::unknown_promo_code);
  TRY(check_promo_terms(request.terms));
  return redefine_promo_code(old->definition, request.terms, old->definition.enabled);
}

result<outcome> decide(book const& b, sale const&, enable_promo_code const& request, instant) {
  auto const* const old = b.promos().find(request.code);
  if (old == nullptr) return refuse(refusal_code::unknown_promo_code);
  return redefine_promo_code(old->definition, old->definition.terms, request.enabled);
}

}  // namespace chepiao
