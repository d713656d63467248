#include "server/console/departures/board_json.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <string_view>

#include "back_office/departure_board/served_delays.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "platform/base/enum_table.h"
#include "platform/base/order_reference.h"
#include "server/common/delay_minutes.h"
#include "server/common/product_json.h"
#include "server/common/service_labels.h"
#include "server/common/wire_names.h"
#include "server/console/orders/order_json.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::console {
namespace {

// In the order of their enums.
constexpr auto kBoardPhases =
    std::to_array<std::string_view>({"scheduled", "under_way", "finished"});
constexpr auto kChartStates = std::to_array<std::string_view>({"held", "sold", "checked_in"});

stop_index last_stop_of(departure_record const& d) {
  return stop_index{static_cast<std::uint16_t>(d.stops - 1)};
}

departure_record as_served(departure_record d) {
  d.status.delays_s = served_delays(d);
  return d;
}

contract::BoardStop board_stop_json(departure_record const& d, stop_index at) {
  auto const& stop = d.route.run.stops.at(position(at));
  auto const delay = d.status.delay_at(at);
  auto const arrival_delay = d.status.arrival_delay_at(at);
  return {.station = station_ref_json(stop.station),
          .arrives_at = contract::only_if(
              at != stop_index{},
              contract::timestamp{d.arrives_at(at), seconds{stop.arrival_offset_s}}),
          .departs_at = contract::only_if(
              at < last_stop_of(d),
              contract::timestamp{d.departs_at(at), seconds{stop.departure_offset_s}}),
          .skipped = contract::only_if(d.status.skips(at), true),
          .arrival_delay_minutes = contract::only_if(
              late_minutes(arrival_delay) != late_minutes(delay), late_minutes(arrival_delay)),
          .platform = contract::unless_empty(d.status.platform_at(at)),
          .delay_minutes = late_minutes(delay),
          .early_minutes = early_minutes(delay),
          .served = d.carries(at, at)};
}

// Blank if the catalog no longer has it.
place_class const& chart_class(timetable const& schedule, place_class_id id) {
  static auto const unknown = place_class{};
  auto const& classes = schedule.place_classes;
  return position(id) < classes.size() ? classes[position(id)] : unknown;
}

auto chart_coaches_json(formation const& train, timetable const& schedule) {
  auto out = contract::list_of(train.coaches, [](coach const& each) {
    return contract::DepartureChartCoachesItem{.coach = each.number, .seats = {}};
  });
  for (auto const& of : train.classes) {
    for (auto const& each : of.seats) {
      out.at(each.coach)
          .seats.push_back({.position = text_of(each.position),
                            .seat = each.label,
                            .class_ = chart_class(schedule, of.place_class).code});
    }
  }
  return out;
}

contract::ChartTicket chart_ticket_json(timetable const& schedule, chart_ticket const& each) {
  auto const& t = each.ticket;
  auto out =
      contract::ChartTicket{.from = position(t.from),
                            .to = position(t.to),
                            .order_id = to_text(each.id.order),
                            .reference = to_text(reference_of(each.id.order)),
                            .booking_reference = to_text(reference_of(each.booking)),
                            .ticket_id = to_text(each.id),
                            .status = enum_entry(kChartStates, each.state),
                            .place = text_of(t.place),
                            .passenger_type = passenger_type_code(t.type, t.offer->passenger),
                            .channel = enum_entry(kOrderChannels, each.channel),
                            .test = each.is_test,
                            .lost = each.is_lost,
                            .kept = contract::only_if(each.is_kept, true),
                            .coach = t.coach,
                            .seat = t.label,
                            .class_ = chart_class(schedule, t.place_class).code};
  set_offer_fields(out, *t.offer, schedule.money);
  return out;
}

contract::DepartureChartWaitlistItem chart_waitlist_json(timetable const& schedule,
                                                         chart_waitlist_entry const& each) {
  return {.from = position(each.wish.from),
          .to = position(each.wish.to),
          .order_id = to_text(each.order),
          .reference = to_text(reference_of(each.order)),
          .class_ = chart_class(schedule, each.wish.place_class).code,
          .passengers = each.passengers,
          .accepts_standing = each.wish.standing,
          .paid_at = {each.paid_at, schedule.operator_offset(each.paid_at)},
          .closes_at = {each.wish.closes_at, schedule.operator_offset(each.wish.closes_at)}};
}

contract::ChartProtection chart_protection_json(protection const& p,
                                                departure_record const& d,
                                                catalog_snapshot const& catalog,
                                                instant now) {
  auto const part = p.part.value_or(stretch{stop_index{}, last_stop_of(d)});
  auto out = contract::ChartProtection();
  out.from = position(part.from);
  out.to = position(part.to);
  out.segments_min = p.segments_min;
  out.boards_at = contract::list_of(p.boards_at, [](stop_index stop) { return position(stop); });
  auto const& channels = catalog.quotas->book().channels();
  for (auto i = std::size_t{0}; ~p.channels != 0 && i < channels.size(); ++i) {
    if ((p.channels >> i & 1U) != 0) out.channels.emplace_back(channels[i]);
  }
  auto const until_departure = std::chrono::ceil<seconds>(d.departs_at({}) - now);
  for (auto const& each : d.classes) {
    if (p.place_class && *p.place_class != each.place_class) continue;
    out.seats.push_back({.planned = kept_seats(p, each.seats, seconds::max()),
                         .now = kept_seats(p, each.seats, until_departure),
                         .class_ = chart_class(catalog.schedule(), each.place_class).code});
  }
  for (auto const& step : p.releases) {
    out.releases.push_back(
        {.minutes_before = step.before.count() / 60, .left_permille = step.left_permille});
  }
  return out;
}

// Quotas are those of the catalog in force, so they say nothing about a departure that is over or
// has other stops.
std::optional<contract::DepartureChartQuota> chart_quota_json(departure_record const& d,
                                                              catalog_snapshot const& catalog,
                                                              instant now) {
  auto const* const train = catalog.schedule().find(d.id.service);
  if (!catalog.quotas || train == nullptr || train->calls.size() != d.stops || d.is_cancelled() ||
      phase_of(d, now) == departure_phase::finished) {
    return std::nullopt;
  }
  auto const& quotas = catalog.quotas->book();
  auto const plan = quotas.plan_for(catalog.schedule(), *train, d.id.day);
  if (!plan) return std::nullopt;
  return contract::DepartureChartQuota{
      .bid_prices = quotas.uses_bid_prices(*train, d.id.day),
      .name = plan->name,
      .protections = contract::list_of(plan->protections, [&](protection const& each) {
        return chart_protection_json(each, d, catalog, now);
      })};
}

}  // namespace

