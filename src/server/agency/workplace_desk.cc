#include <algorithm>
#include <map>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "server/agency/endpoints.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"

// For whom and where users have tasks done: what they may name when they publish one.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

using work_of_terminals = std::map<agency::terminal_id, bureau::terminal_row>;

work_of_terminals work_now(agency_cloud& all) {
  auto out = work_of_terminals{};
  for (auto const& each : all.tasks.terminals().list()) {
    out.emplace(each.id, each);
  }
  return out;
}

bureau::terminal_row work_of(work_of_terminals const& all, agency::terminal_id id) {
  auto const at = all.find(id);
  return at == all.end() ? bureau::terminal_row{} : at->second;
}

json::object told_of(offices::terminal const& t,
                     offices::office_kind kind,
                     bureau::terminal_row const& work) {
  auto const& d = t.details;
  return {{"terminal_id", text_of(t.id)},
          {"office", d.terms.office.text()},
          {"office_kind", offices::name_of(kind)},
          {"pid", d.pid},
          {"name", d.name},
          {"group", d.group},
          {"types", names_of(d.terms.types)},
          {"mode", offices::name_of(d.terms.mode)},
          {"slots", d.terms.slots},
          {"online", work.is_online},
          {"waiting", work.waiting},
          {"running", work.running}};
}

}  // namespace

result<told> list_own_terminals(asking const& a) {
  auto const records = a.all.back.now();
  auto const work = work_now(a.all);
  auto out = json::array{};
  for (auto const office : records->offices_of(a.who, a.all.with.time.now())) {
    for (auto const* const each : records->terminals->of(office)) {
      if (each->details.terms.mode != agency::terminal_mode::disabled) {
        out.push_back(told_of(*each, records->offices->kind_of(office), work_of(work, each->id)));
      }
    }
  }
  return told{.body = json::object{{"terminals", std::move(out)}}};
}

result<told> list_own_offices(asking const& a) {
  auto const records = a.all.back.now();
  auto const work = work_now(a.all);
  auto out = json::array{};
  for (auto const number : records->offices_of(a.who, a.all.with.time.now())) {
    auto const& known = *records->offices->find(number);
    auto const* const grant = records->offices->find(a.who, number);
    auto const terminals = records->terminals->of(number);
    auto const online = std::ranges::count_if(
        terminals, [&](auto const* each) { return work_of(work, each->id).is_online; });
    out.push_back(
        json::object{{"office", number.text()},
                     {"name", known.name},
                     {"kind", offices::name_of(known.kind)},
                     {"station", known.station},
                     {"until", time_text(a.all, grant != nullptr ? grant->until : std::nullopt)},
                     {"terminals", terminals.size()},
                     {"online", online}});
  }
  return told{.body = json::object{{"offices", std::move(out)}}};
}

}  // namespace chepiao::api::cloud
