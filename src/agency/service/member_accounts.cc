#include "agency/service/member_accounts.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <tuple>
#include <utility>

#include "agency/directory/member_refusals.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/task_permission.h"
#include "identity/accounts/common_passwords.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/form.h"
#include "identity/accounts/personal_data.h"
#include "platform/base/await_result.h"

namespace chepiao::agency {
namespace {

offices::editor office_grantor(api::agency_cloud& service, account_id editor) {
  return {.who = editor,
          .over = offices::reach_of(*service.with.people.access().book(), editor,
                                    permission_of("grantOffice"), service.with.time.now())};
}

result<void> check_grantable_offices(api::agency_cloud& service,
                                     member_rights const& rights,
                                     account_id editor) {
  auto const grantor = office_grantor(service, editor);
  auto const records = service.back.now();
  for (auto const number : rights.offices) {
    if (!offices::may_grant_office(*records, number, grantor, service.with.time.now()) ||
        !grantor.over.covers(rights.where)) {
      return refuse(refusal_code::not_found, "offices");
    }
  }
  return {};
}

// An existing grant keeps its end date and remark.
result<void> grant_missing_offices(api::agency_cloud& service,
                                   account_id user,
                                   member_rights const& rights,
                                   account_id editor) {
  auto const grantor = office_grantor(service, editor);
  for (auto const number : rights.offices) {
    if (service.back.now()->offices->find(user, number) == nullptr) {
      TRY(service.back.offices.grant({.user = user, .office = number}, grantor));
    }
  }
  return {};
}

give_role administrator_role_for(offices::member const& member) {
  return {.username = member.username,
          .role = std::string{kAdministratorRole},
          .where = member.where,
          .membership_of = [where = member.where](account_id) { return where; }};
}

// The role comes last, because an account that has one cannot be erased if a step fails.
result<void> enrol_new_account(api::agency_cloud& service,
                               offices::member const& member,
                               new_member const& request,
                               offices::editor const& editor) {
  TRY(service.back.members.add(member, editor));
  TRY(apply_member_limits(service, member, editor.who));
  TRY(grant_missing_offices(service, member.account, request.rights, editor.who));
  if (request.is_administrator) {
    TRY(await_result<std::uint64_t>([&](auto done) {
      service.with.people.access().change(administrator_role_for(member), editor.who,
                                          std::move(done));
    }));
  }
  return {};
}

bool has_office_beyond(offices::records const& records,
                       account_id user,
                       offices::editor const& editor) {
  return std::ranges::any_of(records.offices->offices, [&](auto const& entry) {
    auto const& [number, office] = entry;
    return (office.buyer == user && !editor.over.covers(office.where)) ||
           (records.offices->find(user, number) != nullptr &&
            !offices::controls_grant(records, user, number, editor));
  });
}

bool has_terminal_beyond(api::agency_cloud& service, account_id user, offices::reach const& reach) {
  auto const records = service.back.now();
  auto const theirs = offices::reach_of(*service.with.people.access().book(), user,
                                        permission_of("listTerminals"), service.with.time.now());
  auto const is_beyond = [&](auto const* each) { return !records->administers(reach, each->id); };
  return std::ranges::any_of(records->terminals_within(theirs), is_beyond) ||
         std::ranges::any_of(records->terminals->assigned_to(user), is_beyond);
}

result<void> set_account_disabled(api::agency_cloud& service,
                                  account_id account,
                                  bool disabled,
                                  account_id editor) {
  return await_result<void>([&](auto done) {
    service.with.people.customers().set_disabled(editor, account, disabled, std::move(done));
  });
}

}  // namespace

result<account_id> create_member(api::agency_cloud& service,
                                 new_member request,
                                 offices::editor const& editor) {
  auto& people = service.with.people;
  auto member = offices::member{.username = normal_username(request.account.username),
                                .where = request.rights.where,
                                .status = offices::member_status::active,
                                .types = request.rights.types,
                                .is_granted = true,
                                .is_managed = true,
                                .contact = request.contact};
  if (!editor.over.covers(member.where)) return refuse(refusal_code::not_allowed, "scope");
  TRY(check_granted_types(service, nullptr, member, editor.who));
  TRY(check_grantable_offices(service, request.rights, editor.who));
  if (request.is_administrator &&
      !check(administrator_role_for(member), account_id{}, *people.access().book(), editor.who,
             service.with.time.now())) {
    return refuse(refusal_code::not_allowed, "administrator");
  }
  if (request.is_administrator) {
    TRY(check_staff_password(request.account.password, member.username));
  }
  member.account = TRY(await_result<account_id>(
      [&](auto done) { people.customers().create(std::move(request.account), std::move(done)); }));
  if (auto const enrolled = enrol_new_account(service, member, request, editor); !enrolled) {
    // Frees the name for another attempt.
    std::ignore = await_result<void>(
        [&](auto done) { people.personal().erase(member.account, std::move(done)); });
    std::ignore = service.back.members.forget(member.account);
    return std::unexpected{enrolled.error()};
  }
  return member.account;
}

result<offices::change> approve_member(api::agency_cloud& service,
                                       offices::member const& member,
                                       member_rights const& rights,
                                       offices::editor const& editor) {
  auto next = member;
  next.where = rights.where;
  next.types = rights.types;
  next.is_granted = true;
  if (next.status == offices::member_status::waiting) {
    next.status = offices::member_status::active;
  }
  if (!editor.over.covers(next.where)) return refuse(refusal_code::not_allowed, "scope");
  TRY(check_granted_types(service, &member, next, editor.who));
  TRY(check_grantable_offices(service, rights, editor.who));
  auto change = TRY(save_member(service, next, &member, editor));
  TRY(grant_missing_offices(service, member.account, rights, editor.who));
  return change;
}

result<void> check_granted_types(api::agency_cloud& service,
                                 offices::member const* before,
                                 offices::member const& after,
                                 account_id editor) {
  if (!after.is_granted) {
    return {};
  }
  auto const keeps_grant = before != nullptr && before->is_granted && before->where == after.where;
  auto const added = keeps_grant ? after.types & ~before->types : after.types;
  for (auto i = std::size_t{0}; i < added.size(); ++i) {
    if (added[i] && !roles_allow(service.with.people.access(), editor, static_cast<task_type>(i),
                                 after.where)) {
      return refuse(refusal_code::not_allowed, "types");
    }
  }
  return {};
}

result<void> check_within_reach(api::agency_cloud& service,
                                offices::member const& member,
                                offices::editor const& editor) {
  TRY(service.with.people.customers().may_manage(editor.who, member.account));
  if (has_office_beyond(*service.back.now(), member.account, editor) ||
      has_terminal_beyond(service, member.account, editor.over) ||
      !check_granted_types(service, nullptr, member, editor.who)) {
    return refuse(refusal_code::more_privileged_account);
  }
  return {};
}

bool controls_account(api::agency_cloud& service,
                      offices::member const& member,
                      account_id editor) {
  auto const& people = service.with.people;
  if (member.is_managed) {
    return true;
  }
  auto const account = people.customers().find(member.account);
  return account && account->kind == account_kind::registered &&
         people.access().may(editor, permission_of("eraseCustomer"));
}

// In both directions the flag is set while the account is disabled, so a call that was cut short
// can be repeated.
result<offices::change> set_member_enabled(api::agency_cloud& service,
                                           offices::member const& member,
                                           bool enabled,
                                           offices::editor const& editor) {
  TRY(check_within_reach(service, member, editor));
  auto const& people = service.with.people;
  auto const has_control = controls_account(service, member, editor.who);
  auto next = member;
  if (enabled) {
    // An account that the operator disabled as a customer stays so, unless the operator asks.
    auto const may_unlock =
        member.locks_account || people.access().may(editor.who, permission_of("setCustomerStatus"));
    if (has_control && may_unlock) {
      TRY(set_account_disabled(service, member.account, false, editor.who));
    } else if (people.customers().is_disabled(member.account)) {
      return refuse(refusal_code::account_disabled);
    }
    next.status = offices::member_status::active;
    next.locks_account = false;
    return service.back.members.put(next, editor);
  }
  next.status = offices::member_status::disabled;
  next.locks_account |= has_control && !people.customers().is_disabled(member.account);
  auto change = TRY(service.back.members.put(next, editor));
  if (has_control) {
    TRY(set_account_disabled(service, member.account, true, editor.who));
  }
  return change;
}

result<password_reset> reset_member_password(api::agency_cloud& service,
                                             offices::member const& member,
                                             offices::editor const& editor) {
  TRY(check_within_reach(service, member, editor));
  if (!controls_account(service, member, editor.who)) {
    return refuse(refusal_code::account_not_managed);
  }
  return await_result<password_reset>([&](auto done) {
    service.with.people.customers().reset_password(editor.who, member.account, std::move(done));
  });
}

result<void> set_member_email(api::agency_cloud& service,
                              offices::member const& member,
                              std::string email,
                              account_id editor) {
  auto& people = service.with.people;
  auto const over =
      offices::reach_of(*people.access().book(), editor, permission_of("resetMemberPassword"),
                        service.with.time.now());
  if (!over.covers(member.where)) return refuse(refusal_code::not_allowed, "email");
  TRY(check_within_reach(service, member, {.who = editor, .over = over}));
  if (!controls_account(service, member, editor)) return refuse(refusal_code::account_not_managed);
  return await_result<void>([&](auto done) {
    people.customers().set_email(editor, member.account, std::move(email), std::move(done));
  });
}

}  // namespace chepiao::agency
