#include "agency/dispatch/apply.h"
#include "platform/base/check.h"

namespace chepiao::agency {

void apply(book& b, tasks_forgotten const& e, instant) {
  while (!b.over.empty() && b.over.front().at < e.before) {
    auto const* const row = b.tasks.find(b.over.front().task);
    CHECK(row != nullptr);
    if (!row->what.part_of) {
      CHECK(b.requests.remove(row->wish().request));
    }
    b.in_state[index_of(row->state)] -= row->sums_up() ? 0 : 1;
    b.ticketed.remove(*row);
    b.tasks.remove(row->id());
    b.over.pop_front();
  }
  while (!b.paid.empty() && b.paid.front().at < e.before) {
    CHECK(b.paid_requests.remove(b.paid.front().request));
    b.paid.pop_front();
  }
}

}  // namespace chepiao::agency
