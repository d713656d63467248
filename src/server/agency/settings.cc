#include "agency/service/cloud.h"
#include "agency/service/currency_reasons.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/settings_in_force.h"
#include "agency/tasks/top_up_records.h"
#include "contract/agency_admin_settings.h"
#include "platform/base/currency_digits.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// The agencies' settings, for the whole operator or one scope.

namespace chepiao::api::agencies {
namespace {

result<scope> setting_scope(contract::AgencySettingQuery const& query) {
  return parsed(query.scope.value_or("/"), scope::parse, "scope");
}

contract::AgencySetting setting_json(request_context const& c,
                                     offices::setting_row const& row,
                                     scope const& where) {
  auto const records = c.agencies->back.now();
  auto const current = records->settings->find(row.what, where);
  auto out = contract::AgencySetting{.key = row.key,
                                     .value = offices::text_of(row.what, current.value),
                                     .standard = offices::text_of(row.what, row.standard),
                                     .unit = row.unit,
                                     .for_parts = row.is_for_parts,
                                     .from = code_json(current.from),
                                     .text_zh = row.help_zh,
                                     .text_en = row.help_en};
  if (row.what == offices::setting::ledger_currency) {
    out.value = ledger_currency_json(c);
    out.standard = c.schedule.money.text();
  } else if (!row.choices.empty()) {
    out.choices = contract::list_of(row.choices);
  } else if (row.type != offices::setting_row::kind::yes_or_no) {
    out.least = offices::text_of(row.what, row.least);
    out.most = offices::text_of(row.what, row.most);
  }
  if (current.set) {
    out.by = c.accounts.username_of(current.set->by).value_or("");
    out.at = time_json(c, current.set->at);
  }
  return out;
}

result<contract::AgencySettings> list_settings(request_context const& c,
                                               contract::AgencySettingQuery const& query) {
  auto const where = TRY(setting_scope(query));
  // The administrator of a scope has to name it.
  if (!caller_reach(c).covers(where)) return refuse(refusal_code::invalid_field, "scope");
  return contract::AgencySettings{
      .settings = contract::list_of(offices::setting_table(),
                                    [&](auto const& row) { return setting_json(c, row, where); })};
}

// It changes what every balance is worth, so the right to change settings is not enough.
result<void> check_new_currency(request_context const& c, std::string const& code) {
  if (!c.accounts.access().may(c.caller, permission_of("changeFunds"), scope{})) {
    return refuse(refusal_code::not_allowed);
  }
  auto money = currency{};
  code.copy(money.code.data(), money.code.size());
  if (money.text() != code || !is_iso_currency(money)) {
    return refuse_field(field_reason::currency_unknown, "value");
  }
  auto const is_change = money != agency::ledger_currency(*c.agencies);
  if (is_change && !c.agencies->tasks.top_ups().open().empty()) {
    return refuse_field(field_reason::currency_has_top_ups, "value");
  }
  return {};
}

result<contract::AgencySetting> set_setting(request_context const& c,
                                            contract::AgencySettingQuery const& query,
                                            result<contract::AgencySettingWish> const& input) {
  auto const setting = offices::setting_named(c.path());
  if (!setting) return refuse(refusal_code::not_found);
  auto const where = TRY(setting_scope(query));
  auto const body = TRY(input);
  if (setting == offices::setting::ledger_currency) TRY(check_new_currency(c, body.value));
  c.audit_summary =
      TRY(c.agencies->back.settings.set(*setting, where, body.value, caller_as_editor(c))).text();
  TRY(cloud::put_in_force(*c.agencies, *setting));
  return setting_json(c, offices::row_of(*setting), where);
}

result<void> clear_setting(request_context const& c, contract::AgencySettingQuery const& query) {
  auto const setting = offices::setting_named(c.path());
  if (!setting) return refuse(refusal_code::not_found);
  if (setting == offices::setting::ledger_currency) {
    return refuse_field(field_reason::currency_not_reset, "name");
  }
  auto const where = TRY(setting_scope(query));
  c.audit_summary =
      TRY(c.agencies->back.settings.clear(*setting, where, caller_as_editor(c))).text();
  return cloud::put_in_force(*c.agencies, *setting);
}

}  // namespace

void add_setting_endpoints(endpoint_table& table) {
  add_scoped<op::listAgencySettings>(table, list_settings);
  add_scoped<op::setAgencySetting>(table, set_setting);
  add_scoped<op::clearAgencySetting>(table, clear_setting);
}

}  // namespace chepiao::api::agencies
