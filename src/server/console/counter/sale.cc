#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "back_office/order_notes/staff_commands.h"
#include "contract/counter.h"
#include "contract/finance.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/search_keys.h"
#include "platform/base/await_result.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/offer/travel_order.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/order_text.h"
#include "server/common/quote_token.h"
#include "server/common/refusals.h"
#include "server/console/counter/counter_sale.h"
#include "server/console/counter/reseller_cash.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/endpoint/conversions.h"
#include "server/v1/card_order.h"
#include "server/v1/new_order.h"
#include "server/v1/order_quote_json.h"
#include "server/v1/promo_claim.h"

// Sales to walk-ins. Each sale has a guest account of its own, so the limits per account do not
// add up over a clerk's day, and the clerk never owns the order whose cash they take.

namespace chepiao::api::console {
namespace {

bool is_walk_in(identity const& accounts, account_id account) {
  auto const found = accounts.customers().find(account);
  return found && found->kind == account_kind::guest;
}

// Keeps a refused sale from storing a guest and passengers that no order refers to. A repeated
// request is not checked, since the seats of its first attempt would be in its way.
result<void> check_before_storing(request_context const& c, sales::order_request hold) {
  hold.is_dry_run = true;
  auto const cost =
      await_result<quote_view>([&](auto done) { counter_orders(c).quote(hold, std::move(done)); });
  if (!cost && !is_walk_in(c.accounts, hold.account)) return std::unexpected{cost.error()};
  return {};
}

order_response counter_order_response(request_context const& c, reply const& decided) {
  return {masked_order_json(c, decided.order), decision_headers(c, decided)};
}

// Only the name ties a pass without a document to its holder, and the engine knows no names. All
// other checks of a pass are the engine's.
result<void> check_pass_holders(request_context const& c, v1::new_order const& order) {
  for (auto i = std::size_t{0}; i < order.choices.size(); ++i) {
    auto const id = order.choices[i].pass;
    if (!id) continue;
    auto found =
        await_result<order_view>([&](auto done) { c.sales.find_order(*id, std::move(done)); });
    if (!found && found.error().code == refusal_code::unknown_order) continue;
    auto const pass = TRY(std::move(found));
    if (!pass.card || pass.card->terms.document != document_hash{}) continue;
    auto const holder = readable(c.accounts, pass.card->terms.holder, pass.booking());
    if (!holder || !is_same_name(holder->name, order.travellers[i].name)) {
      return refuse(refusal_code::unknown_pass, fmt::format("passengers[{}].pass_id", i));
    }
  }
  return {};
}

// Legs and passengers have the buyers' handwritten reader, whose refusals come first.
result<v1::new_order> read_counter_order(request_context const& c) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(c.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"legs", "passengers", "email", "phone", "language", "promo_code", "quote"}));
  auto order = TRY(v1::read_new_order(c, fields, c.catalog.limits.counter_names));
  if (auto const code = TRY(v1::read_promo_code(body))) {
    order.promo = promo_claim{.code = *code, .by_guest = true};
  }
  if (is_reseller_calling(c)) TRY(check_travel_order(c.schedule, order.legs));
  TRY(check_pass_holders(c, order));
  return order;
}

result<guest_contact> walk_in_contact(auto const& body) {
  auto contact = guest_contact{};
  if (body.email) contact.email = TRY(personal_text(body.email, "email"));
  if (body.phone) contact.phone = TRY(personal_text(body.phone, "phone"));
  contact.language = passenger_language(body.language);
  return contact;
}

// Without an address of its own, a reservation is emailed to whoever gets its pass's emails.
result<guest_contact> with_pass_email(request_context const& c,
                                      v1::new_order const& order,
                                      guest_contact contact) {
  for (auto const& each : order.choices) {
    if (!each.pass || !contact.email.empty()) continue;
    auto pass = load_staff_order(c, *each.pass);
    if (!pass && pass.error().code == refusal_code::unknown_order) continue;
    auto const account = TRY(std::move(pass)).order.account;
    auto const owner = c.accounts.accounts().profile_of(account);
    if (owner && !owner->email.empty()) {
      contact.email = owner->email;
      contact.language = owner->speaks;
    }
  }
  return contact;
}

// A quote comes before the sale's key and guest, so it is for a guest who is never stored.
account_id guest_of_quotes(request_context const& c) {
  return c.accounts.guests().id_for(c.caller, "");
}

