#include <algorithm>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "contract/watch.h"
#include "platform/base/await_result.h"
#include "platform/text/ascii.h"
#include "platform/text/json_text.h"
#include "retail/watch/trip_search.h"
#include "retail/watch/watch_disruptions.h"
#include "retail/watch/watch_party.h"
#include "retail/watch/watchman.h"
#include "sales/availability/live_status.h"
#include "sales/command/promo_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/seat_wish.h"
#include "sales/read_model/order_view.h"
#include "server/common/caller.h"
#include "server/common/place_lookup.h"
#include "server/common/refusals.h"
#include "server/common/stretch.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/place_suggestions.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"
#include "server/v1/promo_claim.h"
#include "server/v1/promo_guesses.h"
#include "server/v1/watch_json.h"

// Watch jobs: a journey that is described once, and bought as soon as there are seats.

namespace chepiao::api::v1 {
namespace {

// "08:30" as minutes of the day; "24:00" is its end.
result<std::int32_t> watch_minute(std::string_view text, std::string const& field) {
  auto const fits = std::ranges::equal(text, std::string_view{"dd:dd"}, [](char c, char wanted) {
    return wanted == 'd' ? is_digit(c) : c == wanted;
  });
  if (!fits || text[3] > '5' || text > "24:00") return refuse(refusal_code::invalid_field, field);
  auto const number_at = [&](std::size_t i) { return (text[i] - '0') * 10 + (text[i + 1] - '0'); };
  return number_at(0) * 60 + number_at(3);
}

api_result<void> check_watched_place(timetable const& schedule,
                                     std::string_view text,
                                     std::string field) {
  auto found = stations_named(schedule, text, field);
  // A job keeps the text, so a translated name, which may change, will not do.
  if (found && resolve_place(schedule, text).empty()) {
    found = refuse(refusal_code::unknown_station, std::move(field));
  }
  if (!found) return std::unexpected{with_suggestions(schedule, found.error(), text)};
  return {};
}

// The code of a class that is given by code or by Chinese name.
result<std::string> watched_class(timetable const& schedule,
                                  std::string const& text,
                                  std::string field) {
  auto const named = std::ranges::find(schedule.place_classes, text, &place_class::name_zh);
  auto const is_name = named != schedule.place_classes.end() && !schedule.class_by_code(text);
  auto code = is_name ? named->code : text;
  TRY(class_called(schedule, code, std::move(field)));
  return code;
}

// Without the passengers, who have no ids yet.
api_result<watch_wish> watch_criteria_of(timetable const& schedule,
                                         contract::NewWatchJob const& body) {
  auto out = watch_wish{};
  out.days = body.dates;
  for (auto const& way : body.ways) {
    auto const path = path_in("ways", out.ways.size());
    TRY(check_watched_place(schedule, way.from, path + ".from"));
    TRY(check_watched_place(schedule, way.to, path + ".to"));
    out.ways.push_back({.from = way.from, .to = way.to});
  }
  for (auto const& text : body.classes) {
    out.classes.push_back(
        TRY(watched_class(schedule, text, path_in("classes", out.classes.size()))));
  }
  if (auto const& list = body.services) out.services.assign(list->begin(), list->end());
  if (auto const& list = body.not_services) out.not_services.assign(list->begin(), list->end());
  out.standing = body.standing.value_or(false);
  out.only_tell = body.only_tell.value_or(false);
  out.relay = body.relay.value_or(false);
  out.longer = body.longer.value_or(false);
  out.changes = body.changes.value_or(false);
  out.waitlist = body.waitlist.value_or(false);
  out.dry = body.dry.value_or(false);
  out.group = body.group.value_or("");
  out.product = body.product.value_or("");
  out.promo_code = normalized_promo_code(body.promo_code.value_or(""));
  out.seats = body.seats.value_or("");
  if (body.seats && !parse_seat_wish(out.seats)) {
    return refuse(refusal_code::invalid_field, "seats");
  }
  out.begins = body.begins_at ? body.begins_at->at : instant{};
  out.leaves_from_minute = TRY(watch_minute(body.leaves_from.value_or("00:00"), "leaves_from"));
  out.leaves_until_minute = TRY(watch_minute(body.leaves_until.value_or("24:00"), "leaves_until"));
  if (body.arrives_by) out.arrives_by_minute = TRY(watch_minute(*body.arrives_by, "arrives_by"));
  out.minutes_max = body.duration_max_minutes.value_or(0).as<std::int32_t>();
  out.price_max = minor_units{std::int64_t{body.price_max.value_or(0)}};
  return out;
}

// The same request sent again is the same job; and an order's id shows half of it, so that nobody
// may guess it.
watch_id watch_id_of(keyed_hash const& secret, account_id account, std::string_view key) {
  auto text = std::string{"watch job "};
  append_hex(text, std::to_underlying(account));
  text += ' ';
  text += key;
  auto const hash = secret.of(std::as_bytes(std::span{text}));
  auto value = std::uint64_t{0};
  std::memcpy(&value, hash.data(), sizeof value);
  return watch_id{value};
}

using new_watch_job = with_headers<contract::WatchJob>;

// Finds typing errors now, and keeps a job's news from being a way to guess codes without a limit.
// Whether the code applies is known only when the job orders. Blocks.
api_result<void> check_watch_promo(request_context const& c,
                                   promo_guesses& guesses,
                                   std::string const& code) {
  TRY(find_typed_promo(c, guesses, code));
  return {};
}

api_result<new_watch_job> start_watch_job(request_context const& c,
                                          promo_guesses& guesses,
                                          watch_id id,
                                          watch_wish criteria) {
  if (!criteria.promo_code.empty()) TRY(check_watch_promo(c, guesses, criteria.promo_code));
  if (criteria.changes) {
    auto const live = live_timetable{c.schedule, c.catalog.limits, c.inventory.seats()};
    criteria.trips = trips_of(c.version.plan, live, criteria, c.time.now());
  }
  auto const job = TRY(c.watch.add(c.caller, id, std::move(criteria)));
  if (!c.accounts.username_of(c.caller)) {  // erased while this waited
    c.watch.forget(c.caller);
    return refuse(refusal_code::unauthenticated);
  }
  return new_watch_job{watch_job_json(c.schedule, c.accounts, job),
                       {{"Location", "/api/v1/watch-jobs"}}};
}

async_result<new_watch_job> add_watch_job(request_context const& c,
                                          promo_guesses& guesses,
                                          result<contract::NewWatchJob> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto criteria = TRY(watch_criteria_of(c.schedule, body));
  if (std::cmp_greater(body.passengers.size(), c.catalog.limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  auto const people = TRY(read_travellers(c, {}, body.passengers));
  auto const& travellers = people.travellers;
  if (!criteria.only_tell) {
    // The job orders without the dates of birth, so the ticket type must be right on every day.
    for (auto const day : criteria.boarding_days()) {
      TRY(check_ages(c.catalog, people, day));
    }
  }
  auto const fewest = body.fewest.value_or(0);
  if (fewest > std::ssize(travellers)) return refuse(refusal_code::invalid_field, "fewest");
  criteria.fewest = fewest.as<std::uint8_t>();
  auto const id = watch_id_of(c.accounts.signature(), c.caller, key);
  return store_travellers(c, travellers, people.choices)
      .then([&c, &guesses, id, criteria](auto const& party) mutable {
        criteria.passengers = party;
        return c.run_on(
            criteria.changes ? pool_name::planners : pool_name::readers,
            [&c, &guesses, id, criteria] { return start_watch_job(c, guesses, id, criteria); });
      });
}

bool may_be_cancelled(free_counts const* counts, service const& run) {
  return is_cancelled(counts, run, stop_index{}, stop_index{run.segments()}) ||
         announced_status(counts, run) != nullptr;
}

// A job that has ended follows its trains no longer. These are the ones that it names.
std::vector<disrupted_train> disruptions_now(request_context const& c, watch_job const& job) {
  auto const& seats = c.inventory.seats();
  auto named = std::vector<departure_id>{};
  auto const add = [&](std::optional<departure_id> id) {
    auto const* const run = id ? c.schedule.find(id->service) : nullptr;
    if (run != nullptr && may_be_cancelled(seats.find(*id), *run)) named.push_back(*id);
  };
  std::ranges::for_each(job.progress.party, add, &watched_passenger::departure);
  std::ranges::for_each(job.progress.trains, add, &disrupted_train::departure);
  std::ranges::for_each(job.news, add, &watch_news::departure);
  if (named.empty()) return {};  // saves the search
  auto options = options_of(c.schedule, seats, c.catalog.limits, job.wish, job.created_at);
  std::erase_if(options, [&](watch_option const& each) {
    return std::ranges::find(named, each.first_ride().departure) == named.end();
  });
  return disruptions_of(c.schedule, seats, job.wish, options, job.created_at).trains;
}

// What the passengers of the caller's jobs have now. Blocks.
class watched_tickets {
 public:
  explicit watched_tickets(request_context const& c) : c_{c} {}

  std::optional<order_status> status_of(passenger_ref const& who, std::optional<order_id> id) {
    auto stored = id ? c_.orders.find(*id) : std::nullopt;
    if (!stored) return std::nullopt;
    auto const order = view_of(*std::move(stored));
    if (order.changed.any() && latest_.empty()) {
      for (auto& each : c_.orders.orders_of(c_.caller, "", kOrdersMax).orders) {
        latest_.push_back(view_of(std::move(each)));
      }
    }
    return ticket_status(who, order, latest_);
  }

 private:
  static constexpr auto kOrdersMax = std::size_t{100};

  request_context const& c_;
  std::vector<order_view> latest_;
};

// What another order gives a passenger.
watched_passenger::status party_status_by(order_status ticket) {
  switch (ticket) {
    case order_status::init:
    case order_status::reserved:
    case order_status::paid:
      return watched_passenger::status::pending;
    case order_status::ticketed:
    case order_status::changed:
      return watched_passenger::status::ticketed;
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
      return watched_passenger::status::waiting;
  }
  std::unreachable();
}

// A job stores what it saw last, which is out of date once it has ended.
contract::WatchJob present_job_json(request_context const& c,
                                    watch_job job,
                                    watched_tickets* tickets) {
  auto const has_ended = job.state != watch_state::watching;
  if (has_ended) job.progress.trains = disruptions_now(c, job);
  auto statuses = std::vector<std::optional<contract::text>>{};
  for (auto& who : job.progress.party) {
    auto const ticket = tickets != nullptr
                            ? tickets->status_of(job.wish.passengers.at(statuses.size()), who.order)
                            : std::nullopt;
    statuses.push_back(ticket ? std::optional<contract::text>{status_name(*ticket)} : std::nullopt);
    if (ticket && has_ended && who.has != watched_passenger::status::ordered) {
      who.has = party_status_by(*ticket);
    }
  }
  auto out = watch_job_json(c.schedule, c.accounts, job);
  for (auto i = std::size_t{0}; out.party && i < statuses.size(); ++i) {
    out.party->at(i).order_status = statuses[i];
  }
  return out;
}

// The jobs are read first, so that the order store has every order that they name.
result<contract::WatchJobs> list_watch_jobs(request_context const& c) {
  auto const jobs = c.watch.jobs_of(c.caller);
  auto const is_current = order_history(c).catch_up();
  auto const status_of = [&](std::optional<order_id> id) {
    auto const order = id && is_current ? c.orders.find(*id) : std::nullopt;
    return order ? std::optional<contract::text>{status_name(order->status)} : std::nullopt;
  };
  auto tickets = watched_tickets{c};
  return contract::WatchJobs{contract::list_of(jobs, [&](watch_job const& job) {
    auto out = present_job_json(c, job, is_current ? &tickets : nullptr);
    out.order_status = status_of(job.order);
    out.waitlist_order_status = status_of(job.waits.order);
    return out;
  })};
}

result<void> stop_watch_job(request_context const& c) {
  auto const id = parse_watch_id(c.path());
  if (!id) return refuse(refusal_code::not_found);
  return c.watch.stop(c.caller, *id);
}

}  // namespace

void add_watch_job_endpoints(endpoint_table& table, promo_guesses& guesses) {
  table.add<op::addWatchJob>(
      [&guesses](request_context const& c, result<contract::NewWatchJob> const& input) {
        return add_watch_job(c, guesses, input);
      });
  table.add<op::listWatchJobs>(list_watch_jobs);
  table.add<op::stopWatchJob>(stop_watch_job);
}

}  // namespace chepiao::api::v1
