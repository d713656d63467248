#pragma once

#include <functional>
#include <memory>
#include <string>

#include "identity/abuse/challenge_desk.h"
#include "identity/abuse/device_names.h"
#include "identity/abuse/sentry.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
#include "server/middleware/slow_lane.h"

namespace chepiao::api {

struct abuse_filter_settings {
  guard_rules rules = {};
  milliseconds delay{3'000};  // of an order that looks a little like a program's
};

// Middleware for rate limits and bot mitigation. Challenges, delays or rejects an order by the
// caller's risk score (identity/abuse). It learns from the journal what became of orders, whichever
// interface they came through. Any thread.
class abuse_filter final : public durable_listener {
 public:
  struct parts {
    live_catalog const& catalog;
    identity const& people;
    clock const& time;
    rng& chance;
    std::function<bool()> is_quiet;  // does nobody wait for the deciding thread?
  };
  // `parts` outlive stop().
  abuse_filter(parts, abuse_filter_settings);

  // Takes no more requests; answers those that wait. Before the server's endpoints end.
  void stop() { lane_.stop(); }

  http::handler wrap(errand, http::handler next);
  // Applies the rate limit alone: the caller's risk score is neither read nor changed.
  http::handler wrap_count_only(errand, http::handler next);

  void on_durable(std::uint64_t seq, shared_records const&) override;

  // Told by the endpoints that know.
  void signed_up(account_id who) { watch_.signed_up(who, parts_.time.now()); }
  void signed_in(account_id who) { watch_.signed_in(who, parts_.time.now()); }

  // A challenge for who asks: light for an account's orders, firm for who is not signed in.
  void challenge(http::request const&,
                 std::string_view kind,
                 std::move_only_function<void(result<challenge_desk::issued>)>);
  // Would an order of theirs need one if it came now?
  bool will_challenge(http::request const&);
  // For clients that know no challenge: with this as its answer an order is delayed where it would
  // have needed one. Whoever is outside cannot know it.
  std::string const& waits_instead() const { return waits_instead_; }
  std::string new_device() const { return devices_.fresh(parts_.chance); }

  sentry& watch() { return watch_; }

 private:
  struct visit;
  using reply_to = std::unique_ptr<http::responder>;

  siphash_key new_key() const;
  digest256 new_secret() const;
  asker asker_of(http::request const&) const;
  void receive(std::shared_ptr<visit>);
  void receive_order(std::shared_ptr<visit> const&);
  void receive_stranger(std::shared_ptr<visit> const&);
  void treat(std::shared_ptr<visit> const&);
  void hear(event const&, instant);

  parts const parts_;
  abuse_filter_settings const settings_;
  sentry watch_;
  device_names devices_;
  std::string const waits_instead_;
  worker_pool artists_{{.threads = 1, .queue_max = 64}};
  challenge_desk desk_;
  slow_lane lane_;  // ends first: who waits there goes on here
};

}  // namespace chepiao::api
