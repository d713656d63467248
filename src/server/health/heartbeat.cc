#include "server/health/heartbeat.h"

#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/http_client/no_answer_text.h"

namespace chepiao::health {
namespace {

constexpr auto kHeartbeatInterval = seconds{60};

std::string heartbeat_cause(outbound::no_answer why) {
  if (why == outbound::no_answer::too_long) return "the response is too large";
  if (why == outbound::no_answer::not_allowed) return "this address or port is not allowed";
  return std::string{cause_of(why)};
}

}  // namespace

void send_heartbeat(outbound::caller& calls,
                    std::string url,
                    std::move_only_function<void(std::optional<std::string>)> done) {
  calls.send({.url = std::move(url)}, [done = std::move(done)](auto const& got) mutable {
    if (!got) return done(heartbeat_cause(got.error()));
    if (got->status / 100 != 2) return done(fmt::format("HTTP status {}", got->status));
    done(std::nullopt);
  });
}

void heartbeat::send_if_due() {
  auto url = url_.get();
  if (url.empty() || !has_elapsed(kHeartbeatInterval, sent_at_, time_.now())) return;
  sent_at_ = time_.now();
  send_heartbeat(calls_, std::move(url), [last = last_](std::optional<std::string> failure) {
    if (failure && *failure != last.get().cause) spdlog::warn("the heartbeat failed: {}", *failure);
    last.set(failure ? finding{level::warning, {"未能送达", "Not delivered"}, *failure}
                     : finding{level::ok, {"正常", "OK"}});
  });
}

std::optional<finding> heartbeat::status() const {
  return url_.get().empty() ? std::nullopt : std::optional{last_.get()};
}

}  // namespace chepiao::health
