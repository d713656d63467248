#include "sales/booking/departures/check_operation.h"

#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/opening.h"
#include "sales/command/command.h"

namespace chepiao {

result<operated_departure> check_operation(book const& b,
                                           sale const& s,
                                           departure_id id,
                                           std::vector<departure_id> const& replacements,
                                           instant now) {
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(id.service);
  auto const* const row = b.find(id);
  if (row == nullptr && (train == nullptr || !schedule.runs(id))) {
    return refuse(refusal_code::unknown_departure, "departure_id");
  }
  if (replacements.size() > kReplacementsMax) {
    return refuse(refusal_code::invalid_field, "move_to");
  }
  for (auto const other : replacements) {
    if (other == id || schedule.find(other.service) == nullptr || !schedule.runs(other)) {
      return refuse(refusal_code::unknown_departure, "move_to");
    }
  }
  if (row != nullptr) {
    if (!row->stock) return refuse(refusal_code::departed, "departure_id");
    if (row->is_cancelled()) return refuse(refusal_code::already_cancelled, "departure_id");
    auto const outdated = train != nullptr && !is_as_opened(schedule, *train, *row);
    if (!outdated || row->live_tickets > 0) {
      return operated_departure{.events = {},
                                .runs_from = row->runs_from,
                                .runs_to = row->runs_to,
                                .is_outdated = outdated};
    }
  }
  auto const last = stop_index{train->segments()};
  if (schedule.arrives_at(*train, id.day, last) <= now) {
    return refuse(refusal_code::departed, "departure_id");
  }
  auto out = operated_departure{
      .events = {opening_of(s.rules, *train, id)}, .runs_from = {}, .runs_to = last};
  if (row != nullptr && row->stops == train->calls.size()) {  // cut short before, it stays so
    out.runs_from = row->runs_from;
    out.runs_to = row->runs_to;
  }
  return out;
}

}  // namespace chepiao
