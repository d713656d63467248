#include "platform/http_proxy/forwarder.h"

#include <algorithm>
#include <thread>
#include <utility>
#include <vector>

#include <pthread.h>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "platform/http_proxy/forwarded_message.h"
#include "platform/http_proxy/relay.h"
#include "platform/http_server/service.h"
#include "platform/http_server/web_socket.h"

namespace chepiao::http {
namespace {

constexpr auto kRelaySweepInterval = milliseconds{50};

}  // namespace

struct forwarder::impl {
  explicit impl(forwarder_options options) : shared{std::move(options)} {}

  // The pending timer also keeps the loop running.
  void sweep() {
    auto const upstream = is_stopping ? std::nullopt : shared.options.upstream();
    for (auto const& each : std::vector(shared.active.begin(), shared.active.end())) {
      each->sweep(upstream);
    }
    shared.pool.close_idle_for(shared.options.idle_deadline);
    if (!is_stopping) {
      timer.expires_after(kRelaySweepInterval);
      timer.async_wait([this](boost::system::error_code) { sweep(); });
    }
  }

  relay_context shared;
  boost::asio::steady_timer timer{shared.loop};
  bool is_stopping = false;
  std::thread thread;
};

forwarder::forwarder(forwarder_options options)
    : impl_{std::make_unique<impl>(std::move(options))} {
  boost::asio::post(impl_->shared.loop, [&self = *impl_] { self.sweep(); });
  impl_->thread = std::thread{[&loop = impl_->shared.loop] { loop.run(); }};
  ::pthread_setname_np(impl_->thread.native_handle(), "forward");
}

forwarder::~forwarder() {
  boost::asio::post(impl_->shared.loop, [&self = *impl_] {
    self.is_stopping = true;
    self.timer.cancel();
  });
  impl_->thread.join();
}

void forwarder::forward(request incoming, std::unique_ptr<responder> reply) {
  auto& shared = impl_->shared;
  auto address = shared.options.upstream();
  if (!address) {
    return shared.refuse(*reply, forward_outcome::unreachable);
  }
  if (!is_forwardable(incoming)) {
    return reply->respond(problem(refusal_code::bad_framing));
  }
  if (!count_up(shared.in_flight, shared.options.requests_max)) {
    return shared.refuse(*reply, forward_outcome::overloaded);
  }
  auto const make = web_socket_key(incoming) ? make_web_socket_relay : make_http_relay;
  boost::asio::post(shared.loop, [made = make(shared, std::move(incoming), std::move(reply)),
                                  address = *std::move(address)] { made->start(address); });
}

forwarder_metrics forwarder::metrics() const {
  auto out = forwarder_metrics{.in_flight = impl_->shared.in_flight};
  std::ranges::copy(impl_->shared.by_outcome, out.by_outcome.begin());
  return out;
}

}  // namespace chepiao::http
