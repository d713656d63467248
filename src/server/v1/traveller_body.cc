#include "server/v1/traveller_body.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "identity/accounts/document.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/traveller_ids.h"
#include "identity/accounts/traveller_type.h"
#include "platform/text/typed_text.h"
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

bool has_name(boost::json::object const& passenger) {
  auto const* const name = passenger.if_contains("name");
  return name != nullptr && !(name->is_string() && visible_text(name->get_string()).empty());
}

constexpr auto kTypeBytesMax = std::size_t{64};

}  // namespace

// Trips are counted by document. Where the operator has not described them, the discounts of
// students and the disabled belong to a person.
bool needs_document(catalog_snapshot const& catalog, std::string_view type) {
  auto const* const own = find_category(catalog.prices(), type);
  auto const built_in = passenger_by_name(type);
  if (own == nullptr) {
    return built_in == passenger_type::student || built_in == passenger_type::disabled;
  }
  return own->trips_per_year.value_or(
             built_in == passenger_type::student ? catalog.limits.student_trips_per_year : 0) > 0;
}

result<traveller> read_traveller(identity const& accounts,
                                 catalog_snapshot const& catalog,
                                 boost::json::value const& value,
                                 std::string const& path,
                                 sale_limits::name_rule names) {
  auto const fields = TRY(json_fields::of(value, path));
  TRY(fields.only(
      {"name", "document_type", "document_number", "type", "on_lap", "extras", "pass_id"}));
  auto const documents = catalog.limits.identity_documents;
  auto const has_number = has_document_number(value.as_object());
  auto const is_nameless =
      names == sale_limits::name_rule::optional && !has_number && !has_name(value.as_object());
  auto who = traveller{
      .name = is_nameless ? std::string{} : std::string{TRY(personal_text(fields, "name"))},
      .document = document_type::none,
      .document_number = {},
      .type = passenger_type::adult,
      .is_nameless = is_nameless};
  if (has_number || (documents == sale_limits::identity_rule::required && !is_nameless)) {
    who.document = TRY(enumerator_in(fields, "document_type", document_type::national_id,
                                     field_reason::document_type_unknown));
    who.document_number = TRY(personal_text(fields, "document_number"));
  }
  if (fields.has("type")) {
    auto const code = fields.text("type", kTypeBytesMax).value_or("");
    if (auto const built_in = passenger_by_name(code)) {
      who.type = *built_in;
    } else if (find_category(catalog.prices(), code) != nullptr) {
      who.category = code;
    } else {
      return refuse_field(field_reason::passenger_type_unknown, fields.path_of("type"));
    }
  }
  if (who.document == document_type::none && needs_document(catalog, type_code_of(who))) {
    return refuse(refusal_code::document_required, fields.path_of("document_number"));
  }
  who = normal_form(std::move(who));
  TRY(accounts.validate(who, path));
  return who;
}

}  // namespace chepiao::api::v1
