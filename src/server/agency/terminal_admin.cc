#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "agency/directory/limits.h"
#include "agency/directory/office_reasons.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "contract/agency_admin_terminals.h"
#include "identity/accounts/customer_directory.h"
#include "platform/base/await_result.h"
#include "platform/text/text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/terminal_json.h"

// Adding, changing, assigning, enrolling, watching and deleting terminals.

namespace chepiao::api::agencies {
namespace {

// What is left out stays as it is. An empty text clears its field.
result<offices::terminal_details> edited_terminal(result<contract::AgencyTerminalWish> const& input,
                                                  offices::terminal_details details) {
  auto const body = TRY(input);
  auto& terms = details.terms;
  terms.office =
      TRY(parsed_if(body.office, agency::office_no::parse, "office")).value_or(terms.office);
  details.pid = body.pid.value_or(details.pid);
  details.name = body.name.value_or(details.name);
  details.kind = body.kind.value_or(details.kind);
  details.remark = body.remark.value_or(details.remark);
  details.group = body.group.value_or(details.group);
  if (body.slots) terms.slots = body.slots->as<std::uint8_t>();
  if (body.queue) terms.queue_max = body.queue->as<std::uint8_t>();
  if (body.weight) terms.weight = body.weight->as<std::uint8_t>();
  if (body.types) terms.types = TRY(parse_task_types(*body.types));
  terms.mode = TRY(parsed_if(body.mode, offices::terminal_mode_named, "mode")).value_or(terms.mode);
  terms.is_simple = body.simple.value_or(terms.is_simple);
  if (body.addresses) details.addresses = TRY(parse_addresses(*body.addresses));
  return details;
}

result<contract::AgencyTerminal> add_terminal(request_context const& c,
                                              result<contract::AgencyTerminalWish> const& input) {
  auto details = TRY(edited_terminal(input, {.kind = "host"}));
  auto const made = TRY(c.agencies->back.terminals.add(std::move(details), caller_as_editor(c)));
  c.audit_summary = made.what.text();
  TRY(agency::apply_terminal_terms(*c.agencies, made.id));
  return terminal_json(c, made.id);
}

result<contract::AgencyTerminal> change_terminal(
    request_context const& c, result<contract::AgencyTerminalWish> const& input) {
  auto const found = TRY(terminal_in(c));
  auto details = TRY(edited_terminal(input, found.details));
  c.audit_summary =
      TRY(c.agencies->back.terminals.update(found.id, std::move(details), caller_as_editor(c)))
          .text();
  TRY(agency::apply_terminal_terms(*c.agencies, found.id));
  return terminal_json(c, found.id);
}

// Nothing if the field is left out, and 0 for an empty name.
result<std::optional<account_id>> assignee_named(request_context const& c,
                                                 optional_text const& name,
                                                 std::string const& field) {
  if (!name) return std::nullopt;
  if (trimmed(*name).empty()) return account_id{};
  auto const account = c.accounts.account_named(trimmed(*name));
  if (!account) return refuse(refusal_code::unknown_account, field);
  return account;
}

// An assignment also narrows what its holder sees, so nobody gives one to a superior.
result<void> check_terminal_administrator(request_context const& c, account_id who) {
  auto const book = c.accounts.access().book();
  auto const reach = caller_reach(c);
  auto const is_own_staff = std::ranges::any_of(book->grants(), [&](grant const& each) {
    return each.holder == who && reach.covers(each.where);
  });
  if (!is_own_staff && !reach.covers(c.agencies->back.now()->where_is(who).value_or(scope{}))) {
    return refuse(refusal_code::unknown_account, "administrator");
  }
  if (!book->may_somewhere(who, permission_of("listTerminals"), c.time.now())) {
    return refuse_field(field_reason::assignee_not_staff, "administrator");
  }
  return reach.is_everywhere() ? result<void>{} : c.accounts.customers().may_manage(c.caller, who);
}

result<contract::AgencyTerminal> assign_terminal(
    request_context const& c, result<contract::AgencyTerminalAssignment> const& input) {
  auto const found = TRY(terminal_in(c));
  auto const body = TRY(input);
  auto const administrator = TRY(assignee_named(c, body.administrator, "administrator"));
  auto const user = TRY(assignee_named(c, body.user, "user"));
  if (administrator && *administrator != account_id{} &&
      *administrator != found.details.terms.assigned.administrator) {
    TRY(check_terminal_administrator(c, *administrator));
  }
  c.audit_summary =
      TRY(c.agencies->back.terminals.assign(found.id, {administrator, user}, caller_as_editor(c)))
          .text();
  TRY(agency::apply_terminal_terms(*c.agencies, found.id));
  return terminal_json(c, found.id);
}

result<contract::AgencyInvitation> invite_terminal(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  auto const made = TRY(c.agencies->back.terminals.invite(id, caller_as_editor(c)));
  c.audit_summary = made.what.text();
  auto const until = instant{c.time.now() + offices::kInvitationLasts};
  return contract::AgencyInvitation{.code = made.text, .until = time_json(c, until)};
}

result<contract::AgencyTerminalSecret> create_terminal_secret(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  auto const made = TRY(c.agencies->back.terminals.renew_secret(id, offices::old_secret::ends_now,
                                                                caller_as_editor(c)));
  c.audit_summary = made.what.text();
  return contract::AgencyTerminalSecret{.terminal_id = text_of(id), .secret = made.text};
}

// The caller is notified when it goes offline.
result<void> watch_terminal(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.notices().watch(id, c.caller, std::move(done)); });
}

result<void> unwatch_terminal(request_context const& c) {
  auto const id = TRY(terminal_in(c)).id;
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.notices().unwatch(id, c.caller, std::move(done)); });
}

result<void> delete_terminal(request_context const& c) {
  auto const found = TRY(terminal_in(c));
  if (!c.agencies->back.now()->administers_all(caller_reach(c), found.details.terms.office)) {
    return refuse(refusal_code::not_allowed);
  }
  c.audit_summary = TRY(agency::delete_terminal(*c.agencies, found.id, caller_as_editor(c))).text();
  return {};
}

}  // namespace

void add_terminal_admin_endpoints(endpoint_table& table) {
  add_scoped<op::addTerminal>(table, add_terminal);
  add_scoped<op::changeTerminal>(table, change_terminal);
  add_scoped<op::assignTerminal>(table, assign_terminal);
  add_scoped<op::inviteTerminal>(table, invite_terminal);
  add_scoped<op::createTerminalSecret>(table, create_terminal_secret);
  add_scoped<op::watchTerminal>(table, watch_terminal);
  add_scoped<op::unwatchTerminal>(table, unwatch_terminal);
  add_scoped<op::deleteTerminal>(table, delete_terminal);
}

}  // namespace chepiao::api::agencies
