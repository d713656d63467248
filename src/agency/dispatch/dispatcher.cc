#include "agency/dispatch/dispatcher.h"

#include <algorithm>
#include <utility>

#include "agency/dispatch/apply.h"
#include "agency/dispatch/book.h"
#include "agency/dispatch/decide.h"
#include "agency/dispatch/flaw.h"
#include "agency/dispatch/placement.h"
#include "agency/dispatch/simple_terminal.h"
#include "agency/dispatch/whereabouts.h"

namespace chepiao::agency {
namespace {

void renew_lease(book& b, task_row& row, instant now) {
  auto const until =
      std::min(now + row.lease_lasts, std::max(row.taken_at, b.resumed_at) + b.rules.work_max);
  if (!row.was_taken_by_simple() && row.due > now && until > row.due) {
    put_off(b, row, until);
  }
}

// As if they had been assigned now.
void renew_queue(book& b, terminal_row const& terminal, instant now) {
  for (auto const task : terminal.queued) {
    auto& waiting = *b.tasks.find(task);
    auto const can_take = terminal.is_serving() && may_do(terminal, errand_of(waiting));
    put_off(b, waiting, can_take ? now + b.rules.taken_within : now);
  }
}

}  // namespace

dispatcher::dispatcher(dispatch_rules rules) : book_{std::make_unique<book>()} {
  book_->rules = rules;
}
dispatcher::~dispatcher() = default;
dispatcher::dispatcher(dispatcher&&) noexcept = default;
dispatcher& dispatcher::operator=(dispatcher&&) noexcept = default;

result<dispatcher::decision> dispatcher::decide(command const& asked, instant now) const {
  return std::visit([&](auto const& each) { return agency::decide(*book_, each, now); }, asked);
}

void dispatcher::apply(event const& happened, instant at) {
  std::visit([&](auto const& each) { agency::apply(*book_, each, at); }, happened);
}

void dispatcher::heard_from(terminal_id id, instant now) {
  auto* const terminal = book_->terminals.find(id);
  if (terminal == nullptr) {
    return;
  }
  renew_silence(*book_, *terminal, now);
  for (auto const task : terminal->running) {
    renew_lease(*book_, *book_->tasks.find(task), now);
  }
}

void dispatcher::heard_from(terminal_id id, std::span<lease_id const> at_work, instant now) {
  auto* const terminal = book_->terminals.find(id);
  if (terminal == nullptr) {
    return;
  }
  renew_silence(*book_, *terminal, now);
  for (auto const task : terminal->running) {
    auto& row = *book_->tasks.find(task);
    if (std::ranges::find(at_work, row.lease) != at_work.end()) {
      renew_lease(*book_, row, now);
    }
  }
}

void dispatcher::resume(instant now) {
  book_->resumed_at = now;
  for (auto const& [id, row] : book_->terminals.all()) {
    for (auto const task : row.running) {
      auto& at_work = *book_->tasks.find(task);
      put_off(*book_, at_work, now + at_work.lease_lasts);
    }
    renew_silence(*book_, *book_->terminals.find(id), now);
    renew_queue(*book_, row, now);
  }
}

void dispatcher::set_rules(dispatch_rules const& rules, instant now) {
  auto const before = std::exchange(book_->rules, rules);
  for (auto const& [id, row] : book_->terminals.all()) {
    if (row.is_online) {
      book_->due.silences.move(row.heard_at + before.silent_after, id,
                               row.heard_at + rules.silent_after);
    }
    renew_queue(*book_, row, now);
  }
}

std::optional<instant> dispatcher::next_due() const {
  auto const& due = book_->due;
  auto out = next_forgetting(*book_);
  for (auto const& each : {due.silences.next(), due.leases.next(), due.deadlines.next(),
                           due.queues.next(), due.rests.next()}) {
    if (each && (!out || *each < *out)) {
      out = each;
    }
  }
  return out;
}

std::optional<std::string> dispatcher::flaw() const {
  return flaw_of(*book_);
}

}  // namespace chepiao::agency
