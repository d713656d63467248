#include "identity/accounts/form.h"

#include <algorithm>

#include "identity/accounts/document.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/field_reasons.h"
#include "platform/text/text.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

constexpr auto kPasswordMin = std::size_t{8};

struct line_rule {
  std::size_t length_max;
  refusal_row const& invisible;
  refusal_row const& unprintable;
  refusal_row const& too_long;
};
constexpr auto kNameRule = line_rule{64, field_reason::name_invisible,
                                     field_reason::name_unprintable, field_reason::name_too_long};
constexpr auto kLineRule = line_rule{200, field_reason::text_invisible,
                                     field_reason::text_unprintable, field_reason::text_too_long};

bool is_username(std::string_view text) {
  return text.size() >= 3 && text.size() <= 64 && std::ranges::all_of(text, [](char c) {
           return is_letter(c) || is_digit(c) || c == '.' || c == '_' || c == '-';
         });
}

refusal_row const* line_fault(std::string_view visible, line_rule const& rule) {
  if (visible.empty()) return &rule.invisible;
  auto const length = printable_length(visible);
  if (!length) return &rule.unprintable;
  return *length > rule.length_max ? &rule.too_long : nullptr;
}

result<std::string> checked_line(std::string_view typed,
                                 line_rule const& rule,
                                 std::string_view field) {
  auto text = visible_text(typed);
  if (auto const* const fault = line_fault(text, rule)) {
    return refuse_field(*fault, std::string{field});
  }
  return text;
}

std::string below(std::string_view prefix, std::string_view field) {
  return prefix.empty() ? std::string{field} : std::string{prefix} + "." + std::string{field};
}

}  // namespace

std::string normal_username(std::string_view username) {
  return lower_case(username);
}

result<std::string> normal_name(std::string_view typed, std::string_view field) {
  return checked_line(typed, kNameRule, field);
}

result<std::string> normal_line(std::string_view typed, std::string_view field) {
  return checked_line(typed, kLineRule, field);
}

result<void> check_password(std::string_view password) {
  auto const length = character_count(password);
  if (length > kPasswordLengthMax || password.size() > kStoredPasswordBytesMax) {
    return refuse_field(field_reason::password_too_long, "password");
  }
  if (length < kPasswordMin) {
    return refuse(refusal_code::weak_password, "password");
  }
  return {};
}

result<void> check_username(std::string_view username) {
  if (!is_username(username)) {
    return refuse_field(field_reason::username_shape, "username");
  }
  return {};
}

result<void> check(new_account const& account) {
  TRY(check_username(account.username));
  TRY(normal_email(account.email));
  return check_password(account.password);
}

result<void> check(traveller const& t, std::string_view prefix, std::chrono::sys_days today) {
  if (auto const* const fault =
          t.is_nameless ? nullptr : line_fault(visible_text(t.name), kNameRule)) {
    return refuse_field(*fault, below(prefix, "name"));
  }
  if (t.document > document_type::national_id) {
    return refuse_field(field_reason::document_type_unknown, below(prefix, "document_type"));
  }
  if (auto const* const fault = number_fault(t.document, normal_number(t.document_number), today)) {
    return refuse_field(*fault, below(prefix, "document_number"));
  }
  if (t.type > passenger_type::disabled) {
    return refuse_field(field_reason::passenger_type_unknown, below(prefix, "type"));
  }
  return {};
}

}  // namespace chepiao
