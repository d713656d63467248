#include "agency/dispatch/placement.h"

#include <algorithm>
#include <limits>
#include <tuple>

namespace chepiao::agency {
namespace {

// Terminals that nobody has timed yet are taken for as quick as this, in milliseconds.
constexpr auto kUnknownPace = std::uint64_t{1'000};

bool may_work_there(terminal_row const& terminal, errand const& e) {
  auto const office = terminal.terms.office;
  return e.mode == task_mode::verify ? office == e.office
                                     : std::ranges::binary_search(e.wish.target.offices, office);
}

bool is_capable(terminal_row const& terminal, errand const& e) {
  if (!terminal.serves(e.wish.user) || !terminal.terms.has_features(e.wish.needs)) return false;
  return terminal.can_do(e.wish.type) && !(terminal.terms.is_simple && e.mode == task_mode::verify);
}

// Of the right office and, if any are named, one of those: what is left to ask.
bool fits(terminal_row const& terminal, errand const& e) {
  auto const group = e.wish.target.group;
  return is_capable(terminal, e) && (e.mode == task_mode::verify || group == terminal_group{} ||
                                     group == terminal.terms.group);
}

template <typename Visit>
bool all_offices(errand const& e, Visit const& visit) {
  return e.mode == task_mode::verify ? visit(e.office)
                                     : std::ranges::all_of(e.wish.target.offices, visit);
}

bool names_terminals(errand const& e) {
  return e.mode == task_mode::execute && !e.wish.target.terminals.empty();
}

// Calls visit(terminal) for those that suit the errand, until it returns false. `with_room`: only
// for those that have room.
template <typename Visit>
void visit_suited(book const& b, errand const& e, bool with_room, Visit const& visit) {
  auto const visit_one = [&](terminal_row const* each) {
    return (with_room && !each->has_room()) || !fits(*each, e) || visit(*each);
  };
  if (names_terminals(e)) {
    for (auto const id : e.wish.target.terminals) {
      auto const* const each = b.terminals.find(id);
      if (each != nullptr && may_work_there(*each, e) && !visit_one(each)) break;
    }
    return;
  }
  all_offices(e, [&](office_no office) {
    auto const& there = b.terminals.at(office);
    return (with_room && there.turns.empty()) || std::ranges::all_of(there.terminals, visit_one);
  });
}

std::uint64_t score(terminal_row const& terminal, accept_task const& wish) {
  switch (wish.choose_by) {
    case strategy::round_robin:
      return terminal.given;
    case strategy::least_tasks:
      return terminal.load();
    case strategy::load_balance: {
      // At most 117 tasks, an hour each, four times that if all fails: far below 64 bits.
      auto const known = std::uint64_t{terminal.pace[pace_index(wish.type)]};
      auto const pace = known == 0 ? kUnknownPace : known;
      return (terminal.load() + 1) * pace * (1'024 + 3 * std::uint64_t{terminal.failing}) * 100 /
             terminal.terms.weight;
    }
  }
  return 0;
}

// Apart from who is shunned.
struct candidates {
  std::size_t with_room = 0;  // at the offices
  std::optional<preference> best;
  std::optional<preference> free;  // the best of those that would begin at once
};

void improve(std::optional<preference>& best, preference const& other) {
  best = best ? std::min(*best, other) : other;
}

terminal_row const* first_of(rota const& list, errand const& e) {
  auto const found = std::ranges::find_if(list, [&](auto const& each) {
    return each.second->id != e.shunned && fits(*each.second, e);
  });
  return found == list.end() ? nullptr : found->second;
}

// Terminals stand in order already: nobody looks at all of them.
candidates by_rota(book const& b, errand const& e) {
  auto out = candidates{};
  auto const improve_by = [&](std::optional<preference>& best, rota const& list) {
    if (auto const* const first = first_of(list, e)) {
      improve(best, preference{score(*first, e.wish), first->given, first->id});
    }
  };
  all_offices(e, [&](office_no office) {
    auto const& there = b.terminals.at(office);
    out.with_room += there.turns.size();
    improve_by(out.best, e.wish.choose_by == strategy::least_tasks ? there.loads : there.turns);
    improve_by(out.free, there.free);
    return true;
  });
  return out;
}

candidates by_score(book const& b, errand const& e) {
  auto out = candidates{};
  visit_suited(b, e, true, [&](terminal_row const& each) {
    ++out.with_room;
    if (each.id != e.shunned) {
      auto const mine = preference{score(each, e.wish), each.given, each.id};
      improve(out.best, mine);
      if (each.is_free()) {
        improve(out.free, mine);
      }
    }
    return true;
  });
  return out;
}

// Locked to this terminal it would be begun after a task of somebody else, though others may ask
// before, and its user was not served in this round.
bool would_wait_too_long(book const& b, terminal_row const& there, errand const& e) {
  if (there.is_free() || (names_terminals(e) && e.wish.target.terminals.size() == 1)) {
    return false;
  }
  auto const is_anothers = [&](task_id id) { return b.tasks.find(id)->wish().user != e.wish.user; };
  auto const line = b.lines.find(there.terms.office);
  return (line == b.lines.end() || line->second.is_due(e.wish.user)) &&
         (std::ranges::any_of(there.running, is_anothers) ||
          std::ranges::any_of(there.queued, is_anothers));
}

// Nobody else can do it, and it has room.
bool is_last_resort(book const& b, errand const& e) {
  auto has_room = false;
  visit_suited(b, e, true, [&](terminal_row const& each) {
    has_room = has_room || each.id == e.shunned;
    return !has_room;
  });
  return has_room && !another_could(b, e);
}

}  // namespace

errand errand_of(task_row const& row) {
  return {row.wish(), row.next_mode(), row.office, row.shunned};
}

bool may_do(terminal_row const& terminal, errand const& e) {
  return is_capable(terminal, e) && may_work_there(terminal, e);
}

bool another_could(book const& b, errand const& e) {
  auto found = false;
  visit_suited(b, e, false, [&](terminal_row const& each) {
    found = each.id != e.shunned && each.is_serving();
    return !found;
  });
  return found;
}

std::optional<task_assigned> place(book const& b, task_id task, errand const& e) {
  auto const is_in_order = e.wish.choose_by != strategy::load_balance && !names_terminals(e);
  auto const found = is_in_order ? by_rota(b, e) : by_score(b, e);
  auto chosen = found.best;
  if (chosen && would_wait_too_long(b, *b.terminals.find(std::get<terminal_id>(*chosen)), e)) {
    chosen = found.free;
  }
  if (!chosen && !found.best && e.shunned != terminal_id{} && is_last_resort(b, e)) {
    auto const& there = *b.terminals.find(e.shunned);
    chosen = preference{score(there, e.wish), there.given, there.id};
  }
  if (!chosen) {
    return std::nullopt;
  }
  constexpr auto kMost = std::size_t{std::numeric_limits<std::uint16_t>::max()};
  return task_assigned{.task = task,
                       .terminal = std::get<terminal_id>(*chosen),
                       .mode = e.mode,
                       .candidates = static_cast<std::uint16_t>(std::min(found.with_room, kMost)),
                       .score = std::get<0>(*chosen)};
}

}  // namespace chepiao::agency
