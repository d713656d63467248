#include "agency/directory/allocation.h"

#include <algorithm>

namespace chepiao::offices {

agency::strategy strategy_for(records const& now,
                              scope const& user_part,
                              std::span<agency::office_no const> task_offices) {
  auto const set_in = [&now](agency::office_no office) {
    auto const part = now.where_is(office).value_or(scope{});
    return now.settings->find(setting::strategy, part).from.value_or(scope{});
  };
  auto const owner = task_offices.empty() ? scope{} : set_in(task_offices.front());
  auto const is_lent =
      !owner.contains(user_part) && std::ranges::all_of(task_offices, [&](agency::office_no each) {
        return set_in(each) == owner;
      });
  return now.settings->strategy_at(is_lent ? owner : user_part);
}

}  // namespace chepiao::offices
