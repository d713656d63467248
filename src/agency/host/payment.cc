#include "agency/host/payment.h"

#include <optional>

#include "agency/host/core.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao::host {
namespace {

// The same for whoever pays the same order under the same name.
payment_id payment_named(order_id order, std::string_view name) {
  auto const digest = sha256{}.update("host ").update(to_text(order)).update(name).finish();
  auto in = byte_reader{digest};
  auto const high = in.get<std::uint64_t>();
  return {high, in.get<std::uint64_t>()};
}

}  // namespace

result<reply> pay_for(turn const& t,
                      pnr const& saved,
                      order_view const& order,
                      std::string_view verb) {
  auto const name = t.name_of(verb, to_text(order.order));
  auto wanted = pay_order{.order = order.order,
                          .account = saved.account,
                          .method = payment_method::balance,
                          .payment = payment_named(order.order, name)};
  auto by_task = std::optional<task_payment>{};
  if (t.with.paying_task && order.status == order_status::reserved) {
    by_task = TRY(
        t.with.paying_task({.typist = t.at.user,
                            .pnr = agency::locator::parse(t.names.pnr_code(saved.number)).value(),
                            .buyer = saved.account,
                            .due = order.due,
                            .is_change = order.replaces.has_value()}));
  }
  // A task's user has prepaid the fare, so the engine takes it as money received at a counter.
  if (by_task) {
    wanted.method = payment_method::counter;
    wanted.payment = by_task->payment;
    wanted.staff = by_task->payer;
  }
  return submit(t.with, command_key(name, to_text(order.order)), wanted);
}

}  // namespace chepiao::host
