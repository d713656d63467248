#include <algorithm>

#include "agency/dispatch/aftermath.h"
#include "agency/dispatch/decide.h"
#include "agency/dispatch/picker.h"
#include "agency/dispatch/simple_terminal.h"

namespace chepiao::agency {
namespace {

task_assigned given_to(terminal_row const& terminal, task_row const& row) {
  return {.task = row.id(), .terminal = terminal.id, .mode = row.next_mode(), .candidates = 1};
}

}  // namespace

result<decision> decide(book const& b, take_tasks const& asked, instant now) {
  auto const* const terminal = b.terminals.find(asked.terminal);
  if (terminal == nullptr) {
    return refuse(refusal_code::not_found);
  }
  if (terminal->terms.mode == terminal_mode::disabled) {
    return refuse(refusal_code::not_allowed);
  }
  auto out = decision{};
  out.happened.reserve(3);  // mostly it takes one, and another one comes to wait
  if (!terminal->is_online) {
    out.happened.emplace_back(terminal_seen{terminal->id, true});
  }
  auto taken = taken_tasks{};
  if (auto const* const lost = asked.most > 0 ? abandoned_task(b, *terminal) : nullptr) {
    nobody_knows(b, *lost, task_released::reason::lease_ended, now, out.happened);
  } else if (terminal->terms.mode == terminal_mode::active) {
    auto const is_simple = terminal->terms.is_simple;
    auto const lasts = is_simple ? b.rules.simple_timeout : b.rules.lease;
    auto next = picker{b, *terminal};
    auto const slots = std::size_t{terminal->terms.slots};
    auto const free = slots - std::min(slots, terminal->running.size());
    auto waiting = terminal->queued.size();
    while (taken.tasks.size() < std::min<std::size_t>(asked.most, free)) {
      auto const found = next.take();
      if (!found) {
        break;
      }
      auto const& row = *found->task;
      if (found->was_queued) {
        --waiting;
      } else {
        out.happened.emplace_back(given_to(*terminal, row));
      }
      auto const lease = lease_id{b.next_lease + taken.tasks.size()};
      out.happened.emplace_back(
          task_taken{row.id(), terminal->id, lease, row.next_mode(), lasts, is_simple});
      taken.tasks.push_back({row.id(), lease, row.next_mode(), now + lasts});
    }
    // There is room again for what waits in line.
    for (; !is_simple && waiting < terminal->terms.queue_max; ++waiting) {
      auto const found = next.keep(terminal->running.size() + taken.tasks.size() + waiting);
      if (!found) {
        break;
      }
      out.happened.emplace_back(given_to(*terminal, *found->task));
    }
  }
  out.answer = std::move(taken);
  return out;
}

}  // namespace chepiao::agency
