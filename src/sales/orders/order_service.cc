#include "sales/orders/order_service.h"

#include <type_traits>
#include <utility>

#include "sales/orders/stand_in_documents.h"

namespace chepiao::sales {
namespace {

void set_test_mode(pipeline const& engine, std::vector<passenger_ref>& passengers) {
  for (auto& each : passengers) {
    each.accepts_test_pass = engine.accepts_test_money();
  }
}

hold_seats make_hold(pipeline const& engine, order_source source, order_request request) {
  set_test_mode(engine, request.passengers);
  add_stand_in_documents(request.order, request.passengers);
  return {.order = request.order,
          .account = request.account,
          .legs = std::move(request.legs),
          .passengers = std::move(request.passengers),
          .channel = channel_of(source),
          .accompanies = request.accompanies,
          .quoted = request.quoted,
          .admitted = request.admitted,
          .instead_of = request.instead_of,
          .promo = std::move(request.promo),
          .is_dry_run = request.is_dry_run,
          .on_board = request.on_board,
          .has_boarded = request.has_boarded,
          .accepted_terms = request.accepted_terms};
}

}  // namespace

void order_service::place(order_request request,
                          request_key const& key,
                          pipeline::on_reply done) const {
  auto const identity = identify(source_, request.account, key);
  engine_.submit({.identity = identity, .body = make_hold(engine_, source_, std::move(request))},
                 std::move(done));
}

void order_service::quote(order_request request, pipeline::on_quote done) const {
  engine_.quote(make_hold(engine_, source_, std::move(request)), std::move(done));
}

void order_service::quote(refund_tickets request, pipeline::on_quote done) const {
  engine_.quote(std::move(request), std::move(done));
}

void order_service::quote(change_tickets request, pipeline::on_quote done) const {
  request.channel = channel_of(source_);
  engine_.quote(std::move(request), std::move(done));
}

void order_service::quote(change_extras request, pipeline::on_quote done) const {
  request.channel = channel_of(source_);
  engine_.quote(std::move(request), std::move(done));
}

void order_service::submit(order_command request,
                           request_key const& key,
                           pipeline::on_reply done) const {
  std::visit(
      [&](auto& body) {
        if constexpr (std::is_same_v<decltype(body), join_waitlist&>) {
          add_stand_in_documents(body.order, body.passengers);
          set_test_mode(engine_, body.passengers);
        }
        if constexpr (std::is_same_v<decltype(body), change_extras&>) {
          if (body.infant) add_stand_in_documents(body.new_order, std::span{&*body.infant, 1});
        }
        if constexpr (requires { body.channel; }) {
          body.channel = channel_of(source_);
        }
        auto const identity = identify(source_, body.account, key);
        engine_.submit({.identity = identity, .body = std::move(body)}, std::move(done));
      },
      request);
}

}  // namespace chepiao::sales
