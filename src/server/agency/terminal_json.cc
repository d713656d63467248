#include "server/agency/terminal_json.h"

#include <algorithm>
#include <optional>

#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "server/agency/access.h"
#include "server/agency/fields.h"

namespace chepiao::api::agencies {
namespace {

std::optional<instant> newest_screen_at(agency_cloud const& all, agency::terminal_id id) {
  auto const images = all.images.list(id);
  return std::max(all.back.watch.last_screen_at(id),
                  images.empty() ? std::nullopt : std::optional{images.front().at()});
}

optional_text assignee_name(request_context const& c, account_id who) {
  if (who == account_id{}) return std::nullopt;
  auto const member = member_name(c, who);  // from memory; staff need not be members
  return contract::unless_empty(member.empty() ? c.accounts.username_of(who).value_or("") : member);
}

}  // namespace

result<offices::terminal> terminal_in(request_context const& c, deleted_terminals deleted) {
  auto const records = c.agencies->back.now();
  auto const id = id_in<agency::terminal_id>(c.path());
  auto const* const found = id ? records->terminals->find_or_deleted(*id) : nullptr;
  if (found == nullptr || (found->deleted_at && deleted == deleted_terminals::hidden)) {
    return refuse(refusal_code::not_found);
  }
  if (!records->administers(caller_reach(c), found->id)) return refuse(refusal_code::not_found);
  return *found;
}

terminal_work work_by_terminal(request_context const& c) {
  auto out = terminal_work{};
  for (auto const& each : c.agencies->tasks.terminals().list()) {
    out.emplace(each.id, each);
  }
  return out;
}

std::string_view terminal_status(offices::terminal const& t, bureau::terminal_row const& work) {
  auto const mode = t.details.terms.mode;
  if (t.deleted_at) return "deleted";
  if (mode == agency::terminal_mode::disabled) return "disabled";
  if (!work.is_online) return "offline";
  if (mode == agency::terminal_mode::quiet) return "quiet";
  return work.running > 0 ? "busy" : "online";
}

contract::AgencyTerminal terminal_json(request_context const& c,
                                       offices::terminal const& t,
                                       bureau::terminal_row const& work) {
  auto const& d = t.details;
  auto const seen = c.agencies->back.watch.last_of(t.id);
  auto const facts = seen ? seen->facts : offices::terminal_facts{};
  return {.terminal_id = text_of(t.id),
          .office = d.terms.office.text(),
          .office_kind = offices::name_of(c.agencies->back.now()->offices->kind_of(d.terms.office)),
          .pid = d.pid,
          .name = d.name,
          .kind = d.kind,
          .remark = d.remark,
          .group = d.group,
          .types = task_type_names(d.terms.types),
          .slots = d.terms.slots,
          .queue = d.terms.queue_max,
          .weight = d.terms.weight,
          .mode = offices::name_of(d.terms.mode),
          .simple = d.terms.is_simple,
          .features = contract::list_of(offices::feature_names(d.terms.features)),
          .addresses = contract::list_of(d.addresses.texts()),
          .enrolled = !t.secret.current.empty(),
          .status = terminal_status(t, work),
          .online = work.is_online,
          .waiting = work.waiting,
          .running = work.running,
          .done = work.done,
          .failed = work.failed,
          .produced = work.produced,
          .ticketed = work.ticketed,
          .seen_at = time_json(c, seen ? std::optional{seen->seen_at} : std::nullopt),
          .screen_at = time_json(c, newest_screen_at(*c.agencies, t.id)),
          .version = facts.version,
          .system = facts.system,
          .cpu = facts.cpu,
          .memory = facts.memory,
          .disk = facts.disk,
          .commands = facts.commands,
          .administrator = assignee_name(c, d.terms.assigned.administrator),
          .user = assignee_name(c, d.terms.assigned.user)};
}

contract::AgencyTerminal terminal_json(request_context const& c, agency::terminal_id id) {
  return terminal_json(c, *c.agencies->back.now()->terminals->find_or_deleted(id),
                       c.agencies->tasks.terminals().find(id).value_or(bureau::terminal_row{}));
}

}  // namespace chepiao::api::agencies
