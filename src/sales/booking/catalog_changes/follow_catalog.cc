#include "sales/booking/catalog_changes/follow_catalog.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "catalog/timetable/position.h"
#include "sales/booking/catalog_changes/departure_plan.h"
#include "sales/booking/disruptions/replacements.h"
#include "sales/booking/orders/shortened_holds.h"

namespace chepiao {
namespace {

// An added stop has the delay of the stop before it, and no platform.
departure_status followed_times(departure_status const& was,
                                departure_row const& row,
                                new_course const& course) {
  auto const stops = course.route.run.stops.size();
  auto out = departure_status{.delays_s = std::vector<std::int32_t>(stops),
                              .platforms = std::vector<std::string>(stops),
                              .sales_closed = was.sales_closed,
                              .arrival_delays_s = std::vector<std::int32_t>(stops)};
  for (auto i = std::uint16_t{0}; i < row.stops; ++i) {
    auto const old = stop_index{i};
    if (auto const stop = course.stops[old]) {
      for (auto* const delays : {&out.delays_s, &out.arrival_delays_s}) {
        std::ranges::fill(std::span{*delays}.subspan(position(*stop)),
                          static_cast<std::int32_t>(was.delay_at(old).count()));
      }
      out.arrival_delays_s[position(*stop)] =
          static_cast<std::int32_t>(was.arrival_delay_at(old).count());
      out.platforms[position(*stop)] = was.platform_at(old);
    }
  }
  return out;
}

// All stops stay all stops.
std::vector<stop_index> followed_stops(std::vector<stop_index> const& was,
                                       departure_row const& row,
                                       new_course const& course) {
  auto out = std::vector<stop_index>{};
  for (auto i = std::size_t{0}; i < course.route.run.stops.size(); ++i) {
    auto const stop = stop_index{static_cast<std::uint16_t>(i)};
    if (was.size() >= row.stops ||
        std::ranges::any_of(was, [&](stop_index old) { return course.stops[old] == stop; })) {
      out.push_back(stop);
    }
  }
  return out;
}

departure_status followed_status(departure_row const& row, new_course const& course) {
  if (!row.status) {
    return {};
  }
  auto const& was = *row.status;
  auto out = followed_times(was, row, course);
  if (was.by_staff) {
    out.by_staff = times_in(followed_times(without_feed_times(was), row, course));
  }
  out.skipped = followed_stops(was.skipped, row, course);
  out.reopened = followed_stops(was.reopened, row, course);
  auto times = std::vector<scheduled_stop>{};
  for (auto const& each : course.route.run.stops) {
    times.push_back({each.arrives_s, each.departs_s});
  }
  return settled(std::move(out), was, times);
}

// Trains that staff named for passengers who are still to be moved come first.
std::vector<departure_id> replacements_for(
    book const& b, sale const& s, departure_id id, departure_plan const& planned, instant now) {
  auto out = std::vector<departure_id>{};
  if (auto const pending = b.disrupted().departures(); std::ranges::binary_search(pending, id)) {
    out = b.disrupted().terms_of(id).replacements;
  }
  auto const own_id = planned.course ? planned.course->id : id;
  if (b.catalog().on_conflict == conflict_policy::move) {
    std::ranges::copy(nearest_replacements(b, s.rules.schedule, planned.lost, own_id, now),
                      std::back_inserter(out));
  }
  std::erase(out, own_id);
  out.resize(std::min(out.size(), kReplacementsMax));
  return out;
}

std::vector<order_affected> holds_under(
    book const& b, sale const& s, departure_row const& row, new_course const& course, instant now) {
  auto const status = followed_status(row, course);
  auto const departs = [&](ticket_row const& t) {
    return course.follow(*row.route.run, {t.from, t.to}).transform([&](stretch stops) {
      return course.leg(stops).from.at + status.delay_at(stops.from);
    });
  };
  return shortened_holds(b, s, row, order_change::schedule_changed, departs, now);
}

event departure_event(departure_row const& row,
                      departure_plan& planned,
                      std::vector<departure_id> replacements) {
  if (!planned.course) {
    return departure_cancelled{
        .departure = row.id, .replacements = std::move(replacements), .withdrawn = true};
  }
  auto& course = *planned.course;
  auto status = followed_status(row, course);
  return departure_revised{.departure = row.id,
                           .successor = course.id,
                           .route = std::move(course.route),
                           .layout = course.layout,
                           .classes = std::move(course.classes),
                           .closes_at = course.closes_at,
                           .formation = std::move(course.formation),
                           .runs_from = course.runs.from,
                           .runs_to = course.runs.to,
                           .status = std::move(status),
                           .blocks = std::move(planned.blocks),
                           .tickets = std::move(planned.tickets),
                           .wishes = std::move(planned.waitlist.updates),
                           .replacements = std::move(replacements)};
}

}  // namespace

outcome follow_next(book const& b,
                    sale const& s,
                    std::span<changed_departure const> remaining,
                    instant now) {
  auto planner = departure_planner{b, s, remaining, now};
  auto out = outcome{};
  for (auto const& changed : remaining) {
    if (auto planned = planner.plan(changed)) {
      if (planned->course) {
        std::ranges::move(holds_under(b, s, *b.find(changed.id), *planned->course, now),
                          std::back_inserter(planned->notices));
      }
      out.events.push_back(departure_event(*b.find(changed.id), *planned,
                                           replacements_for(b, s, changed.id, *planned, now)));
      std::ranges::move(planned->notices, std::back_inserter(out.events));
      for (auto const order : planned->waitlist.ended) {
        out.events.emplace_back(order_cancelled{.order = order, .cause = refund_cause::disruption});
      }
      return out;
    }
  }
  out.events.emplace_back(catalog_followed{b.catalog().version});
  return out;
}

}  // namespace chepiao
