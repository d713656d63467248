#include "planning/catalog_versions/empty_bundle.h"

#include <memory>
#include <utility>

#include "catalog/fare/assumed_tariff.h"

namespace chepiao {

catalog_bundle empty_bundle() {
  auto schedule = timetable{};
  schedule.name = kUnnamedNetwork;
  schedule.build_index();
  auto prices = assumed_tariff(schedule);
  auto rules = rulebook::built_in();
  rules.bind(schedule);
  return {.schedule = std::make_shared<timetable const>(std::move(schedule)),
          .prices = std::make_shared<tariff const>(std::move(prices)),
          .rules = std::make_shared<rulebook const>(std::move(rules))};
}

}  // namespace chepiao
