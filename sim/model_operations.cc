#include <algorithm>

#include "sim/demand.h"
#include "sim/model.h"

// What the operator does with departures: expected and folded by the model.

namespace chepiao::sim {

std::optional<refusal_id> model::refusal_of_operation(departure_id id,
                                                      std::vector<departure_id> const& replacements,
                                                      instant now) const {
  if (std::to_underlying(id.service) >= kLines) {
    return refusal_code::unknown_departure;
  }
  for (auto const other : replacements) {
    if (other == id || std::to_underlying(other.service) >= kLines) {
      return refusal_code::unknown_departure;
    }
  }
  if (closed_.contains(id)) {
    return refusal_code::departed;
  }
  auto const last = static_cast<std::uint16_t>(railway_->stops(id.service) - 1);
  if (!opened_.contains(id)) {
    return railway_->arrives(id, last) <= now ? std::optional{refusal_code::departed}
                                              : std::nullopt;
  }
  auto const part = run_.find(id);
  auto const cancelled = part != run_.end() && part->second.first == part->second.second;
  return cancelled ? std::optional{refusal_code::already_cancelled} : std::nullopt;
}

std::optional<refusal_id> model::refusal_of(cancel_departure const& asked, instant now) const {
  return refusal_of_operation(asked.departure, asked.replacements, now);
}

std::optional<refusal_id> model::refusal_of(shorten_departure const& asked, instant now) const {
  if (auto const no = refusal_of_operation(asked.departure, asked.replacements, now)) {
    return no;
  }
  auto const [from, to] = part_run(asked.departure);
  auto const less = from <= asked.from && asked.from < asked.to && asked.to <= to;
  return less && !(from == asked.from && to == asked.to) ? std::nullopt
                                                         : std::optional{refusal_code::not_served};
}

std::pair<stop_index, stop_index> model::part_run(departure_id id) const {
  auto const found = run_.find(id);
  auto const last = static_cast<std::uint16_t>(railway_->stops(id.service) - 1);
  return found != run_.end() ? found->second : std::pair{stop_index{}, stop_index{last}};
}

bool model::is_run(departure_id id, stop_index from, stop_index to) const {
  auto const [first, last] = part_run(id);
  return first <= from && to <= last;
}

// Nobody asked for it with a key: timers, the operator, and what that leads to.
void model::demand_unasked(record const& r) {
  auto operations = 0;
  auto settled = 0;
  auto served = 0;
  auto openings = 0;
  auto requests = 0;  // that lose a train
  for (auto const& e : r.events) {
    operations += std::holds_alternative<departure_cancelled>(e) ||
                  std::holds_alternative<departure_shortened>(e) ||
                  std::holds_alternative<departure_restocked>(e);
    settled +=
        std::holds_alternative<order_cancelled>(e) || std::holds_alternative<tickets_refunded>(e) ||
        std::holds_alternative<order_reserved>(e) || std::holds_alternative<tickets_changed>(e) ||
        std::holds_alternative<order_ticketed>(e) || std::holds_alternative<order_affected>(e);
    requests +=
        std::holds_alternative<order_cancelled>(e) || std::holds_alternative<order_affected>(e);
    served += std::holds_alternative<disruption_served>(e);
    openings += std::holds_alternative<departure_opened>(e);
    demand(!std::holds_alternative<payment_captured>(e) &&
               !std::holds_alternative<order_waitlisted>(e),
           "a command's event in a timer");
  }
  auto const all = static_cast<int>(r.events.size());
  if (operations > 0) {
    demand(operations == 1 && operations + openings + requests == all,
           "an operation and something else");
  } else if (settled > 0) {
    demand(settled + openings == all, "somebody was moved or refunded, and something else");
  } else {
    demand(openings == 0 && (served == 0 || all == 1), "a departure opened by itself");
  }
}

void model::happen(departure_cancelled const& e, instant at) {
  demand(opened_.contains(e.departure), "departure {} was cancelled, though not open", e.departure);
  cut_waitlist(e.departure, {}, {}, at);
  run_[e.departure] = {stop_index{}, stop_index{}};
  disrupted_[e.departure] = e.replacements;
}

void model::happen(departure_shortened const& e, instant at) {
  auto const [from, to] = part_run(e.departure);
  demand(opened_.contains(e.departure), "departure {} was cut short, though not open", e.departure);
  demand(from <= e.from && e.from < e.to && e.to <= to, "departure {} runs further again",
         e.departure);
  cut_waitlist(e.departure, e.from, e.to, at);
  run_[e.departure] = {e.from, e.to};
  disrupted_[e.departure] = e.replacements;
}

// Nobody is left on what is not run, neither with a ticket nor with a hold.
void model::happen(disruption_served const& e, instant) {
  demand(!disrupted_.empty() && disrupted_.begin()->first == e.departure,
         "departure {} was served out of turn", e.departure);
  if (auto const left = next_left_behind()) {
    demand(false, "order {} was left behind", left->order);
  }
  disrupted_.erase(e.departure);
}

}  // namespace chepiao::sim
