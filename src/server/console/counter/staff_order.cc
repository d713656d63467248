#include "server/console/counter/staff_order.h"

#include <utility>

#include "back_office/counter/counter_services.h"
#include "back_office/order_notes/staff_commands.h"
#include "platform/base/await_result.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api::counter {
namespace {

result<staff_order> load_order(dependencies const& deps, order_id id) {
  auto live =
      await_result<order_view>([&](auto done) { deps.sales.find_order(id, std::move(done)); });
  if (live) {
    return staff_order{.order = *std::move(live)};
  }
  if (live.error().code != refusal_code::unknown_order) return std::unexpected{live.error()};
  TRY(deps.history.catch_up());
  auto stored = deps.history.kept.find(id);
  if (!stored) return refuse(refusal_code::unknown_order);
  return staff_order{.order = view_of(*std::move(stored)), .is_past = true};
}

}  // namespace

result<staff_order> any_order_in(dependencies const& deps, http::request const& request) {
  auto const staff = TRY(account_of(deps.accounts, request));
  auto const id = parse_order_id(request.captures.at(0));
  if (!id) return refuse(refusal_code::unknown_order);
  auto found = TRY(load_order(deps, *id));
  found.staff = staff;
  return found;
}

result<staff_order> others_order_in(dependencies const& deps, http::request const& request) {
  auto found = TRY(any_order_in(deps, request));
  if (found.order.account == found.staff) return refuse(refusal_code::own_order);
  return found;
}

result<std::vector<order_id>> order_lineage(dependencies const& deps, order_view const& order) {
  constexpr auto kChangesMax = std::size_t{64};
  auto out = std::vector{order.order};
  for (auto replaced = order.replaces; replaced && out.size() <= kChangesMax;) {
    out.push_back(replaced->order);
    auto const earlier = TRY(load_order(deps, replaced->order));
    replaced = earlier.order.replaces;
  }
  return out;
}

void record_clerk(dependencies const& deps, reply const& decided, account_id staff) {
  if (!decided.replayed) {
    record_staff_command(deps.services.records, decided.order.order, decided.seq, staff);
  }
}

result<reply> submit_for_owner(dependencies const& deps,
                               http::request const& request,
                               account_id staff,
                               sales::order_command command,
                               std::string_view meaning) {
  auto key = request_key_of(TRY(idempotency_key(request)), request, meaning);
  // The order service scopes a key to the owner, whom several clerks may serve.
  auto clerk = std::string{};
  append_hex(clerk, std::to_underlying(staff));
  key.action = clerk;
  auto decided = TRY(await_result<reply>(
      [&](auto done) { counter_orders(deps).submit(std::move(command), key, std::move(done)); }));
  record_clerk(deps, decided, staff);
  return decided;
}

result<reply> unless_turned_away(result<reply> decided,
                                 result<std::optional<hall_admission>> const& admitted) {
  // After `overloaded` it is still unknown whether this is a repeat.
  if (!decided && !admitted && row_of(decided.error().code).http_status < 500) {
    return std::unexpected{admitted.error()};
  }
  return decided;
}

result<void> check_empty_body(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  return json_fields{body, ""}.only({});
}

}  // namespace chepiao::api::counter
