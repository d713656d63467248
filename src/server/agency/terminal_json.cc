#include "server/agency/terminal_json.h"

#include <algorithm>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

std::optional<instant> newest_screen_at(agency_cloud const& all, agency::terminal_id id) {
  auto const images = all.images.list(id);
  return std::max(all.back.watch.last_screen_at(id),
                  images.empty() ? std::nullopt : std::optional{images.front().at()});
}

}  // namespace

result<offices::terminal> terminal_in(asking const& a, deleted_terminals deleted) {
  auto const records = a.all.back.now();
  auto const id = id_in<agency::terminal_id>(a.capture());
  auto const* const found = id ? records->terminals->find_or_deleted(*id) : nullptr;
  if (found == nullptr || (found->deleted_at && deleted == deleted_terminals::hidden)) {
    return refuse(refusal_code::not_found);
  }
  auto const where = records->where_is(found->details.terms.office);
  return where && a.over.covers(*where) ? result<offices::terminal>{*found}
                                        : refuse(refusal_code::not_found);
}

std::string_view terminal_status(offices::terminal const& t, bureau::terminal_row const& work) {
  auto const mode = t.details.terms.mode;
  if (t.deleted_at) return "deleted";
  if (mode == agency::terminal_mode::disabled) return "disabled";
  if (!work.is_online) return "offline";
  if (mode == agency::terminal_mode::quiet) return "quiet";
  return work.running > 0 ? "busy" : "online";
}

json::object terminal_json(agency_cloud& all,
                           offices::terminal const& t,
                           bureau::terminal_row const& work) {
  auto const& d = t.details;
  auto const seen = all.back.watch.last_of(t.id);
  auto const facts = seen ? seen->facts : offices::terminal_facts{};
  return {{"terminal_id", text_of(t.id)},
          {"office", d.terms.office.text()},
          {"office_kind", offices::name_of(all.back.now()->offices->kind_of(d.terms.office))},
          {"pid", d.pid},
          {"name", d.name},
          {"kind", d.kind},
          {"remark", d.remark},
          {"group", d.group},
          {"types", names_of(d.terms.types)},
          {"slots", d.terms.slots},
          {"queue", d.terms.queue_max},
          {"weight", d.terms.weight},
          {"mode", offices::name_of(d.terms.mode)},
          {"simple", d.terms.is_simple},
          {"addresses", json::value_from(d.addresses.texts())},
          {"enrolled", !t.secret.current.empty()},
          {"status", terminal_status(t, work)},
          {"online", work.is_online},
          {"waiting", work.waiting},
          {"running", work.running},
          {"done", work.done},
          {"failed", work.failed},
          {"produced", work.produced},
          {"ticketed", work.ticketed},
          {"seen_at", time_text(all, seen ? std::optional{seen->seen_at} : std::nullopt)},
          {"screen_at", time_text(all, newest_screen_at(all, t.id))},
          {"version", facts.version},
          {"system", facts.system},
          {"cpu", facts.cpu},
          {"memory", facts.memory},
          {"disk", facts.disk},
          {"commands", facts.commands}};
}

json::array pnrs_json(agency_cloud& all, bureau::page<bureau::terminal_pnr_row> const& found) {
  auto out = json::array{};
  for (auto const& each : found.rows) {
    out.push_back(json::object{{"pnr", each.pnr.text()},
                               {"task_id", text_of(each.task)},
                               {"tickets", each.tickets},
                               {"at", time_text(all, each.at)}});
  }
  return out;
}

json::array status_changes_json(agency_cloud& all,
                                bureau::page<bureau::terminal_event_row> const& found) {
  auto out = json::array{};
  for (auto const& each : found.rows) {
    using enum bureau::terminal_step;
    out.push_back(json::object{{"at", time_text(all, each.at)},
                               {"what", each.what == online    ? "online"
                                        : each.what == offline ? "offline"
                                                               : "changed"},
                               {"mode", offices::name_of(each.mode)}});
  }
  return out;
}

}  // namespace chepiao::api::cloud
