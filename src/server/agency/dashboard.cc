#include "server/agency/dashboard.h"

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "server/agency/dashboard_tasks.h"
#include "server/agency/task_access.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kLowBalancesShown = std::size_t{5};
constexpr auto kCallbacksCounted = std::size_t{100};

boost::json::value own_balance_json(asking const& a) {
  auto const records = a.all.back.now();
  if (records->members->find(a.who) == nullptr) {
    return nullptr;
  }
  auto const funds = a.all.tasks.money().balance(a.who);
  return boost::json::object{{"balance", offices::to_text(funds.cash)},
                             {"held", offices::to_text(funds.held)},
                             {"credit", offices::to_text(funds.credit)},
                             {"low", funds.cash < records->low_balance_of(a.who)}};
}

std::vector<agency::office_no> visible_offices(asking const& a, offices::records const& records) {
  if (!is_for_staff(a)) {
    return records.offices_of(a.who, a.all.with.time.now());
  }
  auto out = std::vector<agency::office_no>{};
  for (auto const* const office : records.offices_within(a.over)) {
    out.push_back(office->number);
  }
  return out;
}

std::vector<offices::terminal const*> visible_terminals(asking const& a,
                                                        offices::records const& records) {
  if (is_for_staff(a)) {
    return records.terminals_within(a.over);
  }
  auto out = std::vector<offices::terminal const*>{};
  for (auto const office : visible_offices(a, records)) {
    auto const terminals = records.terminals->of(office);
    out.insert(out.end(), terminals.begin(), terminals.end());
  }
  return out;
}

// Disabled terminals do not count: nobody expects them online.
result<boost::json::value> offices_json(asking const& a) {
  struct office_load {
    std::uint64_t terminals = 0;
    std::uint64_t online = 0;
    std::uint64_t busy = 0;
  };
  auto const records = a.all.back.now();
  auto loads = std::map<agency::office_no, office_load>{};
  for (auto const office : visible_offices(a, *records)) {
    loads.try_emplace(office);
  }
  auto online = std::map<agency::terminal_id, bool>{};  // and whether it is busy
  for (auto const& row : a.all.tasks.terminals().list()) {
    if (row.is_online) {
      online.emplace(row.id, row.running > 0);
    }
  }
  for (auto const* const terminal : visible_terminals(a, *records)) {
    if (terminal->details.terms.mode == agency::terminal_mode::disabled) {
      continue;
    }
    auto& load = loads[terminal->details.terms.office];
    ++load.terminals;
    if (auto const found = online.find(terminal->id); found != online.end()) {
      ++load.online;
      load.busy += found->second ? 1U : 0U;
    }
  }
  auto out = boost::json::array{};
  for (auto const& [number, load] : loads) {
    auto const* const office = records->offices->find(number);
    out.push_back(boost::json::object{{"office", number.text()},
                                      {"name", office != nullptr ? office->name : ""},
                                      {"terminals", load.terminals},
                                      {"online", load.online},
                                      {"busy", load.busy}});
  }
  return out;
}

result<boost::json::value> low_balances_json(asking const& a) {
  auto const records = a.all.back.now();
  auto users = boost::json::array{};
  auto total = std::uint64_t{0};
  for (auto const& row : a.all.tasks.money().low_balances()) {
    auto const* const member = records->members->find(row.user);
    if (member == nullptr || member->status != offices::member_status::active ||
        !a.over.covers(member->where)) {
      continue;
    }
    if (++total <= kLowBalancesShown) {
      users.push_back(boost::json::object{{"user", member->username},
                                          {"balance", offices::to_text(row.cash)},
                                          {"low_balance", offices::to_text(row.mark)}});
    }
  }
  return boost::json::object{{"total", total}, {"users", std::move(users)}};
}

result<boost::json::value> callback_health_json(asking const& a) {
  auto const whose = TRY(circle_of(a));
  auto const count = [&](bureau::callback_state state) {
    return a.all.tasks.callbacks()
        .list({.users = whose.users, .state = state}, {.limit = kCallbacksCounted})
        .rows.size();
  };
  return boost::json::object{{"waiting", count(bureau::callback_state::waiting)},
                             {"given_up", count(bureau::callback_state::given_up)},
                             {"stopped", count(bureau::callback_state::stopped)},
                             {"counted_to", kCallbacksCounted}};
}

template <typename Make>
result<boost::json::value> dashboard_section(asking const& a,
                                             std::string_view own,
                                             std::string_view staff,
                                             Make make) {
  auto const allowed = with_permission(a, own, staff);
  if (!allowed) {
    return nullptr;
  }
  return boost::json::value(TRY(make(*allowed)));
}

}  // namespace

result<told> get_agency_dashboard(asking const& a) {
  auto out = boost::json::object{{"balance", own_balance_json(a)}, {"low_balances", nullptr}};
  if (is_for_staff(a)) {
    out["low_balances"] = TRY(dashboard_section(a, {}, "listMembers", low_balances_json));
  }
  out["tasks"] = TRY(dashboard_section(a, "listTasks", "listAgencyTasks", task_figures_json));
  out["offices"] = TRY(dashboard_section(a, "listOwnOffices", "listTerminals", offices_json));
  out["callbacks"] =
      TRY(dashboard_section(a, "listCallbacks", "listMemberCallbacks", callback_health_json));
  return told{.body = std::move(out)};
}

}  // namespace chepiao::api::cloud
