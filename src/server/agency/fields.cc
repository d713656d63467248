#include "server/agency/fields.h"

#include <cstddef>

#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "platform/text/ascii.h"
#include "platform/text/text.h"
#include "sales/event/billing_account.h"

namespace chepiao::api::agencies {

std::string ledger_currency_json(request_context const& c) {
  return std::string{agency::ledger_currency(*c.agencies).text()};
}

std::optional<instant> instant_of(std::optional<contract::timestamp> const& time) {
  return time ? std::optional{time->at} : std::nullopt;
}

result<bureau::page_place> page_at(optional_text const& before, contract::integer limit) {
  auto const cursor = TRY(parsed_if(before, number_in, "before"));
  return bureau::page_place{.before = cursor.value_or(0), .limit = limit.as<std::size_t>()};
}

result<task_types> parse_task_types(text_list const& names) {
  auto out = task_types{};
  for (auto const& each : names) {
    out.set(std::to_underlying(TRY(parsed(each, offices::task_type_named, "types"))));
  }
  return out;
}

result<signing::address_list> parse_addresses(text_list const& texts) {
  auto list = signing::address_list::parse(std::vector<std::string>(texts.begin(), texts.end()));
  if (!list) return refuse(refusal_code::invalid_field, "addresses");
  return *std::move(list);
}

std::string pasted_text(std::optional<optional_text> const& text) {
  return std::string{trimmed(trim(text.value_or(std::nullopt).value_or(""), " \t\r\n"))};
}

contract::timestamp time_json(public_context const& c, instant at) {
  return contract::timestamp::whole_seconds(at, c.schedule.operator_offset(at));
}

std::optional<contract::timestamp> time_json(public_context const& c, std::optional<instant> at) {
  return at ? std::optional{time_json(c, *at)} : std::nullopt;
}

optional_text cursor_json(std::uint64_t next) {
  return contract::only_if(next != 0, std::to_string(next));
}

text_list task_type_names(task_types const& types) {
  auto out = text_list{};
  for (auto i = std::size_t{0}; i < types.size(); ++i) {
    if (types[i]) out.emplace_back(offices::name_of(static_cast<agency::task_type>(i)));
  }
  return out;
}

std::string office_and_pid(offices::records const& records, agency::terminal_id id) {
  auto const* const terminal = records.terminals->find_or_deleted(id);
  if (terminal == nullptr) return {};
  return std::string{terminal->details.terms.office.text()} + "/" + terminal->details.pid;
}

std::string member_name(request_context const& c, account_id account) {
  if (is_billing_account(account)) return "#" + std::to_string(billing_number_of(account));
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(account);
  return member != nullptr ? member->username : std::string{};
}

}  // namespace chepiao::api::agencies
