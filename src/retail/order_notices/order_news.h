#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "notify/outbox/letter.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "retail/watch/watch_job.h"
#include "sales/event/record.h"

namespace chepiao {

// Something of an order that its buyer wants to hear of.
struct order_news {
  outbound::letter_kind kind{};
  order_id order;                             // none when `payment` tells it
  std::optional<payment_id> payment = {};     // that came too late for its order
  std::uint64_t tickets = ~std::uint64_t{0};  // bit i: it is about ticket i
  minor_units amount{};                       // what goes back
  minor_units fee{};
  std::optional<watch_id> job = {};  // that ordered it, if there is such a job
};

// What one decision has of it. That an order ended counts as waitlist_ended: whether anybody waited
// only the order itself can tell.
std::vector<order_news> news_in(record const&);

}  // namespace chepiao
