#include "server/v1/watch_json.h"

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/place_index.h"
#include "retail/watch/watch_party.h"
#include "server/common/all_refusals.h"

namespace chepiao::api::v1 {
namespace {

std::string_view word_for(watch_state state) {
  switch (state) {
    case watch_state::watching:
      return "WATCHING";
    case watch_state::ordered:
      return "ORDERED";
    case watch_state::told:
      return "TOLD";
    case watch_state::stopped:
      return "STOPPED";
    case watch_state::over:
      return "OVER";
  }
  std::unreachable();
}

std::string_view word_for(watch_news::step what) {
  switch (what) {
    case watch_news::step::begun:
      return "begun";
    case watch_news::step::refused:
      return "refused";
    case watch_news::step::ordered:
      return "ordered";
    case watch_news::step::told:
      return "told";
    case watch_news::step::stopped:
      return "stopped";
    case watch_news::step::over:
      return "over";
    case watch_news::step::superseded:
      return "superseded";
    case watch_news::step::joined:
      return "joined";
    case watch_news::step::waited:
      return "waited";
    case watch_news::step::left_waiting:
      return "left_waiting";
    case watch_news::step::tried:
      return "tried";
  }
  std::unreachable();
}

std::string_view word_for(watched_passenger::status has) {
  switch (has) {
    case watched_passenger::status::waiting:
      return "WAITING";
    case watched_passenger::status::ordered:
      return "ORDERED";
    case watched_passenger::status::pending:
      return "PENDING";
    case watched_passenger::status::ticketed:
      return "TICKETED";
  }
  std::unreachable();
}

std::vector<contract::WatchedPassenger> watch_party_json(identity const& accounts,
                                                         watch_job const& job) {
  auto out = std::vector<contract::WatchedPassenger>{};
  for (auto const& who : party_of(job)) {
    auto const known = accounts.find(job.wish.passengers[out.size()].passenger);
    out.push_back({.name = known ? known->name : std::string{},
                   .status = word_for(who.has),
                   .order_id = contract::unless_empty(who.order ? to_text(*who.order) : "")});
  }
  return out;
}

std::vector<contract::WatchedDisruption> watch_disruptions_json(timetable const& schedule,
                                                                watch_job const& job) {
  auto out = std::vector<contract::WatchedDisruption>{};
  for (auto const& train : job.progress.trains) {
    auto const* const run = schedule.find(train.departure.service);
    if (run != nullptr && (job.state == watch_state::watching || train.is_cancelled)) {
      out.push_back({.service = run->numbers.front(),
                     .date = train.departure.day,
                     .cancelled = train.is_cancelled,
                     .delay_minutes = train.delay_minutes});
    }
  }
  return out;
}

// By the operator's clock.
contract::timestamp watch_time(timetable const& schedule, instant at) {
  return {at, schedule.utc_offset(station_id{}, at)};
}

// A place that the timetable no longer has keeps the text that was typed.
contract::WatchJobWishWaysItem watch_route_json(timetable const& schedule, watched_way const& way) {
  auto const from = place_index_of(schedule).resolve(way.from);
  auto const to = place_index_of(schedule).resolve(way.to);
  return {.from = way.from,
          .to = way.to,
          .from_name = from ? from->name : way.from,
          .from_name_en = from ? from->name_en : way.from,
          .to_name = to ? to->name : way.to,
          .to_name_en = to ? to->name_en : way.to};
}

contract::WatchJobWish watch_criteria_json(timetable const& schedule, watch_wish const& wish) {
  auto const time_of_day = [](std::int32_t minute) {
    return fmt::format("{:02}:{:02}", minute / 60, minute % 60);
  };
  auto const route = [&](watched_way const& way) { return watch_route_json(schedule, way); };
  auto extras = std::vector<contract::WatchedExtra>{};
  for (auto i = std::size_t{0}; i < wish.passengers.size(); ++i) {
    for (auto const& each : wish.passengers[i].extras) {
      extras.push_back({.passenger = i, .code = each.code, .quantity = each.quantity});
    }
  }
  return {.dates = wish.days,
          .ways = contract::list_of(wish.ways, route),
          .classes = contract::list_of(wish.classes),
          .services = contract::list_of(wish.services),
          .not_services = contract::list_of(wish.not_services),
          .standing = wish.standing,
          .only_tell = wish.only_tell,
          .relay = wish.relay,
          .longer = wish.longer,
          .changes = wish.changes,
          .waitlist = wish.waitlist,
          .dry = wish.dry,
          .seats = wish.seats,
          .group = wish.group,
          .begins_at = wish.begins == instant{} ? std::nullopt
                                                : std::optional{watch_time(schedule, wish.begins)},
          .leaves_from = time_of_day(wish.leaves_from_minute),
          .leaves_until = time_of_day(wish.leaves_until_minute),
          .arrives_by =
              contract::unless_empty(wish.arrives_by_minute.transform(time_of_day).value_or("")),
          .duration_max_minutes = wish.minutes_max,
          .price_max = count(wish.price_max),
          .passengers = wish.passengers.size(),
          .fewest = wish.fewest,
          .product = contract::unless_empty(wish.product),
          .extras = contract::only_if(!extras.empty(), extras),
          .promo_code = contract::unless_empty(wish.promo_code)};
}

// In the words of the table of refusals, as it is now; nothing for no refusal, or none of today's.
std::optional<contract::WatchJobNewsItemWhy> watch_refusal_json(std::string_view code) {
  for (auto const known : all_refusals()) {
    if (auto const& row = row_of(known); row.wire_code == code) {
      return contract::WatchJobNewsItemWhy{.code = code, .zh = row.text_zh, .en = row.text_en};
    }
  }
  return std::nullopt;
}

contract::WatchJobNewsItem watch_event_json(timetable const& schedule, watch_news const& each) {
  auto const* const run = each.departure ? schedule.find(each.departure->service) : nullptr;
  return {.at = watch_time(schedule, each.at),
          .what = word_for(each.what),
          .why = watch_refusal_json(each.why),
          .service = run != nullptr ? run->numbers.front() : "",
          .date = each.departure ? to_text(each.departure->day) : "",
          .class_ = each.place_class};
}

}  // namespace

contract::WatchJob watch_job_json(timetable const& schedule,
                                  identity const& accounts,
                                  watch_job const& job) {
  auto const disruptions = watch_disruptions_json(schedule, job);
  auto const id_text = [](order_id id) { return to_text(id); };
  auto const event_json = [&](watch_news const& each) { return watch_event_json(schedule, each); };
  return {.watch_id = to_text(job.id),
          .status = word_for(job.state),
          .created_at = watch_time(schedule, job.created_at),
          .order_id = job.order.transform(id_text),
          .party = contract::only_if(!job.order || !job.progress.party.empty(),
                                     watch_party_json(accounts, job)),
          .disruptions = contract::only_if(!disruptions.empty(), disruptions),
          .waitlist_order_id = job.waits.order.transform(id_text),
          .unmatched_services = contract::list_of(job.wish.unmatched_services),
          .wish = watch_criteria_json(schedule, job.wish),
          .news = contract::list_of(job.news, event_json)};
}

}  // namespace chepiao::api::v1
