#include "agency/service/directory_updates.h"

#include <chrono>
#include <cstdint>
#include <utility>

#include "agency/directory/terminal_refusals.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/settings_in_force.h"
#include "platform/base/await_result.h"

namespace chepiao::agency {

result<void> apply_member_limits(api::agency_cloud& service,
                                 offices::member const& member,
                                 account_id staff) {
  TRY(await_result<void>([&](auto done) {
    service.tasks.money().set_credit(
        {.user = member.account, .limit = member.credit, .staff = staff}, std::move(done));
  }));
  return api::cloud::tell_low_marks(service, member.account);
}

result<offices::change> save_member(api::agency_cloud& service,
                                    offices::member const& member,
                                    offices::member const* previous,
                                    offices::editor const& editor) {
  if (member.credit != fine_units{}) TRY(record_ledger_currency(service));
  auto change = TRY(service.back.members.put(member, editor));
  if (auto const applied = apply_member_limits(service, member, editor.who); !applied) {
    if (previous != nullptr) {
      TRY(service.back.members.put(*previous,
                                   {.who = editor.who, .over = offices::reach::everywhere()}));
    }
    return std::unexpected{applied.error()};
  }
  return change;
}

result<void> apply_terminal_terms(api::agency_cloud& service, terminal_id id) {
  auto const terms = service.back.now()->terminals->find_or_deleted(id)->details.terms;
  TRY(await_result<void>([&](auto done) {
    service.tasks.terminals().put({.terminal = id, .terms = terms}, std::move(done));
  }));
  auto const version =
      std::chrono::floor<seconds>(service.with.time.now()).time_since_epoch().count();
  service.tasks.terminals().set_configuration(id, static_cast<std::uint32_t>(version));
  return {};
}

result<offices::change> delete_terminal(api::agency_cloud& service,
                                        terminal_id id,
                                        offices::editor const& editor) {
  auto const retired =
      await_result<void>([&](auto done) { service.tasks.terminals().retire(id, std::move(done)); });
  if (!retired) {
    return retired.error().code == refusal_code::job_running
               ? refuse(refusal_code::terminal_has_tasks)
               : std::unexpected{retired.error()};
  }
  auto change = service.back.terminals.remove(id, editor);
  if (change) {
    service.back.watch.forget_screens(id);
    service.images.remove_all(id);
    service.screens.remove_all(id);
  }
  // Enables it again if it could not be removed, and undoes an edit that came in between.
  TRY(apply_terminal_terms(service, id));
  return change;
}

}  // namespace chepiao::agency