result<std::string> counter_quote_subject(request_context const& c, v1::new_order const& order) {
  auto const known = TRY(c.accounts.ids_of(guest_of_quotes(c), order.travellers));
  return fmt::format("counter {} {}", std::to_underlying(c.caller), v1::meaning_of(order, known));
}

result<contract::OrderQuote> quote_counter_order(request_context const& c,
                                                 result<contract::NewCounterOrder> const& input) {
  auto order = TRY(read_counter_order(c));
  TRY(input);
  if (order.quote) return refuse(refusal_code::invalid_field, "quote");
  auto const subject = TRY(counter_quote_subject(c, order));
  auto const guest = guest_of_quotes(c);
  auto const known = TRY(c.accounts.ids_of(guest, order.travellers));
  auto const hold = v1::order_request_of(c, guest, std::move(order), known);
  auto const cost = TRY(
      await_result<quote_view>([&](auto done) { counter_orders(c).quote(hold, std::move(done)); }));
  return v1::order_quote_json(c, cost, known, subject);
}

result<std::optional<quoted_cost>> counter_quoted_cost(request_context const& c,
                                                       v1::new_order const& order) {
  if (!order.quote) return std::nullopt;
  auto const subject = TRY(counter_quote_subject(c, order));
  auto const cost = cost_in(c.accounts.signature(), subject, *order.quote);
  if (!cost) return refuse(refusal_code::quote_invalid, "quote");
  return cost;
}

order_response new_counter_order_response(request_context const& c, reply const& held) {
  auto response = counter_order_response(c, held);
  response.headers.emplace_back("Location", "/api/v1/admin/orders/" + to_text(held.order.order));
  return response;
}

result<order_response> create_counter_order(request_context const& c,
                                            result<contract::NewCounterOrder> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto order = TRY(read_counter_order(c));
  auto const body = TRY(input);
  auto const typed = TRY(walk_in_contact(body));
  auto const contact = TRY(with_pass_email(c, order, typed));
  auto const quoted = TRY(counter_quoted_cost(c, order));
  auto const admitted =
      waiting_room_check(c).check(c.caller, c.request, v1::departures_of(order.legs));

  auto const guest = c.accounts.guests().id_for(c.caller, key);
  auto const known = TRY(c.accounts.ids_of(guest, order.travellers));
  auto const meaning = v1::meaning_of(order, known) + (order.quote ? "\nat " + *order.quote : "");
  auto travellers = order.travellers;
  auto hold = v1::order_request_of(c, guest, std::move(order), known);
  if (admitted) {
    hold.admitted = *admitted;
    hold.quoted = quoted;
    TRY(check_before_storing(c, hold));
    TRY(await_result<account_id>(
        [&](auto done) { c.accounts.guests().create(c.caller, key, contact, std::move(done)); }));
    TRY(await_result<std::vector<known_traveller>>(
        [&](auto done) { c.accounts.remember(guest, std::move(travellers), std::move(done)); }));
  } else {
    hold.quoted = kRepeatOnly;
  }
  auto placed = await_result<reply>([&](auto done) {
    counter_orders(c).place(std::move(hold), request_key_of(key, c.request, meaning),
                            std::move(done));
  });
  auto const held = TRY(unless_turned_away(std::move(placed), admitted));
  record_clerk(c, held);
  return new_counter_order_response(c, held);
}

result<account_id> customer_named(request_context const& c, std::string const& username) {
  auto const id = c.accounts.account_named(username);
  auto const found = id ? c.accounts.customers().find(*id) : std::nullopt;
  if (!found || found->kind != account_kind::registered || found->disabled_at) {
    return refuse(refusal_code::unknown_account, "username");
  }
  if (found->id == c.caller) return refuse(refusal_code::own_order, "username");
  return found->id;
}

// Stores nothing.
result<account_id> card_buyer(request_context const& c,
                              contract::NewCounterCardOrder const& body,
                              std::string_view key) {
  if (!body.username) return c.accounts.guests().id_for(c.caller, key);
  // A reseller reaches only the walk-ins that it has served.
  if (is_reseller_calling(c)) return refuse(refusal_code::not_allowed, "username");
  if (body.email || body.phone) return refuse(refusal_code::invalid_field, "username");
  return customer_named(c, *body.username);
}

