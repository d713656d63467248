#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/directory/records.h"
#include "agency/dispatch/task.h"
#include "agency/service/numbers.h"
#include "agency/tasks/page.h"
#include "platform/ip/address_list.h"
#include "server/endpoint/context.h"
#include "server/endpoint/conversions.h"

// Conversions between the contract's fields and the agencies' types. Refusals: invalid_field.

namespace chepiao::api::agencies {

using cloud::id_in;
using cloud::number_in;
using cloud::text_of;
using optional_text = std::optional<contract::text>;
using text_list = std::vector<contract::text>;
using task_types = std::bitset<agency::kTaskTypes>;

std::optional<instant> instant_of(std::optional<contract::timestamp> const&);
result<bureau::page_place> page_at(optional_text const& before, contract::integer limit);
result<task_types> parse_task_types(text_list const&);
result<signing::address_list> parse_addresses(text_list const&);
// A text as people paste it, without the blanks around it. Empty if it is absent or null.
std::string pasted_text(std::optional<optional_text> const&);

// In whole seconds, in the operator's time zone.
contract::timestamp time_json(public_context const&, instant);
std::optional<contract::timestamp> time_json(public_context const&, std::optional<instant>);
optional_text cursor_json(std::uint64_t next);
text_list task_type_names(task_types const&);
std::string member_name(request_context const&, account_id);  // empty: no member
// "PEK099/60417", also of a deleted terminal. Empty if there never was one.
std::string office_and_pid(offices::records const&, agency::terminal_id);

// None for the id 0.
template <typename Id>
optional_text id_json(Id id) {
  return id == Id{} ? optional_text{} : text_of(id);
}
template <typename Id>
optional_text id_json(std::optional<Id> id) {
  return id ? text_of(*id) : optional_text{};
}
// Of an office number, a PNR or a scope.
template <typename Code>
optional_text code_json(std::optional<Code> const& code) {
  return code ? code->text() : optional_text{};
}

// The code of the currency that all agency money is in.
std::string ledger_currency_json(request_context const&);

// convert(c, row) for each row.
template <typename Rows, typename Convert>
auto rows_json(request_context const& c, Rows const& rows, Convert const& convert) {
  return contract::list_of(rows, [&](auto const& row) { return convert(c, row); });
}

}  // namespace chepiao::api::agencies
