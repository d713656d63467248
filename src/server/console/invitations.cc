// Staff invite colleagues into a role, and the colleagues accept.

#include <cstdint>
#include <exception>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "contract/invitations.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/customer.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/staff_invitations.h"
#include "identity/audit_log/logbook.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "platform/text/scan.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

bool can_email_invitations(request_context const& c) {
  return c.mail != nullptr && !c.accounts.checkouts().site().empty();
}

contract::StaffInvitation invitation_json(request_context const& c, staff_invitation const& shown) {
  auto const state = c.accounts.access().book();
  auto const offered = state->roles().find(shown.role);
  auto const exists = offered != state->roles().end();
  return {.invitation_id = shown.number,
          .email = shown.email,
          .role = shown.role,
          .role_zh = exists ? offered->second.title_zh : shown.role,
          .role_en = exists ? offered->second.title_en : shown.role,
          .scope = shown.where.text(),
          .until = c.local(shown.until),
          .invited_by = c.accounts.username_of(shown.inviter).value_or(""),
          .emailed = shown.is_emailed,
          .expires_at = c.local(shown.expires_at),
          .expired = shown.expires_at <= c.time.now()};
}

result<contract::IssuedInvitation> deliver_invitation(request_context const& c,
                                                      issued_invitation const& issued) {
  auto const& invitation = issued.invitation;
  auto const shown = invitation_json(c, invitation);
  // Browsers do not send the fragment, so the token reaches no access log.
  auto const link = c.accounts.checkouts().site() + "/console/invitation#token=" + issued.token;
  if (!invitation.is_emailed) return contract::IssuedInvitation{.invitation = shown, .link = link};
  auto const email = outbound::letter{
      .to = invitation.email,
      .in = invitation.language,
      .kind = outbound::letter_kind::staff_invitation,
      .facts = {
          {"inviter", shown.invited_by},
          {"operator", c.schedule.name.empty() ? c.accounts.checkouts().site() : c.schedule.name},
          {"role", invitation.language == language::zh ? shown.role_zh : shown.role_en},
          {"link", link},
          {"days", std::to_string(staff_invitations::kLifetime.count())}}};
  TRY(await_result<void>([&](auto done) { c.mail->post(email, std::move(done)); }));
  return contract::IssuedInvitation{.invitation = shown};
}

result<contract::StaffInvitations> list_invitations(request_context const& c) {
  return contract::StaffInvitations{
      .invitations = contract::list_of(c.accounts.invitations().pending(),
                                       [&](auto const& each) { return invitation_json(c, each); }),
      .sends_email = can_email_invitations(c)};
}

result<contract::IssuedInvitation> invite_staff(request_context const& c,
                                                contract::NewInvitation const& body) {
  auto const where = scope::parse(body.scope.value_or("/"));
  if (!where) return refuse(refusal_code::invalid_field, "scope");
  auto invitation =
      staff_invitation{.email = body.email,
                       .role = body.role,
                       .where = *where,
                       .language = language_from_code<outbound::language>(body.language),
                       .inviter = c.caller,
                       .is_emailed = can_email_invitations(c)};
  if (body.until) invitation.until = body.until->at;
  auto const issued = TRY(c.accounts.invitations().invite(std::move(invitation)));
  return deliver_invitation(c, issued);
}

std::uint64_t invitation_in_path(request_context const& c) {
  return parse_integer<std::uint64_t>(c.path()).value_or(0);
}

result<contract::IssuedInvitation> resend_invitation(request_context const& c,
                                                     contract::ResendInvitationBody const& body) {
  auto const is_emailed = !body.as_link.value_or(false) && can_email_invitations(c);
  auto const issued =
      TRY(c.accounts.invitations().renew(invitation_in_path(c), c.caller, is_emailed));
  return deliver_invitation(c, issued);
}

result<void> revoke_invitation(request_context const& c) {
  return c.accounts.invitations().revoke(invitation_in_path(c), c.caller);
}

result<contract::InvitationPreview> preview_invitation(request_context const& c,
                                                       contract::InvitationToken const& body) {
  auto const found = TRY(c.accounts.invitations().find_usable(body.token));
  return contract::InvitationPreview{
      .invitation = invitation_json(c, found),
      .has_account = c.accounts.invitations().has_account(found.email)};
}

// The audit log cannot be erased, so it gets no address.
std::string audited_invitation(boost::json::value shown) {
  shown.as_object().erase("email");
  return boost::json::serialize(shown);
}

std::string audited_invitation(request_context const& c, staff_invitation const& invitation) {
  return audited_invitation(boost::json::parse(contract::to_json(invitation_json(c, invitation))));
}

std::string invitation_snapshot(request_context const& c) {
  auto const found = c.accounts.invitations().find(invitation_in_path(c));
  return found ? audited_invitation(c, *found) : "";
}

std::string issued_invitation_summary(http::response const& response) {
  return audited_invitation(boost::json::parse(response.content()).at("invitation"));
}

// The role is granted whether or not the entry can be written, so the response says so either way.
contract::Account record_acceptance(request_context const& c, staff_invitation const& accepted) {
  auto const account = accepted.account.value_or(account_id{});
  try {
    c.audit_log.write({.at = c.time.now(),
                       .who = account,
                       .peer = c.request.peer,
                       .what = "POST " + std::string{c.operation.pattern},
                       .asked = {},
                       .status = c.operation.status,
                       .outcome = audited_invitation(c, accepted)});
  } catch (std::exception const& e) {
    report_failure("logging an accepted invitation", e);
  }
  return {.account_id = customer_id_text(account),
          .username = c.accounts.username_of(account).value_or("")};
}

result<contract::Account> accept_invitation(request_context const& c,
                                            contract::AcceptInvitationBody const& body) {
  auto const accepted =
      TRY(c.accounts.invitations().accept(body.token, body.username, body.password));
  return record_acceptance(c, accepted);
}

result<contract::Account> accept_own_invitation(request_context const& c,
                                                contract::InvitationToken const& body) {
  auto const accepted = TRY(c.accounts.invitations().accept_as(body.token, c.caller));
  return record_acceptance(c, accepted);
}

}  // namespace

void add_invitation_endpoints(endpoint_table& table) {
  table.add<op::listInvitations>(list_invitations);
  table.add<op::inviteStaff>(invite_staff, {.summary = issued_invitation_summary});
  table.add<op::resendInvitation>(resend_invitation, {invitation_snapshot});
  table.add<op::revokeInvitation>(revoke_invitation, {invitation_snapshot});
  table.add<op::previewInvitation>(preview_invitation);
  table.add<op::acceptInvitation>(accept_invitation);
  table.add<op::acceptOwnInvitation>(accept_own_invitation);
}

}  // namespace chepiao::api::console
