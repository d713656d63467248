#include "sales/availability/live_status.h"

namespace chepiao {

std::shared_ptr<departure_status const> announced_status(free_counts const* counts,
                                                         service const& run) {
  return counts != nullptr && counts->segments() == run.segments() ? counts->status() : nullptr;
}

stretch running_part(free_counts const* counts, service const& run) {
  auto const whole = stretch{stop_index{}, stop_index{run.segments()}};
  if (counts == nullptr) {
    return whole;
  }
  auto const part = counts->runs();
  if (part.from == part.to) {
    return {};
  }
  return counts->segments() == run.segments() ? part : whole;
}

bool is_cancelled(free_counts const* counts, service const& run, stop_index from, stop_index to) {
  auto const part = running_part(counts, run);
  auto const announced = announced_status(counts, run);
  return from < part.from || part.to < to || (announced && announced->skips_either(from, to));
}

live_status status_of(free_counts const* counts,
                      service const& run,
                      stop_index from,
                      stop_index to) {
  auto out = live_status{.sales_closed = run.is_disputed};
  if (counts == nullptr) {
    return out;
  }
  out.leg.cancelled = is_cancelled(counts, run, from, to);
  auto const announced = counts->status();
  if (announced == nullptr || out.leg.cancelled) {
    out.sales_closed |= announced != nullptr && announced->skips_all(run.calls.size());
    return out;
  }
  out.sales_closed |= announced->sales_closed;
  if (counts->segments() == run.segments()) {
    out.leg.set_times(*announced, from, to);
    out.leg.departure_platform = announced->platform_at(from);
    out.leg.arrival_platform = announced->platform_at(to);
  }
  return out;
}

}  // namespace chepiao
