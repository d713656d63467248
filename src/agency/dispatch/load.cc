#include <algorithm>
#include <functional>
#include <utility>

#include "agency/dispatch/book.h"
#include "agency/dispatch/fields.h"
#include "agency/dispatch/flaw.h"
#include "agency/dispatch/limits.h"
#include "agency/dispatch/whereabouts.h"

namespace chepiao::agency {
namespace {

// Ids may have gaps of forgotten tasks; not longer ones than a busy year leaves.
constexpr auto kIdsMax = std::uint64_t{1} << 31U;

void expect(bool holds, char const* what) {
  if (!holds) {
    throw corrupt_bytes{what};
  }
}

template <typename T>
T next(field_reader& file) {
  auto out = T{};
  file(out);
  return out;
}

// Far from the end of 64 bits, however many there are.
fine_units sane(fine_units amount) {
  expect(amount <= kBalanceMax && amount >= fine_units{} - kBalanceMax,
         "agency: more than there is");
  return amount;
}

void load_terminals(book& b, field_reader& file) {
  for (auto left = next<std::uint64_t>(file); left > 0; --left) {
    auto saved = terminal_row{};
    fields(file, saved);
    expect(saved.id != terminal_id{} && b.terminals.find(saved.id) == nullptr &&
               saved.terms.weight > 0 && saved.terms.mode <= terminal_mode::disabled,
           "agency: a terminal that cannot be");
    auto& row = b.terminals.put(saved.id, saved.terms);
    row.is_online = saved.is_online;
    row.given = saved.given;
    row.done = saved.done;
    row.failed = saved.failed;
    row.failing = saved.failing;
    row.pace = saved.pace;
    b.terminals.recount(row);
    if (row.is_online) {
      b.due.silences.add(row.heard_at + b.rules.silent_after, row.id);
    }
  }
}

void load_lines(book& b, field_reader& file) {
  for (auto left = next<std::uint32_t>(file); left > 0; --left) {
    auto& line = b.lines[next<office_no>(file)];
    line.restore(next<std::uint64_t>(file));
    for (auto users = next<std::uint64_t>(file); users > 0; --users) {
      auto const user = next<account_id>(file);
      line.restore(user, next<std::uint64_t>(file));
    }
  }
}

void load_money(book& b, field_reader& file) {
  auto rest = std::uint64_t{0};  // unsigned, since a damaged file may overflow it
  for (auto i = 0; i < kSavedFunds; ++i) {
    auto const balance = next<fine_units>(file);
    b.money.restore(static_cast<fund>(i), balance);
    rest -= static_cast<std::uint64_t>(count(balance));
  }
  b.money.restore(fund::commission, fine_units{static_cast<std::int64_t>(rest)});
  for (auto users = next<std::uint64_t>(file); users > 0; --users) {
    auto const user = next<account_id>(file);
    auto own = funds{};
    fields(file, own);
    own = {sane(own.cash), sane(own.held), sane(own.credit)};
    b.money.restore(user, own);
  }
}

template <typename T>
bool is_in_order(std::vector<T> const& list) {
  return std::ranges::adjacent_find(list, std::greater_equal{}) == list.end();
}

void check_task(book const& b, task_row const& row) {
  for (auto const amount : {row.wish().fee, row.wish().fare_most, row.held, row.captured}) {
    sane(amount);
  }
  auto const has_terminal = row.where == whereabouts::queued || row.where == whereabouts::leased;
  expect(std::to_underlying(row.id()) < b.next_task && row.state <= task_state::expired &&
             row.where <= whereabouts::leased && row.mode <= task_mode::verify &&
             std::to_underlying(row.wish().type) < kTaskTypes &&
             row.wish().choose_by <= strategy::load_balance && row.wish().share > 0 &&
             is_in_order(row.wish().target.offices) && is_in_order(row.wish().target.terminals) &&
             (!has_terminal || b.terminals.find(row.terminal) != nullptr),
         "agency: a task that cannot be");
}

// Turns are as they were saved, whoever comes first.
void back_in_line(book& b, task_row& row) {
  each_place(row, [&](office_no office, door at) {
    b.lines[office].restore(row.wish().user, at, row.wish().type, entry_of(row));
  });
  row.where = whereabouts::in_line;
}

void put_back(book& b, task_row& row, whereabouts where, instant due) {
  row.where = whereabouts::nowhere;
  switch (where) {
    case whereabouts::nowhere:
      break;
    case whereabouts::in_line:
      back_in_line(b, row);
      break;
    case whereabouts::resting:
      put_to_rest(b, row, due);
      break;
    case whereabouts::queued:
      put_in_queue(b, row, *b.terminals.find(row.terminal), {});
      break;
    case whereabouts::leased:
      put_under_lease(b, row, *b.terminals.find(row.terminal), {});
      break;
  }
}

void load_tasks(book& b, field_reader& file) {
  auto first = std::uint64_t{0};
  auto last = std::uint64_t{0};
  for (auto left = next<std::uint64_t>(file); left > 0; --left) {
    auto saved = task_row{};
    fields(file, saved);
    auto const due = next<instant>(file);
    check_task(b, saved);
    auto const id = std::to_underlying(saved.id());
    first = first == 0 ? id : first;
    expect(id > last && id - first < kIdsMax, "agency: tasks out of order");
    last = id;
    auto& row = b.tasks.add(saved.id());
    row = std::move(saved);
    expect(row.what.part_of || b.requests.add(row.wish().request, row.id()),
           "agency: two tasks of one request");
    b.in_state[index_of(row.state)] += row.sums_up() ? 0 : 1;
    b.ticketed.add(row);
    if (row.can_expire()) {
      b.due.deadlines.add(row.wish().deadline, row.id());
    }
    put_back(b, row, row.where, due);
  }
}

void load_forgettable(book& b, field_reader& file) {
  for (auto left = next<std::uint64_t>(file); left > 0; --left) {
    auto const at = next<instant>(file);
    b.over.push_back({at, next<task_id>(file)});
  }
  for (auto left = next<std::uint64_t>(file); left > 0; --left) {
    auto const at = next<instant>(file);
    auto const request = next<digest128>(file);
    auto what = book::payment{};
    fields(file, what);
    expect(b.paid_requests.add(request, what), "agency: a payment twice");
    b.paid.push_back({at, request});
  }
}

void load_simple(book& b, field_reader& file) {
  for (auto const id : next<std::vector<terminal_id>>(file)) {
    auto* const row = b.terminals.find(id);
    expect(row != nullptr, "agency: an unknown simple terminal");
    row->terms.is_simple = true;
    b.terminals.recount(*row);
  }
  for (auto const id : next<std::vector<task_id>>(file)) {
    auto* const row = b.tasks.find(id);
    auto const terminal = next<terminal_id>(file);
    expect(row != nullptr && b.terminals.find(terminal) != nullptr,
           "agency: an unknown task of a simple terminal");
    row->simple_terminal = terminal;
  }
}

void load_assignments(book& b, field_reader& file) {
  for (auto const id : next<std::vector<terminal_id>>(file)) {
    auto const* const row = b.terminals.find(id);
    expect(row != nullptr, "agency: an unknown assigned terminal");
    auto terms = row->terms;
    file(terms.assigned.administrator), file(terms.assigned.user);
    b.terminals.put(id, terms);
  }
}

void load_features(book& b, field_reader& file) {
  for (auto const id : next<std::vector<terminal_id>>(file)) {
    auto* const row = b.terminals.find(id);
    expect(row != nullptr, "agency: features of an unknown terminal");
    file(row->terms.features);
  }
  for (auto const id : next<std::vector<task_id>>(file)) {
    auto* const row = b.tasks.find(id);
    expect(row != nullptr, "agency: needs of an unknown task");
    file(row->what.wish.needs);
  }
}

}  // namespace

void dispatcher::load(byte_reader& in) {
  auto fresh = std::make_unique<book>();
  auto file = field_reader{in};
  auto const format = next<std::uint8_t>(file);
  expect(format >= kSnapshotFormat && format <= kSnapshotFormatWithFeatures,
         "agency: a format that this release does not know");
  fresh->rules = book_->rules;
  file(fresh->next_task), file(fresh->next_lease), file(fresh->given);
  load_terminals(*fresh, file);
  load_lines(*fresh, file);
  load_money(*fresh, file);
  load_tasks(*fresh, file);
  load_forgettable(*fresh, file);
  if (format != kSnapshotFormat) {
    load_simple(*fresh, file);
  }
  if (format >= kSnapshotFormatWithAssignments) {
    load_assignments(*fresh, file);
  }
  if (format >= kSnapshotFormatWithFeatures) {
    load_features(*fresh, file);
  }
  if (auto const wrong = flaw_of(*fresh)) {
    throw corrupt_bytes{"agency: " + *wrong};
  }
  book_ = std::move(fresh);
}

}  // namespace chepiao::agency