contract::BoardDeparture board_departure_json(timetable const& schedule,
                                              board_entry const& entry,
                                              instant now) {
  auto const d = as_served(entry.departure);
  auto const sums = occupancy_of(d);
  auto const is_reported_cancelled = !d.is_cancelled() && d.status.skips_all(d.stops);
  auto const* const run = schedule.find(d.id.service);
  return {.departure_id = to_text(d.id),
          .date = d.id.day,
          .service = train_title(d.route.run.numbers),
          .title = service_labels_of(schedule, d.id.service).title,
          .mode = name_of(mode_of(schedule, d.id.service)),
          .kind = d.route.run.kind,
          .origin = board_stop_json(d, d.is_cancelled() ? stop_index{} : d.runs_from),
          .terminus = board_stop_json(d, d.is_cancelled() ? last_stop_of(d) : d.runs_to),
          .stop = board_stop_json(d, entry.stop),
          .reported_cancelled = is_reported_cancelled,
          .skipped_stops = is_reported_cancelled || d.is_cancelled() ? 0 : d.status.skipped.size(),
          .status = d.is_cancelled() ? "cancelled" : (d.is_shortened() ? "shortened" : "runs"),
          .phase = enum_entry(kBoardPhases, phase_of(d, now)),
          .delay_minutes = late_minutes(longest_delay(d)),
          .early_minutes = early_minutes(longest_delay(d)),
          .sales_closed = d.status.sales_closed || (run != nullptr && run->is_disputed) ||
                          is_reported_cancelled,
          .seats = sums.seats,
          .sold = d.sold,
          .held = d.held,
          .peak = sums.peak,
          .peak_permille = sums.peak_permille(),
          .load_permille = sums.load_permille(),
          .waiting_orders = d.waiting_orders,
          .waiting_passengers = d.waiting_passengers};
}

contract::DepartureChart chart_json(departure_chart const& chart,
                                    catalog_snapshot const& catalog,
                                    instant now,
                                    bool is_up_to_date) {
  auto const d = as_served(chart.departure);
  auto const& schedule = catalog.schedule();
  auto out = contract::DepartureChart();
  out.departure =
      board_departure_json(schedule, {d, d.is_cancelled() ? stop_index{} : d.runs_from}, now);
  out.up_to_date = is_up_to_date;
  // As the routes that change a departure decide it.
  out.operable = schedule.runs(d.id) && !d.is_cancelled() && !d.is_closed &&
                 (d.is_opened || d.arrives_at(last_stop_of(d)) > now);
  out.settled = std::ranges::none_of(
      chart.tickets, [](chart_ticket const& each) { return each.is_lost && !each.is_kept; });
  out.formation = chart.coaches != nullptr ? chart.coaches->name : d.formation;
  for (auto i = std::uint16_t{0}; i < d.stops; ++i) {
    out.stops.push_back(board_stop_json(d, stop_index{i}));
  }
  for (auto const& each : d.classes) {
    auto const& shown = chart_class(schedule, each.place_class);
    out.classes.push_back({.seats = each.seats,
                           .sold = contract::list_of(each.sold),
                           .class_ = shown.code,
                           .class_name = shown.name_zh,
                           .class_name_en = shown.name_en});
  }
  if (chart.coaches != nullptr) out.coaches = chart_coaches_json(*chart.coaches, schedule);
  out.tickets = contract::list_of(
      chart.tickets, [&](auto const& each) { return chart_ticket_json(schedule, each); });
  for (auto const& each : d.blocks) {
    out.blocks.push_back({.from = position(each.from),
                          .to = position(each.to),
                          .coach = each.coach,
                          .seat = each.label});
  }
  out.waitlist = contract::list_of(
      chart.waitlist, [&](auto const& each) { return chart_waitlist_json(schedule, each); });
  out.quota = chart_quota_json(d, catalog, now);
  return out;
}

}  // namespace chepiao::api::console
