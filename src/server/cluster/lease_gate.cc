#include "server/cluster/lease_gate.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "platform/base/lease_deadline.h"
#include "platform/http_server/talk.h"
#include "platform/runtime/bell_thread.h"
#include "server/cluster/forwarded_routes.h"
#include "server/cluster/journal_position.h"
#include "server/cluster/retry_after.h"
#include "server/common/cluster_refusals.h"
#include "server/middleware/route.h"

namespace chepiao::api {
namespace {

constexpr auto kPauseCheckInterval = milliseconds{100};

void refuse_while_paused(http::responder& reply, refusal_id code) {
  reply.respond(refused_for(code, seconds{1}));
}

// The responders of the requests under way, which the listeners limit. Whoever takes one answers.
class pending_replies {
 public:
  std::uint64_t add(std::unique_ptr<http::responder> reply) {
    auto const guard = std::lock_guard{mutex_};
    replies_.emplace_hint(replies_.end(), ++last_id_, std::move(reply));
    return last_id_;
  }

  // Null if the request was refused, now or before.
  std::unique_ptr<http::responder> take_unless_paused(std::uint64_t id) {
    auto lock = std::unique_lock{mutex_};
    auto found = replies_.extract(id);
    lock.unlock();
    if (found && is_paused()) {
      refuse_while_paused(*found.mapped(), refusal_code::outcome_unknown);
      return nullptr;
    }
    return found ? std::move(found.mapped()) : nullptr;
  }

  // Their handlers may wait for a commit until the pause ends.
  void refuse_all() {
    auto lock = std::unique_lock{mutex_};
    auto const all = std::exchange(replies_, {});
    lock.unlock();
    for (auto const& [id, reply] : all) {
      refuse_while_paused(*reply, refusal_code::outcome_unknown);
    }
  }

 private:
  std::mutex mutex_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, std::unique_ptr<http::responder>> replies_;
};

class gated_responder final : public http::responder {
 public:
  gated_responder(std::shared_ptr<pending_replies> pending, std::unique_ptr<http::responder> reply)
      : pending_{std::move(pending)}, id_{pending_->add(std::move(reply))} {}
  ~gated_responder() override { take(); }
  gated_responder(gated_responder const&) = delete;
  gated_responder& operator=(gated_responder const&) = delete;

  void respond(http::response response) override {
    if (auto const reply = take()) {
      reply->respond(std::move(response));
    }
  }
  std::shared_ptr<http::event_stream> stream() override {
    auto const reply = take();
    return reply ? reply->stream() : nullptr;
  }
  void converse(http::request const& request, http::talk with) override {
    if (auto const reply = take()) {
      reply->converse(request, std::move(with));
    }
  }

 private:
  std::unique_ptr<http::responder> take() {
    return pending_ ? std::exchange(pending_, nullptr)->take_unless_paused(id_) : nullptr;
  }

  std::shared_ptr<pending_replies> pending_;
  std::uint64_t id_;
};

// Responders share only `pending`, because the last of them may be destroyed on the thread.
struct lease_gate {
  lease_gate() {
    watcher.start([this] {
      if (is_paused()) {
        pending->refuse_all();
      }
      return kPauseCheckInterval;
    });
  }

  std::shared_ptr<pending_replies> const pending = std::make_shared<pending_replies>();
  bell_thread watcher{"lease-gate"};
};

http::handler gated(std::shared_ptr<lease_gate> gate, http::handler next) {
  return [gate = std::move(gate), next = std::move(next)](http::request&& request, reply_to reply) {
    if (is_paused()) {
      return refuse_while_paused(*reply, refusal_code::no_leader);
    }
    next(std::move(request), std::make_unique<gated_responder>(gate->pending, std::move(reply)));
  };
}

// Without Retry-After, which would make the server delay the next check on that connection.
http::handler gated_check(http::handler next) {
  return [next = std::move(next)](http::request&& request, reply_to reply) {
    if (is_paused()) {
      return reply->respond(refused_for(refusal_code::not_leader, seconds{0}));
    }
    next(std::move(request), std::move(reply));
  };
}

// The envelope has one code, 50001, for a fault of the server and for a database that is locked or
// away. The status tells proxies and clients that the second is worth another attempt.
void mark_storage_failure(http::response& response) {
  if (response.status == 500 &&
      response.body.contains(refusal_code::storage_failed.row().text_zh)) {
    response.status = 503;
    response.headers.emplace_back("Retry-After", "1");
  }
}

http::handler with_storage_status(http::handler next) {
  return [next = std::move(next)](http::request&& request, reply_to reply) {
    next(std::move(request), amending(std::move(reply), mark_storage_failure));
  };
}

bool has_envelope(http::route const& route) {
  return std::ranges::any_of(contract::operations(), [&](auto const& each) {
    return each.has_envelope && each.method == route.method && each.pattern == route.pattern;
  });
}

}  // namespace

std::vector<http::route> with_lease_gate(std::vector<http::route> routes) {
  auto const gate = std::make_shared<lease_gate>();
  for (auto& route : routes) {
    if (route.pattern == "/readyz" || route.pattern == "/leaderz") {
      route.handle = gated_check(std::move(route.handle));
    } else if (has_envelope(route)) {
      route.handle = with_envelope(gated(gate, with_storage_status(std::move(route.handle))));
    } else if (route.pattern != "/healthz" && route.pattern != "/metrics") {
      route.handle = gated(gate, std::move(route.handle));
    }
  }
  return routes;
}

}  // namespace chepiao::api
