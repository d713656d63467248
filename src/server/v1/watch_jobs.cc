#include "server/v1/watch_jobs.h"

#include <cstring>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "retail/watch/trip_search.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/place_lookup.h"
#include "server/v1/new_party.h"
#include "server/v1/watch_body.h"
#include "server/v1/watch_text.h"

namespace chepiao::api::v1 {
namespace {

// The same request sent again is the same job; and an order's id shows half of it, so that nobody
// may guess it.
watch_id id_of(keyed_hash const& secret, account_id account, std::string_view key) {
  auto text = std::string{"watch job "};
  append_hex(text, std::to_underlying(account));
  text += ' ';
  text += key;
  auto const hash = secret.of(std::as_bytes(std::span{text}));
  auto value = std::uint64_t{0};
  std::memcpy(&value, hash.data(), sizeof value);
  return watch_id{value};
}

http::response created(add_watch_job const& with,
                       account_id account,
                       watch_id id,
                       watch_wish wish) {
  if (wish.changes) {
    wish.trips = trips_of(with.plan, with.schedule, wish, with.time.now());
  }
  auto const job = with.watch.add(account, id, std::move(wish));
  if (!job) {
    return refused(job.error());
  }
  if (!with.people.username_of(account)) {  // erased while this waited
    with.watch.forget(account);
    return refused(refusal_code::unauthenticated);
  }
  auto out = std::string{};
  append_watch_job(out, with.schedule, *job);
  auto answer = private_json(201, std::move(out));
  answer.headers.emplace_back("Location", "/api/v1/watch-jobs");
  return answer;
}

// The jobs are read first, so that the order store has every order that they name.
http::response job_list(list_watch_jobs const& with, account_id account) {
  auto const jobs = with.watch.jobs_of(account);
  auto const is_current = with.history.catch_up();
  auto const status_of = [&](std::optional<order_id> id) -> std::optional<order_status> {
    auto const order = id && is_current ? with.history.kept.find(*id) : std::nullopt;
    return order ? std::optional{order->status} : std::nullopt;
  };
  auto out = std::string{"{\"watch_jobs\":["};
  for (auto const& each : jobs) {
    out += out.back() == '[' ? "" : ",";
    append_watch_job(out, with.schedule, each,
                     {.order = status_of(each.order), .waitlist = status_of(each.waits.order)});
  }
  return private_json(200, out + "]}");
}

}  // namespace

void add_watch_job::operator()(http::request request,
                               std::unique_ptr<http::responder> reply) const {
  auto const account = account_of(people, request);
  auto const key = account ? idempotency_key(request) : std::unexpected{account.error()};
  auto refused_place = std::string{};
  auto body = key ? read_watch_body(schedule, limits, people, request, refused_place)
                  : std::unexpected{key.error()};
  if (!body) {
    return reply->respond(refused_with_suggestions(schedule, body.error(), refused_place));
  }
  auto const id = id_of(people.signature(), *account, *key);
  auto travellers = body->travellers;
  people.remember(*account, std::move(travellers),
                  [with = *this, account = *account, id, body = *std::move(body),
                   reply = std::move(reply)](result<std::vector<known_traveller>> known) mutable {
                    if (!known) {
                      return reply->respond(refused(known.error()));
                    }
                    body.wish.passengers = party_of(*known, body.travellers);
                    auto& workers = body.wish.changes ? with.planners : with.readers;
                    respond_from(workers, urgency::hold, std::move(reply),
                                 [with, account, id, wish = std::move(body.wish)] {
                                   return created(with, account, id, wish);
                                 });
                  });
}

void list_watch_jobs::operator()(http::request const& request,
                                 std::unique_ptr<http::responder> reply) const {
  auto const account = account_of(people, request);
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  respond_from(history.readers, urgency::browse, std::move(reply),
               [with = *this, account = *account] { return job_list(with, account); });
}

void stop_watch_job::operator()(http::request const& request,
                                std::unique_ptr<http::responder> reply) const {
  auto const account = account_of(people, request);
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  auto const id = parse_watch_id(request.captures.at(0));
  if (!id) {
    return reply->respond(refused(refusal{refusal_code::not_found}));
  }
  respond_from(readers, urgency::hold, std::move(reply), [with = *this, account = *account, id] {
    auto const done = with.watch.stop(account, *id);
    return done ? no_content() : refused(done.error());
  });
}

route_table watch_routes(watch_dependencies const& deps) {
  return {
      {"POST",
       "/api/v1/watch-jobs",
       {.access = needs("addWatchJob"), .priority = urgency::hold, .rate_limit = errand::hold},
       add_watch_job{deps.schedule, deps.limits, deps.accounts, deps.watch, deps.readers, deps.plan,
                     deps.planners, deps.time},
       kBodyBytesMax},
      {"GET",
       "/api/v1/watch-jobs",
       {.access = needs("listWatchJobs"), .priority = urgency::hold},
       list_watch_jobs{deps.schedule, deps.accounts, deps.watch, deps.history}},
      {"DELETE",
       "/api/v1/watch-jobs/{id}",
       {.access = needs("stopWatchJob"), .priority = urgency::hold},
       stop_watch_job{deps.accounts, deps.watch, deps.readers}},
  };
}

}  // namespace chepiao::api::v1
