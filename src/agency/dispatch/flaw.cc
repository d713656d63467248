#include "agency/dispatch/flaw.h"

#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "agency/dispatch/placement.h"
#include "platform/base/enum_table.h"

// What must hold between any two commands.
//   tasks      The state says where a task is, and it is there and nowhere else: at all its places
//              in line, at its one terminal, among the times that are due. So none hangs.
//   leases     A task has one at most, and no two tasks the same. Running means having one.
//   simple     What a simple terminal took is never verified by a terminal.
//   money      I1 all balances sum to nothing. I2 nobody is below their credit limit. I3 what is
//              held of a user is the sum of their open holds. I4, I8 a task that is not over has
//              all of its hold, one that is over nothing; only what is done was charged, or its fee
//              if that is always due, and I5 never more than was held. I6 balances are the sums of
//              what users have. (I7, that a request asked again adds nothing, shows in I3 and in
//              the events.)
//   requests   Each leads to its task.
//   summaries  What sums up others knows how many are left, and is over when none is.
//   terminals  Their lists and counts are those of their tasks; who is online is expected to be
//              heard.

namespace chepiao::agency {
namespace {

using flaw_text = std::optional<std::string>;

// What is seen of all tasks in one pass.
struct sums {
  std::map<account_id, std::int64_t> held;
  std::map<task_id, std::size_t> parts_left;
  std::vector<lease_id> leases;
  std::array<std::size_t, kEnumCount<task_state>> in_state{};
  std::size_t queued = 0;
  std::size_t resting = 0;
  std::size_t expiring = 0;
  std::size_t line_entries = 0;
  std::size_t over = 0;
  ticketed_bookings ticketed;
};

bool is_where_it_should_be(task_row const& row) {
  auto const at = row.where;
  auto const is_execute = row.mode == task_mode::execute;
  auto const has_terminal = at == whereabouts::queued || at == whereabouts::leased;
  switch (row.state) {
    case task_state::pending:
      return at == whereabouts::in_line;
    case task_state::assigned:
      return at == whereabouts::queued && is_execute;
    case task_state::running:
      return row.sums_up() ? at == whereabouts::nowhere : at == whereabouts::leased && is_execute;
    case task_state::retry_wait:
      return at == whereabouts::resting;
    case task_state::uncertain:
      return at != whereabouts::nowhere && (!has_terminal || !is_execute);
    case task_state::manual:
    case task_state::done:
    case task_state::failed:
    case task_state::cancelled:
    case task_state::expired:
      return at == whereabouts::nowhere;
  }
  return false;
}

bool has(std::vector<task_id> const& list, task_id id) {
  return std::ranges::binary_search(list, id);
}

bool is_in_line(book const& b, task_row const& row) {
  auto everywhere = true;
  each_place(row, [&](office_no office, door at) {
    auto const line = b.lines.find(office);
    everywhere = everywhere && line != b.lines.end() &&
                 line->second.holds(row.wish().user, at, row.wish().type, entry_of(row));
  });
  return everywhere;
}

// Whether everybody who has to know where it is knows.
bool is_known_there(book const& b, task_row const& row) {
  auto const* const terminal = b.terminals.find(row.terminal);
  switch (row.where) {
    case whereabouts::nowhere:
      return true;
    case whereabouts::in_line:
      return is_in_line(b, row);
    case whereabouts::resting:
      return b.due.rests.holds(row.due, row.id());
    case whereabouts::queued:
      return terminal != nullptr && has(terminal->queued, row.id()) &&
             b.due.queues.holds(row.due, row.id());
    case whereabouts::leased:
      return terminal != nullptr && has(terminal->running, row.id()) &&
             b.due.leases.holds(row.due, row.id());
  }
  return false;
}

flaw_text money_flaw(task_row const& row) {
  auto const price = row.wish().fee + row.wish().fare_most;
  if (!is_over(row.state)) {
    if (row.held != price) return "does not have its hold";
    if (row.captured != fine_units{}) return "was charged before it was over";
    return std::nullopt;
  }
  if (row.held != fine_units{}) return "is over and has a hold";
  auto const fee = row.owes_fee(row.state) ? row.wish().fee : fine_units{};
  if (row.state != task_state::done && row.captured > fee) return "was charged for nothing";
  if (row.captured > price && !holds_fare(row.wish().type)) {
    return "was charged more than was held";
  }
  if (row.captured < fee) return "was not charged";
  return std::nullopt;
}

flaw_text task_flaw(book const& b, task_row const& row) {
  if (!is_where_it_should_be(row)) return "is not where its state says";
  if (!is_known_there(b, row)) return "is not known where it is";
  if (row.was_taken_by_simple() && row.state == task_state::uncertain) {
    return "waits to be verified after a simple terminal took it";
  }
  if (row.can_expire() && !b.due.deadlines.holds(row.wish().deadline, row.id())) {
    return "has a deadline that nobody watches";
  }
  if (std::to_underlying(row.id()) >= b.next_task ||
      std::to_underlying(row.lease) >= b.next_lease) {
    return "has an id or a lease from the future";
  }
  if (!row.what.part_of && b.requests.find(row.wish().request) != row.id()) {
    return "is not what its request leads to";
  }
  if (row.what.part_of && !is_over(row.state)) {
    auto const* const whole = b.tasks.find(*row.what.part_of);
    if (whole == nullptr || is_over(whole->state)) return "is part of what is over";
  }
  return money_flaw(row);
}

void add_to(sums& all, task_row const& row) {
  all.held[row.wish().user] += count(row.held);
  all.in_state[index_of(row.state)] += row.sums_up() ? 0 : 1;
  all.queued += row.where == whereabouts::queued ? 1 : 0;
  all.resting += row.where == whereabouts::resting ? 1 : 0;
  all.expiring += row.can_expire() ? 1 : 0;
  all.over += is_over(row.state) ? 1 : 0;
  all.ticketed.add(row);
  if (row.where == whereabouts::leased) {
    all.leases.push_back(row.lease);
  }
  if (row.where == whereabouts::in_line) {
    each_place(row, [&](office_no, door) { ++all.line_entries; });
  }
  if (row.what.part_of && !is_over(row.state)) {
    ++all.parts_left[*row.what.part_of];
  }
}

flaw_text funds_flaw(book const& b, sums const& all) {
  auto cash = std::int64_t{0};
  auto held = std::int64_t{0};
  for (auto const& [user, own] : b.money.users()) {
    auto const open = all.held.find(user);
    if (count(own.held) != (open == all.held.end() ? 0 : open->second)) {
      return fmt::format("user {}: held is not the sum of open holds", std::to_underlying(user));
    }
    if (count(own.cash) < -count(own.credit) && !b.money.was_overdrawn(user)) {
      return fmt::format("user {} is below the credit limit", std::to_underlying(user));
    }
    cash += count(own.cash);
    held += count(own.held);
  }
  auto total = std::int64_t{0};
  for (auto i = 0; i < kFunds; ++i) {
    total += count(b.money.balance(static_cast<fund>(i)));
  }
  if (total != 0) return "balances do not sum to nothing";
  if (cash != count(b.money.balance(fund::cash)) || held != count(b.money.balance(fund::held))) {
    return "what users have is not what the books say";
  }
  return std::nullopt;
}

flaw_text terminals_flaw(book const& b, sums const& all) {
  auto queued = std::size_t{0};
  auto running = std::size_t{0};
  auto online = std::size_t{0};
  auto with_room = std::map<office_no, std::size_t>{};
  auto free = std::map<office_no, std::size_t>{};
  for (auto const& [id, row] : b.terminals.all()) {
    queued += row.queued.size();
    running += row.running.size();
    online += row.is_online ? 1 : 0;
    with_room[row.terms.office] += row.has_room() ? 1 : 0;
    free[row.terms.office] += row.is_free() ? 1 : 0;
    if ((row.in_turns && std::get<0>(*row.in_turns) != row.given) ||
        (row.in_loads && std::get<0>(*row.in_loads) != row.load())) {
      return fmt::format("terminal {} stands somewhere else", std::to_underlying(id));
    }
    if (row.is_online && !b.due.silences.holds(row.heard_at + b.rules.silent_after, id)) {
      return fmt::format("terminal {} is online and nobody listens", std::to_underlying(id));
    }
  }
  for (auto const& [office, expected] : with_room) {
    auto const& there = b.terminals.at(office);
    if (there.turns.size() != expected || there.loads.size() != expected ||
        there.free.size() != free.at(office)) {
      return fmt::format("office {}: terminals with room are miscounted", office.text());
    }
  }
  if (queued != all.queued || b.due.queues.size() != queued)
    return "a queue holds what is elsewhere";
  if (running != all.leases.size() || b.due.leases.size() != running) {
    return "a terminal is at work on what is elsewhere";
  }
  return online == b.due.silences.size() ? flaw_text{} : "who is offline is listened for";
}

flaw_text lists_flaw(book const& b, sums& all) {
  std::ranges::sort(all.leases);
  if (std::ranges::adjacent_find(all.leases) != all.leases.end()) return "two tasks with one lease";
  if (all.in_state != b.in_state) return "states are miscounted";
  if (all.ticketed != b.ticketed) return "what was paid for bookings is miscounted";
  if (b.due.rests.size() != all.resting) return "something rests that is elsewhere";
  if (b.due.deadlines.size() != all.expiring) return "a deadline of what cannot expire";
  auto entries = std::size_t{0};
  for (auto const& [office, line] : b.lines) {
    entries += line.entries();
  }
  if (entries != all.line_entries) return "something is in line that is elsewhere";
  auto const is_there = [&](book::over_task const& each) {
    auto const* const row = b.tasks.find(each.task);
    return row != nullptr && is_over(row->state);
  };
  if (b.over.size() != all.over || !std::ranges::all_of(b.over, is_there)) {
    return "what is over will not be forgotten";
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> flaw_of(book const& b) {
  auto all = sums{};
  auto wrong = flaw_text{};
  auto const note = [&](task_row const& row, flaw_text const& found) {
    if (found && !wrong) {
      wrong = fmt::format("task {} {}", std::to_underlying(row.id()), *found);
    }
  };
  b.tasks.each([&](task_row const& row) {
    add_to(all, row);
    note(row, task_flaw(b, row));
  });
  b.tasks.each([&](task_row const& row) {
    if (row.sums_up()) {
      auto const found = all.parts_left.find(row.id());
      auto const left = found == all.parts_left.end() ? 0 : found->second;
      if (left != row.parts_left || (left == 0) != is_over(row.state)) {
        note(row, "does not know its parts");
      }
    }
  });
  if (!wrong) wrong = lists_flaw(b, all);
  if (!wrong) wrong = funds_flaw(b, all);
  if (!wrong) wrong = terminals_flaw(b, all);
  return wrong;
}

}  // namespace chepiao::agency
