#include "sim/demand.h"
#include "sim/model.h"

// What the model says of gates.

namespace chepiao::sim {
namespace {

constexpr auto kEarly = seconds{24 * 3600};
constexpr auto kLate = seconds{6 * 3600};

}  // namespace

std::optional<refusal_id> model::refusal_of(check_in const& asked, instant now) const {
  auto const found = orders_.find(asked.order);
  if (found == orders_.end()) {
    return refusal_code::unknown_order;
  }
  auto const& o = found->second;
  if (asked.ticket >= o.tickets.size()) {
    return refusal_code::unknown_ticket;
  }
  if (o.refunded.has(asked.ticket)) {
    return refusal_code::already_refunded;
  }
  if (o.status != order_status::ticketed) {
    return refusal_code::unknown_ticket;
  }
  auto const& t = o.tickets[asked.ticket];
  auto const* const next = change_of(o.order);
  auto changing = false;
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {  // of one journey all parts are used
    auto const& part = o.tickets[i];
    if (part.leg != t.leg || part.document != t.document || o.refunded.has(i)) {
      continue;
    }
    if (o.checked_in.has(i)) {
      return refusal_code::already_checked_in;
    }
    changing = changing || (next != nullptr && next->replaces->tickets.has(i));
  }
  if (changing) {
    return refusal_code::change_pending;
  }
  if (closed_.contains(t.departure)) {
    return refusal_code::check_in_closed;
  }
  if (!is_run(t.departure, t.from, t.to) || t.place == ticket_place::none) {
    return refusal_code::departure_cancelled;
  }
  auto const seen = asked.seen_at == instant{} ? now : asked.seen_at;
  if (seen > now) {
    return refusal_code::invalid_field;
  }
  auto const last = static_cast<std::uint16_t>(railway_->stops(t.departure.service) - 1);
  auto const boards = seen >= railway_->departs(t.departure, std::to_underlying(t.from)) - kEarly &&
                      seen < railway_->arrives(t.departure, last) + kLate;
  return boards ? std::nullopt : std::optional{refusal_code::check_in_closed};
}

// Who changes seats on the way is one passenger, whichever part is shown.
void model::demand_whole_journey(check_in const& asked) const {
  auto const& o = orders_.at(asked.order);
  auto const& t = o.tickets.at(asked.ticket);
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    auto const& part = o.tickets[i];
    auto const used = (o.checked_in | o.refunded).has(i);
    demand(part.leg != t.leg || part.document != t.document || used,
           "a second person can board with another part of a journey");
  }
}

void model::happen(ticket_checked_in const& e, instant at) {
  auto& o = order(e.order);
  demand(o.status == order_status::ticketed && e.ticket < o.tickets.size() &&
             !o.refunded.has(e.ticket),
         "somebody boarded without a ticket");
  demand(o.tickets[e.ticket].departure == e.departure && e.seen_at <= at,
         "somebody boarded elsewhere, or later");
  auto const bit = ticket_bit(e.ticket);
  demand((o.checked_in & bit).empty(), "two boarded with one ticket");
  o.checked_in |= bit;
}

}  // namespace chepiao::sim
