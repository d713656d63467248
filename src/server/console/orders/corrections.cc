#include <algorithm>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "agency/service/announce.h"
#include "agency/service/disruption_audience.h"
#include "back_office/order_notes/correction_log.h"
#include "contract/staff_orders.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/name_corrections.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "sales/read_model/stored_copies.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/staff_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/contact_address.h"
#include "server/v1/guest_access.h"
#include "server/v1/passenger_changes.h"
#include "server/v1/vouchers.h"

// Corrections of a passenger's name and of a guest's email address.

namespace chepiao::api::console {
namespace {

// The journal knows no names, so the request delivers this notice before it is answered. After a
// failure or a crash, repeating the request delivers it, once: each correction has its own id.
result<void> announce_correction(request_context const& c,
                                 order_view const& order,
                                 passenger_id passenger,
                                 order_correction const& made) {
  auto const correction = c.accounts.corrections().shown(passenger, order.booking());
  if (correction == passenger || c.agencies == nullptr) return {};
  if (agency::audiences_of(*c.agencies, order.booking()).empty()) return {};
  if (!stored_copies{c.sales, c.projection, c.orders}.catch_up())
    return refuse(refusal_code::overloaded);
  return agency::announce_disruption(
      *c.agencies, {.source = fmt::format("name {}", std::to_underlying(correction)),
                    .kind = agency::disruption_kind::name_corrected,
                    .at = made.at,
                    .order = order.order,
                    .staff = made.staff,
                    .tickets = made.tickets});
}

result<void> correct_passenger_name(request_context const& c,
                                    contract::NameCorrection const& body) {
  auto const order = TRY(others_order_in(c)).order;
  auto const id = parse_ticket_id(body.ticket_id);
  if (!id || id->order != order.order || id->index >= order.tickets.size()) {
    return refuse(refusal_code::invalid_field, "ticket_id");
  }
  auto const made = TRY(v1::correct_name(c, order, id->index, body.name, c.caller));
  return announce_correction(c, order, order.tickets[id->index].passenger, made);
}

// The address of a registered account can reset its password, so only its owner changes it.
result<contract::CorrectedEmail> correct_order_email(request_context const& c,
                                                     contract::EmailCorrection const& body) {
  auto const account = TRY(others_order_in(c)).order.account;
  auto const email = TRY(v1::contact_address(c, body));
  auto& guests = c.accounts.checkouts();
  auto const before = c.accounts.accounts().profile_of(account);
  if (!before || !guests.is_guest(account)) return refuse(refusal_code::email_not_correctable);
  auto const grant = guest_grant{.account = account, .order = {}, .expires_at = {}};
  auto const orders = TRY(v1::guest_orders(c, grant));
  // The link in the email shows the code of a gift card, of credit, or of a refunded voucher.
  for (auto const& each : orders) {
    auto shown = std::vector{each.vouchers.voucher};
    // Only a whole booking comes with its refunds.
    auto const booking = c.orders.find_booking(each.order).value_or(stored_booking{});
    for (auto const& order : booking.orders) {
      for (auto const& [at, share] : order.funding.refunds) {
        if (share.source.voucher != voucher_id{}) shown.push_back(share.source.voucher);
      }
    }
    if (shown.size() == 1 &&
        (each.vouchers == voucher_amounts{} || may_see_voucher(c, each.order))) {
      continue;
    }
    auto const states = TRY(v1::voucher_states(c, std::move(shown)));
    if (!caller_may(c, "voidVoucher") || std::ranges::any_of(states, [](voucher_view const& v) {
          return v.spendable() > minor_units{};
        })) {
      return refuse(refusal_code::email_guards_voucher);
    }
  }
  TRY(v1::replace_guest_email(c, {.account = account, .address = email, .is_by_staff = true}));
  for (auto const& each : orders) {
    if (before->address() != email && each.order == each.booking) {
      record_correction(c.records, each.order, {.staff = c.caller, .at = c.time.now()});
    }
  }
  TRY(v1::confirm_bookings_again(c, grant));
  auto const is_reached = reach_of(c.accounts, c.outbox, account).gets_messages();
  return contract::CorrectedEmail{.tickets_sent = is_reached &&
                                                  std::ranges::count(orders, order_status::ticketed,
                                                                     &stored_order::status) > 0};
}

}  // namespace

void add_order_correction_endpoints(endpoint_table& table) {
  table.add<op::correctPassengerName>(correct_passenger_name);
  table.add<op::correctOrderEmail>(correct_order_email);
}

}  // namespace chepiao::api::console
