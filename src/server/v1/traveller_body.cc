#include "server/v1/traveller_body.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "identity/accounts/document.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/traveller_ids.h"
#include "server/common/json_body.h"
#include "server/common/order_text.h"

namespace chepiao::api::v1 {
namespace {

// The enumerator up to `last` that the field names.
template <typename Enum>
result<Enum> enumerator_in(json_fields const& fields,
                           std::string_view name,
                           Enum last,
                           refusal_row const& unknown) {
  constexpr auto kNameBytesMax = std::size_t{64};
  auto const text = fields.text(name, kNameBytesMax);
  for (auto i = std::uint8_t{0}; text && i <= std::to_underlying(last); ++i) {
    if (api::text_of(static_cast<Enum>(i)) == *text) {
      return static_cast<Enum>(i);
    }
  }
  return refuse_field(unknown, fields.path_of(name));
}

// Forms send an empty number, and saved travellers come back with one.
bool has_document_number(boost::json::object const& passenger) {
  auto const* const number = passenger.if_contains("document_number");
  return number != nullptr && !number->is_null() &&
         !(number->is_string() && normal_number(number->get_string()).empty());
}

}  // namespace

result<traveller> read_traveller(identity const& accounts,
                                 sale_limits::identity_rule documents,
                                 boost::json::value const& value,
                                 std::string const& path) {
  auto const fields = TRY(json_fields::of(value, path));
  TRY(fields.only({"name", "document_type", "document_number", "type", "on_lap"}));
  auto who = traveller{.name = std::string{TRY(personal_text(fields, "name"))},
                       .document = document_type::none,
                       .document_number = {},
                       .type = passenger_type::adult};
  if (documents == sale_limits::identity_rule::required || has_document_number(value.as_object())) {
    who.document = TRY(enumerator_in(fields, "document_type", document_type::foreigner_residence,
                                     field_reason::document_type_unknown));
    who.document_number = TRY(personal_text(fields, "document_number"));
  }
  if (fields.has("type")) {
    who.type = TRY(enumerator_in(fields, "type", passenger_type::disabled,
                                 field_reason::passenger_type_unknown));
  }
  // These discounts belong to a person, and a student's trips are counted by document.
  if (who.document == document_type::none &&
      (who.type == passenger_type::student || who.type == passenger_type::disabled)) {
    return refuse(refusal_code::document_required, fields.path_of("document_number"));
  }
  who = normal_form(std::move(who));
  TRY(accounts.validate(who, path));
  return who;
}

}  // namespace chepiao::api::v1
