#pragma once

#include <future>
#include <memory>
#include <string_view>
#include <utility>

#include "agency/host/host.h"
#include "agency/host/pnr.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/pipeline/pipeline.h"

// The booking core as a session sees it: asked, and waited for. Only for threads that may block.

namespace chepiao::host {

// What `ask(callback)` answers.
template <typename Answer, typename Ask>
result<Answer> wait_for(Ask ask) {
  // The callback keeps it until it has ended: the one who waits may go on before that.
  auto promised = std::make_shared<std::promise<result<Answer>>>();
  auto answered = promised->get_future();
  ask([promised = std::move(promised)](result<Answer> got) {
    promised->set_value(std::move(got));
  });
  return answered.get();
}

// What an office asks for once, under a name of its own among all commands of its account.
// `meaning` holds nothing about people.
command named_command(account_id, std::string_view name, std::string_view meaning, command_body);

result<reply> submit(parts const&, command);
template <typename Asked>
result<quote_view> cost_of(parts const& with, Asked asked) {
  return wait_for<quote_view>(
      [&](auto told) { with.sales.quote(std::move(asked), std::move(told)); });
}

// As it is now, also when the core has put it away. Refusals: unknown_order, overloaded.
result<order_view> find_order(parts const&, order_id, account_id);

}  // namespace chepiao::host
