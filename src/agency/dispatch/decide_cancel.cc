#include "agency/dispatch/aftermath.h"
#include "agency/dispatch/decide.h"

namespace chepiao::agency {
namespace {

// Whether it is over by that.
bool cancel_one(task_row const& row, events& out) {
  if (row.is_yet_to_begin()) {
    end_part(row, {.task = row.id(), .state = task_state::cancelled, .terminal = row.terminal},
             out);
    return true;
  }
  if (!row.is_to_be_cancelled) {
    out.emplace_back(cancel_asked{row.id()});
  }
  return false;
}

}  // namespace

result<decision> decide(book const& b, cancel_task const& asked, instant) {
  auto const* const row = b.tasks.find(asked.task);
  if (row == nullptr) {
    return refuse(refusal_code::unknown_job);
  }
  auto out = decision{};
  if (is_over(row->state)) {
    return out;
  }
  if (!row->sums_up()) {
    if (cancel_one(*row, out.happened) && row->what.part_of) {
      auto const& whole = *b.tasks.find(*row->what.part_of);
      if (whole.parts_left == 1) {
        end_whole(whole, 1, out.happened);
      }
    }
    return out;
  }
  if (!row->is_to_be_cancelled) {
    out.happened.emplace_back(cancel_asked{row->id()});
  }
  auto ended = std::size_t{0};
  for (auto i = std::uint64_t{1}; i <= row->what.parts; ++i) {
    auto const* const part = b.tasks.find(task_id{std::to_underlying(row->id()) + i});
    if (part != nullptr && !is_over(part->state) && cancel_one(*part, out.happened)) {
      ++ended;
    }
  }
  if (ended == row->parts_left) {
    // The wish to cancel it is part of this decision.
    end_part(*row, {.task = row->id(), .state = task_state::cancelled}, out.happened);
  }
  return out;
}

}  // namespace chepiao::agency
