#include "agency/host/core.h"

#include <string>

#include "platform/crypto/hash.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {

command named_command(account_id account,
                      std::string_view name,
                      std::string_view meaning,
                      command_body what) {
  auto who = std::string{"host "};
  append_hex(who, std::to_underlying(account));
  return {.identity =
              command_identity{
                  .id = {first_half(sha256{}.update(who).update(" ").update(name).finish())},
                  .digest = first_half(sha256{}.update(meaning).finish())},
          .body = std::move(what)};
}

result<reply> submit(parts const& with, command asked) {
  return wait_for<reply>([&](auto told) { with.sales.submit(std::move(asked), std::move(told)); });
}

result<order_view> find_order(parts const& with, order_id order, account_id account) {
  auto found = wait_for<order_view>(
      [&](auto told) { with.sales.find_order(order, account, std::move(told)); });
  if (found || found.error().code != refusal_code::unknown_order) {
    return found;
  }
  auto* const past = with.past();
  if (past == nullptr) {
    return refuse(refusal_code::overloaded);
  }
  auto stored = past->find(order);
  if (!stored || stored->account != account) {
    return refuse(refusal_code::unknown_order);
  }
  return view_of(*std::move(stored));
}

}  // namespace chepiao::host
