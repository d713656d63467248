#include "server/cluster/leader_probe.h"

#include <memory>
#include <utility>

namespace chepiao::app {
namespace {

constexpr auto kProbeInterval = milliseconds{1000};
constexpr auto kProbeTimeout = milliseconds{2000};
constexpr auto kIsolatedAfter = seconds{5};

class probe_responder final : public http::responder {
 public:
  explicit probe_responder(std::atomic<std::chrono::steady_clock::time_point>& answered_at)
      : answered_at_{answered_at} {}

  void respond(http::response response) override {
    if (response.status == 200) {
      answered_at_ = std::chrono::steady_clock::now();
    }
  }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

 private:
  std::atomic<std::chrono::steady_clock::time_point>& answered_at_;
};

}  // namespace

leader_probe::leader_probe(digest256 const& peer_key,
                           std::function<std::optional<std::string>()> leader,
                           std::function<milliseconds()> silence)
    : silence_{std::move(silence)},
      forwarder_{{.peer_key = peer_key,
                  .upstream = std::move(leader),
                  .failure = [](http::forward_outcome) { return http::response{.status = 503}; },
                  .response_deadline = kProbeTimeout}} {}

void leader_probe::start() {
  thread_.start([this] {
    if (silence_() >= kProbeInterval) {
      auto request = http::request{};
      request.method = "GET";
      request.path = "/leaderz";
      request.peer = "127.0.0.1";
      forwarder_.forward(std::move(request), std::make_unique<probe_responder>(answered_at_));
    }
    return kProbeInterval;
  });
}

bool leader_probe::is_isolated() const {
  return silence_() >= kIsolatedAfter &&
         std::chrono::steady_clock::now() - answered_at_.load() >= kIsolatedAfter;
}

}  // namespace chepiao::app
