#include "server/endpoint/context.h"

#include "notify/outbox/outbox.h"

namespace chepiao::api {

public_context::public_context(std::shared_ptr<endpoint_environment const> environment,
                               contract::operation const& called,
                               http::request received)
    : node_services{environment->node},
      environment_{std::move(environment)},
      version_{environment_->current_version()},
      operation{called},
      request{std::move(received)},
      version{*version_},
      catalog{*version.catalog},
      schedule{catalog.schedule()} {}

contract::timestamp public_context::local(instant at) const {
  return {at, schedule.operator_offset(at)};
}

std::optional<contract::timestamp> public_context::local(std::optional<instant> at) const {
  return at ? std::optional{local(*at)} : std::nullopt;
}

async_state::pointer public_context::enqueue(pool_name pool,
                                             std::optional<urgency> priority,
                                             async_state::step work) const {
  auto out = async_state::make();
  auto job = [out, run = std::move(work)]() mutable { async_state::settle_by(out, run, nullptr); };
  if (!environment_->enqueue(pool, priority.value_or(operation.queue_priority), std::move(job))) {
    out->settle({.refused = api_error{refusal_code::overloaded}});
  }
  return out;
}

request_context::request_context(std::shared_ptr<endpoint_environment const> const& environment,
                                 contract::operation const& called,
                                 http::request received)
    : public_context{environment, called, std::move(received)},
      leader_services{environment->leader.value()},
      caller{request.caller.account} {
  if (mail != nullptr && (mail->sends_email() || mail->sms_provider())) outbox = mail;
  if (mail != nullptr && !mail->sends_email()) mail = nullptr;
}

}  // namespace chepiao::api
