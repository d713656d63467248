#include "catalog/routing/planner.h"

#include <utility>

#include "catalog/routing/planner_network.h"
#include "catalog/routing/planner_search.h"
#include "platform/base/check.h"

namespace chepiao {

planner::planner(timetable const& schedule, change_rules rules)
    : schedule_{schedule},
      rules_{std::move(rules)},
      network_{std::make_unique<planner_network const>(schedule, rules_)} {}

planner::~planner() = default;

std::vector<planned_journey> planner::operator()(journey_question const& question,
                                                 leg_filter const& filter) const {
  CHECK(question.changes_max <= kChangesMax);
  return planner_search{schedule_, *network_, rules_, question, filter}.run();
}

std::size_t planner::bytes() const {
  return network_->bytes();
}

}  // namespace chepiao
