#include "retail/order_notices/message_order.h"
#include "notify/outbox/letter_text.h"
#include "notify/outbox/sms.h"
#include "platform/base/order_reference.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace chepiao {
namespace {

// The state that this kind reports whole. Other kinds report an event, such as new seats or money.
std::optional<std::string_view> reported_state(outbound::letter_kind kind) {
  switch (kind) {
    case outbound::letter_kind::train_delayed:
      return "delay";
    case outbound::letter_kind::platform_changed:
      return "platform";
    case outbound::letter_kind::not_running:
    case outbound::letter_kind::running_again:
      return "running";
    default:
      return std::nullopt;
  }
}

}  // namespace

std::string topic_of_booking(order_id first_order) {
  return to_text(first_order);
}

void keep_in_order(outbound::letter& message, booking_update const& update) {
  message.facts[outbound::kTopicFact] =
      topic_of_booking(update.readers_booking().orders.front().order);
  if (outbound::is_phone_number(message.to)) {  // its template leads to the reader's booking
    message.facts[outbound::kReferenceFact] =
        to_text(reference_of(update.readers_booking().orders.front().order));
  }
  auto states = std::string{};
  for (auto const& each : update.news) {
    auto const state = reported_state(each.kind);
    if (!state || !each.departure) return;
    states += fmt::format("{} {} {} {} {}\n", *state, std::to_underlying(each.departure->service),
                          to_text(each.departure->day), to_text(each.order), each.tickets.text());
  }
  message.facts[outbound::kNewsFact] = std::move(states);
}

}  // namespace chepiao
