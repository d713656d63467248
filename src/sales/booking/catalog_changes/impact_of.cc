#include "sales/booking/catalog_changes/impact_of.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "catalog/timetable/position.h"
#include "sales/booking/catalog_changes/departure_plan.h"

namespace chepiao {
namespace {

void compare_stops(departure_row const& row, new_course const& course, departure_impact& out) {
  auto const& stops = course.route.run.stops;
  auto is_kept = std::vector<bool>(stops.size());
  auto const note_shift = [&](instant before, std::int32_t after_s) {
    auto const shift =
        std::chrono::duration_cast<seconds>(course.route.day_start + seconds{after_s} - before);
    if (std::chrono::abs(shift) > std::chrono::abs(out.largest_shift)) {
      out.largest_shift = shift;
    }
  };
  for (auto i = std::uint16_t{0}; i < row.stops; ++i) {
    auto const stop = course.stops[stop_index{i}];
    if (!stop) {
      out.stops_removed.push_back(row.route.run->stops[i].station.name);
      continue;
    }
    auto const j = position(*stop);
    is_kept[j] = true;
    // A run has no arrival at its first stop, and no departure from its last.
    if (i > 0 && j > 0) {
      note_shift(recorded_arrival(row, stop_index{i}), stops[j].arrives_s);
    }
    if (i + 1 < row.stops && j + 1 < stops.size()) {
      note_shift(recorded_departure(row, stop_index{i}), stops[j].departs_s);
    }
  }
  for (auto j = std::size_t{0}; j < stops.size(); ++j) {
    if (!is_kept[j]) {
      out.stops_added.push_back(stops[j].station.name);
    }
  }
}

departure_impact impact_on(timetable const& schedule,
                           departure_row const& row,
                           departure_plan const& planned) {
  auto out = departure_impact{};
  out.departure = out.successor = row.id;
  out.train = train_title(row.route.run->numbers);
  out.counts = planned.counts;
  out.ticket_shift = planned.ticket_shift;
  if (!planned.course) {
    out.becomes = schedule.find(row.id.service) == nullptr ? departure_impact::fate::service_removed
                                                           : departure_impact::fate::day_removed;
    return out;
  }
  auto const& course = *planned.course;
  out.successor = course.id;
  if (course.route.run.numbers != row.route.run->numbers) {
    out.new_train = train_title(course.route.run.numbers);
  }
  out.coaches_changed = course.has_other_coaches;
  compare_stops(row, course, out);
  return out;
}

bool is_noticeable(departure_impact const& one, departure_plan const& planned) {
  return one.counts.tickets + one.counts.waiting > 0 &&
         (one.is_conflict() || !planned.notices.empty() || planned.waitlist.is_retimed ||
          one.coaches_changed || !one.stops_added.empty() || !one.stops_removed.empty());
}

void add_counts(impact_counts& total, impact_counts const& more) {
  total.tickets += more.tickets;
  total.retimed += more.retimed;
  total.fee_free += more.fee_free;
  total.reseated += more.reseated;
  total.lost += more.lost;
  total.waiting += more.waiting;
  total.waiting_lost += more.waiting_lost;
}

}  // namespace

catalog_impact impact_of(book const& b,
                         sale const& next,
                         std::span<changed_departure const> changed,
                         instant now) {
  auto out = catalog_impact{};
  auto planner = departure_planner{b, next, changed, now};
  for (auto const& each : changed) {
    auto const& row = *b.find(each.id);
    auto const planned =
        row.live_tickets > 0 || !each.wishes.empty() ? planner.plan(each) : std::nullopt;
    if (!planned) {
      continue;
    }
    if (auto one = impact_on(next.rules.schedule, row, *planned); is_noticeable(one, *planned)) {
      ++out.departures;
      out.conflicts += one.is_conflict() ? 1U : 0U;
      add_counts(out.totals, one.counts);
      out.ticket_shift = std::max(out.ticket_shift, one.ticket_shift);
      out.listed.push_back(std::move(one));
    }
  }
  std::ranges::sort(out.listed, {}, [](departure_impact const& one) {
    return std::tuple{!one.is_conflict(), one.departure.day, std::string_view{one.train},
                      one.departure.service};
  });
  out.listed.resize(std::min(out.listed.size(), catalog_impact::kListedMax));
  return out;
}

bool depends_on_currency(book const& b, currency money) {
  auto is_waiting = false;
  b.waitlist().visit_rows([&](std::uint32_t slot, waiting_row const& row) {
    is_waiting = is_waiting || row.queued || b.order(slot).status == order_status::init;
  });
  return b.live_tickets() > 0 || is_waiting || b.cards().has_open() ||
         b.money_ledger().balance(money, ledger_account::vouchers) != minor_units{} ||
         b.money_ledger().balance(money, ledger_account::balances) != minor_units{};
}

}  // namespace chepiao
