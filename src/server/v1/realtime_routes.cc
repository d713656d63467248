#include "server/v1/realtime_routes.h"

#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "planning/realtime/published_feed.h"
#include "server/common/answers.h"

namespace chepiao::api::v1 {
namespace {

// The published feed, made at most once a second however many ask.
class recent_trip_updates {
 public:
  explicit recent_trip_updates(realtime_dependencies const& with) : with_{with} {}

  http::response answer() {
    auto const lock = std::scoped_lock{mutex_};
    auto const now = with_.time.now();
    if (body_ == nullptr || now - made_at_ >= seconds{1}) {
      body_ = std::make_shared<std::string const>(
          gtfs_rt::trip_updates_feed(with_.schedule, with_.seats, with_.limits.presale_days, now));
      made_at_ = now;
    }
    return {.status = 200,
            .content_type = "application/x-protobuf",
            .headers = {{"Cache-Control", "public, max-age=5"}},
            .shared_body = body_};
  }

 private:
  realtime_dependencies with_;
  std::mutex mutex_;
  std::shared_ptr<std::string const> body_;
  instant made_at_{};
};

}  // namespace

route_table realtime_routes(realtime_dependencies const& deps) {
  auto const policy =
      route_policy{.access = kPublic, .priority = urgency::browse, .rate_limit = errand::browse};
  // Its readers are programs, which cannot answer a challenge.
  auto for_programs = policy;
  for_programs.scores_risk = false;
  return {
      {"GET", "/api/v1/alerts", policy, list_alerts{deps}},
      {"GET", "/api/v1/gtfs-rt/trip-updates", for_programs,
       [feed = std::make_shared<recent_trip_updates>(deps), &readers = deps.readers](
           http::request const&, reply_to reply) {
         respond_from(readers, urgency::browse, std::move(reply),
                      [feed] { return feed->answer(); });
       }},
  };
}

}  // namespace chepiao::api::v1
