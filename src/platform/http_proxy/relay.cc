#include "platform/http_proxy/relay.h"

#include <utility>

#include "platform/http_proxy/forwarded_message.h"

namespace chepiao::http {

relay_context::relay_context(forwarder_options given)
    : options{std::move(given)}, pool{loop, options.peer_key, options.idle_connections_max} {}

void relay_context::count(forward_outcome outcome) {
  by_outcome[std::to_underlying(outcome)].fetch_add(1, std::memory_order_relaxed);
}

void relay_context::refuse(responder& reply, forward_outcome outcome) {
  count(outcome);
  reply.respond(options.failure(outcome));
}

relay::relay(relay_context& shared, std::unique_ptr<responder> reply, bool may_write)
    : context_{shared}, reply_{std::move(reply)}, may_write_{may_write} {}

void relay::start(std::string const& address) {
  context_.active.insert(shared_from_this());
  deadline_ = std::chrono::steady_clock::now() + context_.options.connect_deadline;
  connection_ = context_.pool.take(address);
  connection_->open([self = shared_from_this()](bool is_open) {
    if (!is_open || self->has_ended_) {
      return self->end();
    }
    self->deadline_ = std::chrono::steady_clock::now() + self->context_.options.response_deadline;
    self->is_sent_ = true;
    self->send();
  });
}

void relay::sweep(std::optional<std::string> const& upstream) {
  if (upstream != connection_->address() || is_client_gone() ||
      (deadline_ && std::chrono::steady_clock::now() >= *deadline_)) {
    end();
  }
}

void relay::end() {
  if (has_ended_) {
    return;
  }
  auto const self = shared_from_this();
  leave();
  connection_->close();
  on_end();
  if (auto const reply = std::move(reply_)) {
    context_.refuse(
        *reply, is_sent_ && may_write_ ? forward_outcome::unknown : forward_outcome::unreachable);
  }
}

std::unique_ptr<responder> relay::take_responder() {
  deadline_.reset();
  context_.count(forward_outcome::answered);
  return std::move(reply_);
}

void relay::finish(upstream_response received, bool is_connection_reusable) {
  auto answer = response{.status = static_cast<int>(received.result_int()),
                         .content_type = {},
                         .body = std::move(received.body())};
  for (auto const& each : received) {
    add_relayed_header(answer, each.name_string(), each.value());
  }
  auto const self = shared_from_this();
  leave();
  is_connection_reusable ? context_.pool.put_back(connection_) : connection_->close();
  take_responder()->respond(std::move(answer));
}

void relay::leave() {
  has_ended_ = true;
  context_.active.erase(shared_from_this());
  context_.in_flight.fetch_sub(1, std::memory_order_relaxed);
}

}  // namespace chepiao::http
