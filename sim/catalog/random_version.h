#pragma once

#include <string_view>
#include <vector>

#include "sim/catalog/plan.h"
#include "sim/dice.h"

namespace chepiao::sim::catalog {

// Four trains with few seats. Two share most stations, and the others connect with them.
plan first_plan();

// One line in four sections, with connecting trains and an express in both directions.
plan connecting_plan();

// Makes one random change, and returns its name. On any day a train number has at most one service.
// `earlier` are the plans that a rollback can return to.
std::string_view change_randomly(plan&, std::vector<plan> const& earlier, dice&);

}  // namespace chepiao::sim::catalog
