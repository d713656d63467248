#include "sales/offer/quota_question.h"

#include <chrono>

namespace chepiao {

quota_question quota_for(selling_rules const& rules,
                         service const& train,
                         departure_id id,
                         sales_channel channel,
                         instant now) {
  auto const* const policy = rules.quotas == nullptr ? nullptr : rules.quotas->policy_for(id);
  if (policy == nullptr) {
    return {};
  }
  auto const leaves = rules.schedule.departs_at(train, id.day, stop_index{});
  return {.policy = policy,
          .sale = {.stops = {},
                   .channel = rules.quotas->channel(channel),
                   .before_departure = std::chrono::ceil<seconds>(leaves - now)}};
}

}  // namespace chepiao
