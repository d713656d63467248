#include "server/console/audit/fact_text.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "back_office/departure_board/departure_rows.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/settings/general_settings.h"
#include "identity/accounts/staff_invitations.h"
#include "platform/i18n/local_format.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"
#include "server/console/audit/sentence_template.h"
#include "server/console/staff_access.h"

namespace chepiao::api::console {
namespace {

// Of a Money, or of minor units in the operator's currency.
std::string money_fact(request_context const& c, boost::json::value const& value, language in) {
  auto fields = value.is_object() ? value.get_object() : boost::json::object{{"amount", value}};
  auto unit = c.schedule.money;
  auto const code = plain_fact(fields["currency"]);
  if (code.size() == unit.code.size() && std::ranges::all_of(code, is_upper)) {
    std::ranges::copy(code, unit.code.begin());
  }
  auto const* const amount = fields["amount"].if_int64();
  return amount != nullptr ? local_money(minor_units{*amount}, unit, in) : "";
}

std::string departure_fact(request_context const& c, std::string const& text, language in) {
  auto const id = parse_departure_id(text);
  if (!id) return text;
  // A departure that is cancelled or past keeps its number when the service gets another.
  auto const recorded =
      c.reporting.read([&](sql::connection& db) { return find_departure_record(db, *id); });
  auto numbers = recorded ? recorded->route.run.numbers : std::vector<std::string>{};
  if (auto const* const run = c.schedule.find(id->service); run != nullptr && numbers.empty()) {
    numbers = run->numbers;
  }
  if (numbers.empty()) return text;
  auto const date = local_date(id->day, in);
  return in == language::zh ? date + numbers.front() : numbers.front() + " of " + date;
}

std::string time_fact(request_context const& c, std::string const& text, language in) {
  auto const at = parse_rfc3339(text);
  return at ? local_time(*at, c.schedule.operator_offset(*at), in) : text;
}

std::string role_fact(request_context const& c, std::string const& name, language in) {
  auto const state = c.accounts.access().book();
  auto const found = state->roles().find(name);
  if (found == state->roles().end()) return name;
  return in == language::zh ? found->second.title_zh : found->second.title_en;
}

std::string account_fact(request_context const& c, std::string const& text) {
  auto const id = parse_integer<std::uint64_t>(text, 16);
  return id ? c.accounts.username_of(account_id{*id}).value_or(text) : text;
}

std::string invitee_fact(request_context const& c, std::string const& text) {
  auto const found = c.accounts.invitations().find(parse_integer<std::uint64_t>(text).value_or(0));
  if (found && found->account) return c.accounts.username_of(*found->account).value_or("");
  return found && caller_may(c, "listInvitations") ? found->email : "";
}

// The titles of the settings that an object names.
std::string settings_fact(boost::json::value const& value, language in) {
  auto out = std::string{};
  auto const add = [&](auto const& setting) {
    if (!value.is_object() || !value.get_object().contains(setting.name)) return;
    if (!out.empty()) out += in == language::zh ? "、" : ", ";
    out += in == language::zh ? setting.title.zh : setting.title.en;
  };
  std::ranges::for_each(kGeneralSettings, add);
  std::ranges::for_each(selling_setting_table(), add);
  return out;
}

std::string term_fact(std::string const& text, language in) {
  auto const* const term = sentence_template_of("term " + text);
  if (term == nullptr) return text;
  return std::string{in == language::zh ? term->zh : term->en};
}

}  // namespace

std::string plain_fact(boost::json::value const& value) {
  constexpr auto kBytesMax = std::size_t{200};
  if (value.is_int64() || value.is_bool()) return boost::json::serialize(value);
  if (!value.is_string()) return "";
  return blank_controls(repaired_utf8(utf8_prefix(value.get_string(), kBytesMax)));
}

std::optional<std::string> fact_text(request_context const& c,
                                     boost::json::value const& value,
                                     std::string_view format,
                                     language in) {
  auto text = plain_fact(value);
  if (format == "money") text = money_fact(c, value, in);
  if (format == "departure") text = departure_fact(c, text, in);
  if (format == "time") text = time_fact(c, text, in);
  if (format == "role") text = role_fact(c, text, in);
  if (format == "account") text = account_fact(c, text);
  if (format == "invitee") text = invitee_fact(c, text);
  if (format == "settings") text = settings_fact(value, in);
  if (format == "term") text = term_fact(text, in);
  if (format == "scope" && text == "/") text.clear();
  return text.empty() ? std::nullopt : std::optional{std::move(text)};
}

}  // namespace chepiao::api::console
