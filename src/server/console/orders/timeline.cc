#include <algorithm>
#include <bit>
#include <iterator>
#include <memory>
#include <ranges>
#include <utility>
#include <vector>

#include "back_office/drivers/refused_check_ins.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/order_notes/correction_log.h"
#include "back_office/order_notes/departure_messages.h"
#include "back_office/order_notes/order_notes.h"
#include "back_office/order_notes/refusals.h"
#include "back_office/order_notes/resend_log.h"
#include "back_office/order_notes/staff_commands.h"
#include "contract/staff_orders.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/text/scan.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/confirmation_email.h"
#include "server/common/caller.h"
#include "server/common/payment_names.h"
#include "server/common/waiver_names.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"

// An order's timeline, and what staff add to it: notes and resent confirmations.

namespace chepiao::api::console {
namespace {

constexpr auto kTimelineEntriesMax = std::size_t{500};

result<stored_order> stored_order_in(request_context const& c) {
  auto const id = TRY(order_id_in_path(c));
  TRY(order_history(c).catch_up_to_show());
  auto found = c.orders.find(id);
  if (!found) return refuse(refusal_code::unknown_order);
  return *std::move(found);
}

contract::StaffMember staff_member_json(request_context const& c, account_id id) {
  return {.account_id = customer_id_text(id), .username = c.accounts.username_of(id).value_or("")};
}

// The staff member who did for the customer what the customer could have done alone.
account_id acting_staff(back_office_db& records, order_id order, timeline_entry const& e) {
  using enum timeline_kind;
  constexpr auto kCommanded = std::array{held,           cancelled,        refunded,
                                         changed,        change_completed, card_ordered,
                                         card_refunded,  voucher_redeemed, extras_requested,
                                         extras_changed, extras_completed};
  if (std::ranges::find(kCommanded, e.kind) == kCommanded.end()) {
    return {};
  }
  auto const commanded =
      e.kind == changed || e.kind == extras_changed ? e.other.value_or(order) : order;
  return staff_of_command(records, commanded, e.seq).value_or(account_id{});
}

contract::OrderTimelineEntry timeline_entry_json(request_context const& c,
                                                 order_view const& order,
                                                 timeline_entry const& e) {
  auto out = contract::OrderTimelineEntry{.reference = to_text(reference_of(order.order)),
                                          .at = c.local(e.at),
                                          .kind = name_of(e.kind)};
  auto const staff = e.staff != account_id{} ? e.staff : acting_staff(c.records, order.order, e);
  if (staff != account_id{}) out.staff = staff_member_json(c, staff);
  if (e.amount != minor_units{}) out.amount = contract::money(e.amount, order.money);
  if (e.fee != minor_units{}) out.fee = contract::money(e.fee, order.money);
  if (e.method) out.method = name_of(*e.method);
  if (e.other) out.other_order.emplace() = {to_text(*e.other), to_text(reference_of(*e.other))};
  for (auto const index : ticket_indices(e.tickets)) {
    if (!out.ticket_ids) out.ticket_ids.emplace();
    out.ticket_ids->emplace_back(to_text(ticket_id{.order = order.order, .index = index}));
  }
  if (e.cause != refund_cause::asked) {
    out.cause = e.cause == refund_cause::waived ? "waived" : "disruption";
  }
  if (e.reason != waiver_reason::none) out.reason = name_of(e.reason);
  if (e.accepted_terms != 0) out.accepted_terms = e.accepted_terms;
  if (!e.text.empty()) out.text = e.text;
  if (e.delay != seconds{0}) out.delay_seconds = e.delay.count();
  return out;
}

result<contract::OrderTimeline> get_order_timeline(request_context const& c,
                                                   contract::GetOrderTimelineQuery const& query) {
  auto const orders = TRY(orders_in_scope(c, query.scope));
  auto out = contract::OrderTimeline{.entries = {}, .up_to_date = c.reporting.catch_up()};
  auto entries = std::vector<std::pair<order_view const*, timeline_entry>>{};
  for (auto const& order : orders) {
    c.reporting.read([&](sql::connection& db) {
      auto const found = find_indexed_order(db, order.order);
      if (!found) return;
      out.channel = enum_entry(kOrderChannels, found->channel);
      for (auto const& each : timeline_of(db, found->number, kTimelineEntriesMax)) {
        entries.emplace_back(&order, each);
      }
    });
    for (auto const& each : resend_log{c.records}.of_order(order.order)) {
      entries.emplace_back(&order, timeline_entry{.at = each.at,
                                                  .kind = timeline_kind::confirmation_resent,
                                                  .staff = each.staff});
    }
    for (auto const& each : refused_check_ins_of(c.records, order.order)) {
      entries.emplace_back(&order, timeline_entry{.at = each.seen_at,
                                                  .kind = timeline_kind::check_in_refused,
                                                  .staff = each.driver,
                                                  .tickets = ticket_bit(each.ticket.index)});
    }
    auto const corrections = corrections_of(c.records, order.order);
    for (auto const& each : std::views::reverse(corrections)) {
      entries.emplace_back(
          &order, timeline_entry{.at = each.at,
                                 .kind = each.tickets.any() ? timeline_kind::name_corrected
                                                            : timeline_kind::email_corrected,
                                 .staff = each.staff,
                                 .tickets = each.tickets});
    }
  }
  for (auto const& each :
       departure_messages{c.records, c.accounts, c.random}.of_booking(orders.front().booking())) {
    entries.emplace_back(&orders.front(), timeline_entry{.at = each.at,
                                                         .kind = timeline_kind::message_sent,
                                                         .staff = each.staff,
                                                         .text = each.text});
  }
  std::ranges::stable_sort(entries, {}, [](auto const& each) { return each.second.at; });
  out.customer = order_customer_json(c, orders.front().account);
  out.entries = contract::list_of(
      entries, [&](auto const& each) { return timeline_entry_json(c, *each.first, each.second); });
  return out;
}

order_notes order_note_store(request_context const& c) {
  return {c.records, c.accounts, c.random};
}

contract::OrderNote order_note_json(request_context const& c, order_note const& note) {
  return {.note_id = note.id,
          .order_id = to_text(note.order),
          .at = c.local(note.at),
          .staff = staff_member_json(c, note.staff),
          .text = note.text};
}

result<contract::OrderNotes> list_order_notes(request_context const& c,
                                              contract::ListOrderNotesQuery const& query) {
  auto const orders = TRY(orders_in_scope(c, query.scope));
  auto notes = std::vector<order_note>{};
  for (auto const& each : orders) {
    std::ranges::move(order_note_store(c).of_order(each.order), std::back_inserter(notes));
  }
  std::ranges::sort(notes, {}, &order_note::id);
  return contract::OrderNotes{
      contract::list_of(notes, [&](auto const& each) { return order_note_json(c, each); })};
}

result<contract::OrderNote> add_order_note(request_context const& c,
                                           result<contract::NewOrderNote> const& input) {
  auto const order = TRY(stored_order_in(c));
  auto const key = TRY(idempotency_key(c.request));
  auto text = visible_text(TRY(input).text);
  if (text.empty() || character_count(text) > order_notes::kCharactersMax) {
    return refuse(refusal_code::invalid_field, "text");
  }
  auto note = order_note{
      .order = order.order, .staff = c.caller, .at = c.time.now(), .text = std::move(text)};
  return order_note_json(c, TRY(order_note_store(c).add(std::move(note), order.account, key)));
}

result<void> delete_order_note(request_context const& c) {
  auto const order = TRY(stored_order_in(c));
  auto const id = parse_integer<std::int64_t>(c.path(1));
  if (!id) return refuse(refusal_code::unknown_note);
  return order_note_store(c).remove(order.order, *id);
}

// Only ever to the customer's own address: a ticket's barcode opens a gate for whoever has it.
result<void> send_confirmation(request_context const& c, stored_order const& order) {
  auto const booking = c.orders.find_booking(order.order);
  if (!booking ||
      std::ranges::count(booking->orders, order_status::ticketed, &stored_order::status) == 0) {
    return refuse(refusal_code::no_valid_tickets);
  }
  if (c.outbox == nullptr) return refuse(refusal_code::email_not_configured);
  auto const buyer = reach_of(c.accounts, c.outbox, order.account);
  if (!buyer.gets_messages()) return refuse(refusal_code::no_email_address);
  auto email = confirmation_email(c.accounts, c.orders, c.catalog, *booking, recipient_of(buyer));
  return await_result<void>([&](auto done) { c.outbox->post(std::move(email), std::move(done)); });
}

}  // namespace

void add_order_timeline_endpoints(endpoint_table& table) {
  table.add<op::getOrderTimeline>(get_order_timeline);
  table.add<op::listOrderNotes>(list_order_notes);
  table.add<op::addOrderNote>(add_order_note);
  table.add<op::deleteOrderNote>(delete_order_note);
  // Shared, so that two requests with one key cannot both send.
  auto const resends = std::make_shared<resend_log>(table.environment->leader.value().records);
  table.add<op::resendConfirmation>([resends](request_context const& c) -> result<void> {
    auto const order = TRY(stored_order_in(c));
    auto const key = TRY(idempotency_key(c.request));
    return resends->once({.order = order.order, .staff = c.caller, .at = c.time.now()}, key,
                         [&] { return send_confirmation(c, order); });
  });
}

}  // namespace chepiao::api::console
