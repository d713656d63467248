#include <array>

#include "sim/demand.h"
#include "sim/model.h"

// What the model says of the books.

namespace chepiao::sim {

void model::happen(day_closed const& e, instant at) {
  demand(e.day < day_of(at), "the books of day {} were closed before it ended", e.day.days);
  auto const owed = cash();
  auto const expected =
      std::array{owed.returned - owed.captured, owed.deposits,
                 owed.captured - owed.returned - owed.fees - owed.deposits, owed.fees};
  for (auto const& line : e.balances) {
    auto const should = line.account < expected.size() ? expected[line.account] : 0;
    demand(count(line.balance) == should, "the books say {} of account {}, not {}",
           count(line.balance), int{line.account}, should);
  }
}

void model::happen(student_trips_forgotten const& e, instant at) {
  demand(day_of(at) - e.before > 366, "trips of this academic year were forgotten");
}

}  // namespace chepiao::sim
