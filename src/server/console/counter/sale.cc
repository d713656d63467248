#include <shared_mutex>
#include <utility>

#include "back_office/counter/refusals.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/personal_text.h"
#include "platform/base/await_result.h"
#include "server/common/caller.h"
#include "server/common/payment_id.h"
#include "server/common/payment_names.h"
#include "server/console/counter/handlers.h"
#include "server/console/counter/staff_order.h"
#include "server/v1/order_wish.h"
#include "server/v1/told_order.h"

// Holds for walk-ins. Each sale has a guest account of its own, so the limits per account do not
// add up over a clerk's day, and the clerk never owns the order whose cash they take.

namespace chepiao::api::counter {
namespace {

result<guest_contact> read_contact(json_fields const& fields) {
  constexpr auto kLanguageBytesMax = std::size_t{8};
  auto out = guest_contact{};
  if (fields.has("email")) {
    out.email = TRY(personal_text(fields, "email"));
  }
  if (fields.has("phone")) {
    out.phone = TRY(personal_text(fields, "phone"));
  }
  if (fields.has("language")) {
    auto const language = TRY(fields.text("language", kLanguageBytesMax));
    if (language != "zh" && language != "en") {
      return refuse(refusal_code::invalid_field, "language");
    }
    out.language = language == "en" ? outbound::language::en : outbound::language::zh;
  }
  return out;
}

bool is_guest(identity const& accounts, account_id account) {
  auto const found = accounts.customers().find(account);
  return found && found->kind == account_kind::guest;
}

// Keeps a refused sale from storing a guest and passengers that no order refers to. A repeated
// request is not checked, since the seats of its first attempt would be in its way.
result<void> check_before_storing(dependencies const& deps, sales::order_request hold) {
  hold.is_dry_run = true;
  auto const cost = await_result<quote_view>(
      [&](auto done) { counter_orders(deps).quote(hold, std::move(done)); });
  if (!cost && !is_guest(deps.accounts, hold.account)) return std::unexpected{cost.error()};
  return {};
}

http::response order_response(dependencies const& deps, int status, reply const& decided) {
  return v1::told_order(v1::how_told(status, decided, deps.sales), deps.renderer(decided.order));
}

}  // namespace

handler_result create_sale(dependencies const& deps, http::request const& request) {
  auto const clerk = TRY(account_of(deps.accounts, request));
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"legs", "passengers", "email", "phone", "language"}));
  auto order = TRY(v1::read_new_order(deps.schedule, deps.limits, deps.accounts, fields));
  auto const contact = TRY(read_contact(fields));
  auto departures = std::vector<departure_id>{};
  departures.reserve(order.legs.size());
  for (auto const& leg : order.legs) {
    departures.push_back(leg.departure);
  }
  auto const admitted = deps.admission.check(clerk, request, departures);

  auto const guest = deps.accounts.guests().id_for(clerk, key);
  auto const known = TRY(deps.accounts.ids_of(guest, order.travellers));
  auto const meaning = v1::meaning_of(order, known);
  auto travellers = order.travellers;
  auto hold = v1::order_request_of({.account = guest, .order = std::move(order)}, known,
                                   deps.random.next_order_id(deps.time.now()));
  if (admitted) {
    hold.admitted = *admitted;
    TRY(check_before_storing(deps, hold));
    TRY(await_result<account_id>(
        [&](auto done) { deps.accounts.guests().create(clerk, key, contact, std::move(done)); }));
    TRY(await_result<std::vector<known_traveller>>(
        [&](auto done) { deps.accounts.remember(guest, std::move(travellers), std::move(done)); }));
  } else {
    hold.quoted = kRepeatOnly;
  }
  auto placed = await_result<reply>([&](auto done) {
    counter_orders(deps).place(std::move(hold), request_key_of(key, request, meaning),
                               std::move(done));
  });
  auto const held = TRY(unless_turned_away(std::move(placed), admitted));
  record_clerk(deps, held, clerk);
  auto response = order_response(deps, 201, held);
  response.headers.emplace_back("Location", "/api/v1/admin/orders/" + to_text(held.order.order));
  return response;
}

handler_result take_cash(dependencies const& deps, http::request const& request) {
  constexpr auto kMethodBytesMax = std::size_t{64};
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"method"}));
  if (method_named(TRY(fields.text("method", kMethodBytesMax))) != payment_method::counter) {
    return refuse(refusal_code::unsupported_payment_method, "method");
  }
  auto const target = TRY(others_order_in(deps, request));
  auto const clerk = target.staff;
  auto const& order = target.order;

  auto const shift_stays = std::shared_lock{deps.services.drawers};
  if (order.status == order_status::reserved || order.status == order_status::init) {
    deps.services.shifts.ensure_open({.clerk = clerk,
                                      .money = order.money,
                                      .opened_at = deps.time.now(),
                                      .opened_seq = deps.sales.figures().durable_seq,
                                      .closed = {}});
  }
  auto payment =
      command{.identity = sales::identify(sales::order_source::api, clerk,
                                          request_key_of(key, request, canonical_text(body))),
              .body = pay_order{.order = order.order,
                                .account = {},
                                .method = payment_method::counter,
                                .payment = payment_named(clerk, order.order, key),
                                .staff = clerk}};
  return order_response(deps, 200, TRY(await_result<reply>([&](auto done) {
                          deps.sales.submit(std::move(payment), std::move(done));
                        })));
}

handler_result cancel_hold(dependencies const& deps, http::request const& request) {
  auto const [staff, order, is_past] = TRY(others_order_in(deps, request));
  TRY(check_empty_body(request));
  // A buyer's own hold is theirs to cancel: it counts against their daily limit.
  if (!order.replaces && !is_guest(deps.accounts, order.account)) {
    return refuse(refusal_code::not_counter_order);
  }
  if (is_past) {
    return refuse(order.status == order_status::expired ? refusal_code::hold_expired
                                                        : refusal_code::not_cancellable);
  }
  auto const command = cancel_order{.order = order.order, .account = order.account};
  return order_response(deps, 200, TRY(submit_for_owner(deps, request, staff, command, "")));
}

}  // namespace chepiao::api::counter