// As check_before_storing(). A card has no quote, but none is free, and the engine checks the price
// after the rest. So an order at no price is either refused, or answered as a repeat.
result<void> check_card_before_storing(request_context const& c,
                                       order_card order,
                                       std::string_view meaning) {
  auto const* const card = c.catalog.products.find(
      order.product, order.holder ? product_kind::pass : product_kind::gift_card);
  auto const shown = std::exchange(order.expected_price, minor_units{});
  auto const answer = submit_for_owner(c, std::move(order), meaning);
  auto const has_price = card != nullptr && shown.value_or(card->amount) == card->amount;
  if (answer || (has_price && answer.error().code == refusal_code::quote_outdated)) return {};
  return std::unexpected{answer.error()};
}

result<order_response> create_counter_card_order(
    request_context const& c, result<contract::NewCounterCardOrder> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto request = TRY(v1::read_card_order(c, body.card));
  auto& order = request.command;
  auto const& holder = request.holder;
  // Only the operator's staff may see a gift card's code.
  if (is_reseller_calling(c) &&
      c.catalog.products.find(order.product, product_kind::gift_card) != nullptr) {
    return refuse(refusal_code::product_not_offered, "product");
  }
  order.account = TRY(card_buyer(c, body, key));
  order.order = c.random.next_order_id(c.time.now());
  auto const contact = TRY(walk_in_contact(body));
  auto without_holder = body.card;  // the digest has only the holder's id
  without_holder.holder.reset();
  auto meaning = contract::to_json(without_holder);
  if (holder) {
    auto const known = TRY(c.accounts.ids_of(order.account, {*holder}));
    order.holder = passenger_ref{.passenger = known.at(0).passenger,
                                 .document = known.at(0).document_key,
                                 .type = holder->type,
                                 .category = holder->category};
    meaning += v1::meaning_of(std::vector{*order.holder});
  }
  TRY(check_card_before_storing(c, order, meaning));
  if (!body.username) {
    TRY(await_result<account_id>(
        [&](auto done) { c.accounts.guests().create(c.caller, key, contact, std::move(done)); }));
  }
  if (holder) {
    TRY(await_result<std::vector<known_traveller>>(
        [&](auto done) { c.accounts.remember(order.account, {*holder}, std::move(done)); }));
  }
  auto const held = TRY(submit_for_owner(c, std::move(order), meaning));
  return new_counter_order_response(c, held);
}

result<order_response> take_cash(request_context const& c,
                                 result<contract::CounterPayment> const& input) {
  TRY(idempotency_key(c.request));
  if (TRY(input).device) return refuse(refusal_code::invalid_field, "device");
  if (input->method != "counter") {
    return refuse(refusal_code::unsupported_payment_method, "method");
  }
  auto const order = TRY(others_order_in(c)).order;
  auto const is_unpaid =
      order.status == order_status::reserved || order.status == order_status::init;
  auto tenders = TRY(tender_shares(c, input->tenders, tenders_for_repeat(c, !is_unpaid)));
  auto const decided = TRY(take_counter_payment(c, order, std::move(tenders)));
  return counter_order_response(c, decided);
}

result<order_response> cancel_counter_order(request_context const& c,
                                            result<contract::Empty> const& input) {
  auto const [order, is_past] = TRY(others_order_in(c));
  TRY(input);
  // A buyer's own hold is theirs to cancel: it counts against their daily limit.
  if (!order.replaces && !is_walk_in(c.accounts, order.account) &&
      !(order.card && has_staff_command(c.records, order.order, c.caller))) {
    return refuse(refusal_code::not_counter_order);
  }
  if (is_past) {
    return refuse(order.status == order_status::expired ? refusal_code::hold_expired
                                                        : refusal_code::not_cancellable);
  }
  auto const command = cancel_order{.order = order.order, .account = order.account};
  return counter_order_response(c, TRY(submit_for_owner(c, command, "")));
}

}  // namespace

void add_counter_sale_endpoints(endpoint_table& table) {
  table.add<op::createCounterOrder>(create_counter_order, {.summary = counter_audit_summary});
  table.add<op::quoteCounterOrder>(quote_counter_order);
  table.add<op::createCounterCardOrder>(create_counter_card_order,
                                        {.summary = counter_audit_summary});
  table.add<op::cancelCounterOrder>(cancel_counter_order, kCounterOrderAudit);
  table.add<op::takeCash>(take_cash, kCounterOrderAudit);
}

}  // namespace chepiao::api::console
