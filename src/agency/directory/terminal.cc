#include "agency/directory/terminal.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "agency/directory/task_names.h"
#include "platform/base/enum_table.h"

namespace chepiao::offices {
namespace {

constexpr auto kModes = std::to_array<std::pair<agency::terminal_mode, std::string_view>>(
    {{agency::terminal_mode::active, "active"},
     {agency::terminal_mode::quiet, "quiet"},
     {agency::terminal_mode::disabled, "disabled"}});

}  // namespace

std::string_view name_of(agency::terminal_mode mode) {
  return enum_entry(kModes, mode).second;
}

std::optional<agency::terminal_mode> terminal_mode_named(std::string_view name) {
  auto const at = std::ranges::find(kModes, name, [](auto const& each) { return each.second; });
  return at == kModes.end() ? std::nullopt : std::optional{at->first};
}

description described(terminal_details const& t) {
  return {{.name = "office", .value = std::string{t.terms.office.text()}},
          {.name = "pid", .value = t.pid},
          {.name = "name", .value = t.name},
          {.name = "kind", .value = t.kind},
          {.name = "remark", .value = t.remark, .is_private = true},
          {.name = "group", .value = t.group},
          {.name = "types", .value = words_of(t.terms.types)},
          {.name = "slots", .value = fmt::to_string(t.terms.slots)},
          {.name = "queue", .value = fmt::to_string(t.terms.queue_max)},
          {.name = "weight", .value = fmt::to_string(t.terms.weight)},
          {.name = "mode", .value = std::string{name_of(t.terms.mode)}},
          {.name = "simple", .value = words_of(t.terms.is_simple)},
          {.name = "administrator", .value = words_of(t.terms.assigned.administrator)},
          {.name = "user", .value = words_of(t.terms.assigned.user)},
          {.name = "addresses", .value = words_of(t.addresses.texts())}};
}

terminal const* terminal_book::find(agency::terminal_id id) const {
  auto const at = terminals.find(id);
  return at == terminals.end() ? nullptr : &at->second;
}

terminal const* terminal_book::find(agency::office_no office, std::string const& pid) const {
  auto const at = by_pid.find({office, pid});
  return at == by_pid.end() ? nullptr : find(at->second);
}

terminal const* terminal_book::find_or_deleted(agency::terminal_id id) const {
  auto const at = deleted.find(id);
  return at == deleted.end() ? find(id) : &at->second;
}

std::vector<terminal const*> terminal_book::of(agency::office_no office) const {
  auto out = std::vector<terminal const*>{};
  for (auto at = by_pid.lower_bound({office, {}}); at != by_pid.end() && at->first.first == office;
       ++at) {
    out.push_back(find(at->second));
  }
  return out;
}

bool terminal_book::serves(terminal const& t, account_id user) const {
  auto const key = std::pair{t.details.terms.office, user};
  return t.details.terms.assigned.serves(
      user, assigned_users.contains(key) || assigned_administrators.contains(key));
}

std::vector<terminal const*> terminal_book::serving(account_id user,
                                                    agency::office_no office) const {
  auto out = of(office);
  std::erase_if(out, [&](terminal const* each) { return !serves(*each, user); });
  return out;
}

std::vector<terminal const*> terminal_book::assigned_to(account_id who) const {
  auto out = std::vector<terminal const*>{};
  for (auto const& [id, each] : terminals) {
    if (each.details.terms.assigned.names(who)) out.push_back(&each);
  }
  return out;
}

void terminal_book::drop(agency::terminal_id id) {
  if (auto const* const old = find(id)) {
    auto const& terms = old->details.terms;
    by_pid.erase({terms.office, old->details.pid});
    assigned_administrators.extract({terms.office, terms.assigned.administrator});
    assigned_users.extract({terms.office, terms.assigned.user});
    terminals.erase(id);
  }
}

void terminal_book::put(terminal next) {
  drop(next.id);
  auto const office = next.details.terms.office;
  auto const [administrator, user] = next.details.terms.assigned;
  if (administrator != account_id{}) assigned_administrators.emplace(office, administrator);
  if (user != account_id{}) assigned_users.emplace(office, user);
  by_pid.insert_or_assign({next.details.terms.office, next.details.pid}, next.id);
  terminals.insert_or_assign(next.id, std::move(next));
}

}  // namespace chepiao::offices
