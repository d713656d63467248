#include "identity/accounts/email_address.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <stdexcept>

#include <unicode/uidna.h>

#include "identity/accounts/field_reasons.h"
#include "notify/outbox/mail_address.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

// RFC 5321.
constexpr auto kEmailLengthMax = std::size_t{254};
constexpr auto kEmailLocalPartMax = std::size_t{64};

// The host name in ASCII by UTS 46, which also checks the length and the hyphens of each label.
std::optional<std::string> ascii_domain(std::string_view domain) {
  auto status = U_ZERO_ERROR;
  auto const idna = icu::LocalUIDNAPointer{
      uidna_openUTS46(UIDNA_USE_STD3_RULES | UIDNA_NONTRANSITIONAL_TO_ASCII, &status)};
  if (U_FAILURE(status) != 0) {
    throw std::runtime_error{"ICU has no data for domain names"};
  }
  auto out = std::array<char, kEmailLengthMax>{};
  UIDNAInfo info = UIDNA_INFO_INITIALIZER;
  auto const size = uidna_nameToASCII_UTF8(idna.getAlias(), domain.data(),
                                           static_cast<std::int32_t>(domain.size()), out.data(),
                                           static_cast<std::int32_t>(out.size()), &info, &status);
  // Names such as "ab--c.org" were registered before IDNA reserved that position.
  if (U_FAILURE(status) != 0 || (info.errors & ~std::uint32_t{UIDNA_ERROR_HYPHEN_3_4}) != 0) {
    return std::nullopt;
  }
  auto const ascii = std::string_view{out.data(), static_cast<std::size_t>(size)};
  return std::string{equals_ignoring_case(ascii, domain) ? domain : ascii};
}

bool has_top_level_domain(std::string_view domain) {
  auto const dot = domain.rfind('.');
  return dot != std::string_view::npos && domain.size() - dot > 2 && is_letter(domain[dot + 1]);
}

bool has_misplaced_dot(std::string_view local_part) {
  return local_part.starts_with('.') || local_part.ends_with('.') || local_part.contains("..");
}

}  // namespace

result<std::string> normal_email(std::string_view typed) {
  auto const wrong = [](refusal_row const& reason) { return refuse_field(reason, "email"); };
  auto const text = visible_text(half_width(typed));
  if (text.empty()) return wrong(field_reason::email_missing);
  if (character_count(text) > kEmailLengthMax) return wrong(field_reason::email_too_long);
  if (std::ranges::count(text, '@') != 1) return wrong(field_reason::email_at_sign);
  if (text.contains(' ')) return wrong(field_reason::email_space);
  if (text.contains(',')) return wrong(field_reason::email_comma);

  auto const local_part = text.substr(0, text.find('@'));
  auto const domain = ascii_domain(std::string_view{text}.substr(local_part.size() + 1));
  if (!domain || !has_top_level_domain(*domain)) return wrong(field_reason::email_domain);
  auto address = local_part + '@' + *domain;
  if (character_count(local_part) > kEmailLocalPartMax ||
      character_count(address) > kEmailLengthMax) {
    return wrong(field_reason::email_too_long);
  }
  if (has_misplaced_dot(local_part) || !outbound::mail_address_in(address)) {
    return wrong(field_reason::email_local_part);
  }
  return address;
}

}  // namespace chepiao
