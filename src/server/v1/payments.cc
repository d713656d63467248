#include <exception>
#include <string_view>
#include <utility>

#include "contract/orders.h"
#include "platform/base/failure.h"
#include "platform/http_server/calling_thread.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/payment_minimum.h"
#include "retail/payment/pipeline_till.h"
#include "retail/payment/refusals.h"
#include "sales/command/product_refusals.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/payment_id.h"
#include "server/common/payment_names.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/testers.h"
#include "server/v1/endpoints.h"
#include "server/v1/payment_json.h"
#include "server/v1/wechat_sheet.h"

// Payments, their providers' notifications, and balances.

namespace chepiao::api::v1 {
namespace {

std::string_view payment_status(payment_outcome outcome) {
  switch (outcome) {
    case payment_outcome::open:
      return "open";
    case payment_outcome::paid:
      return "paid";
    case payment_outcome::returned:
      return "returned";
    case payment_outcome::ended:
      return "ended";
  }
  std::unreachable();
}

contract::Payment payment_json(request_context const& c, payment_view const& p) {
  auto out = contract::Payment{.payment_id = to_text(p.payment),
                               .order_id = to_text(p.order),
                               .method = name_of(p.method),
                               .status = payment_status(p.outcome),
                               .total = contract::money(p.amount, p.money),
                               .due_back = contract::money(p.due_back, p.money)};
  if (p.outcome == payment_outcome::open && p.payable_until != instant{}) {
    out.payable_until = c.local(p.payable_until);
  }
  return out;
}

async_result<payment_view> find_own_payment(request_context const& c, payment_id id) {
  auto const in_memory = [&](auto done) { c.sales.find_payment(id, c.caller, std::move(done)); };
  auto const archived = [&c, id] { return archived_payments(c).find(id, c.caller, c.time.now()); };
  return async_result<payment_view>::from(in_memory).if_refused(
      refusal_code::unknown_payment,
      [&c, archived] { return c.run_on(pool_name::readers, archived, urgency::order_read); });
}

struct payment_input {
  order_id order;
  payment_id id;
  payment_method method;
  payment::buyer::device device;
  bool is_inside_wechat;
  sales::request_key key;
};

result<payment_input> read_payment(request_context const& c) {
  constexpr auto kWordBytesMax = std::size_t{64};
  constexpr auto kPreviewBytesMax = std::size_t{128};
  auto const order = TRY(order_id_in_path(c));
  auto const key = TRY(idempotency_key(c.request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(c.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"method", "device", "preview"}));
  auto const method = method_named(TRY(fields.text("method", kWordBytesMax)));
  if (!method || !c.payments.takes(*method, c.schedule.money)) {
    return refuse(refusal_code::unsupported_payment_method, "method");
  }
  if (c.payments.is_for_testers(*method)) {
    auto const preview = fields.has("preview") ? TRY(fields.text("preview", kPreviewBytesMax)) : "";
    if (!is_tester(c, preview)) return refuse(refusal_code::test_payment_not_allowed, "method");
  }
  auto const device = fields.has("device") ? TRY(fields.text("device", kWordBytesMax)) : "computer";
  auto const is_inside_wechat = device == "wechat" && *method == payment_method::wechat_pay &&
                                c.payments.takes_wechat_jsapi(c.schedule.money);
  if (device != "computer" && device != "phone" && !is_inside_wechat) {
    return refuse(refusal_code::invalid_field, "device");
  }
  return payment_input{.order = order,
                       .id = payment_named(c.caller, order, key),
                       .method = *method,
                       .device = device == "phone" ? payment::buyer::device::phone
                                                   : payment::buyer::device::computer,
                       .is_inside_wechat = is_inside_wechat,
                       .key = request_key_of(key, c.request, canonical_text(body))};
}

// Signing the request and drawing the QR code are slow, so both run on a pool.
async_result<contract::Payment> open_with_provider(request_context const& c,
                                                   open_payment_view const& p,
                                                   order_id booking,
                                                   payment_input const& input) {
  auto const provider = c.payments.find(*brand_of(p.method));
  if (!provider) return refuse(refusal_code::invalid_field, "method");  // it was just removed
  auto charge = charge_of(p);
  charge.booking = booking;
  auto const view = payment_view{.payment = p.payment,
                                 .method = p.method,
                                 .money = p.money,
                                 .amount = p.amount,
                                 .outcome = payment_outcome::open,
                                 .order = p.order,
                                 .due_back = {},
                                 .payable_until = p.payable_until};
  auto const render = [&c, view](payment::way_to_pay const& way) {
    return c.run_on(pool_name::signers, [&c, view, way]() -> result<contract::Payment> {
      auto out = payment_json(c, view);
      out.way = payment_way_json(way);
      return out;
    });
  };
  // The provider learns of such a payment only in openWeChatSheet.
  if (input.is_inside_wechat) {
    return render({.is = payment::way_to_pay::form::page, .text = provider->authorize(charge).url});
  }
  auto const start = [&c, provider, charge, device = input.device] {
    auto const payer = calling_buyer(c, device);
    return async_result<payment::way_to_pay>::from([&](auto const& done) {
      provider->create(charge, payer, [done](auto const& way) {
        way ? done(*way) : done.fail(payment_failure(way.error()));
      });
    });
  };
  return c.run_on(pool_name::signers, start).then(render);
}

// A repeated request may find the payment over by now: then there is no way to pay it any more.
async_result<http::response> begun_payment_response(request_context const& c,
                                                    payment_input const& input,
                                                    reply const& decided) {
  auto const find = [&](auto done) { c.sales.find_money(input.id, 1, std::move(done)); };
  auto const headers = decision_headers(c, decided);
  return async_result<money_under_way>::from(find)
      .then([&c, input, booking = decided.order.booking()](money_under_way const& found) {
        if (!found.open.empty() && found.open[0].payment == input.id) {
          return open_with_provider(c, found.open[0], booking, input);
        }
        return find_own_payment(c, input.id).then([&c](payment_view const& over) {
          return result<contract::Payment>{payment_json(c, over)};
        });
      })
      .then([headers](contract::Payment const& body) -> result<http::response> {
        auto out = json_response(body, 201);
        replace_headers(out, headers);
        return out;
      });
}

// An order that the engine does not know may have left it.
async_result<http::response> refuse_late_payment(request_context const& c, order_id id) {
  auto const explain = [&c, id]() -> result<http::response> {
    auto const order = TRY(find_stored_order(c, id, c.caller));
    return refuse(order.status == order_status::expired ? refusal_code::hold_expired
                                                        : refusal_code::not_payable);
  };
  return c.run_on(pool_name::readers, explain, urgency::order_read);
}

// The sandbox and the balance pay an order at once. With a provider, the payment only begins here.
void pay_own_order(request_context const& c, reply_to client) {
  auto const parsed = read_payment(c);
  if (!parsed) return client->respond(refused(parsed.error()));
  auto const& input = *parsed;
  auto request = sales::order_command{pay_order{
      .order = input.order, .account = c.caller, .method = input.method, .payment = input.id}};
  if (brand_of(input.method)) {
    request = begin_payment{.order = input.order,
                            .account = c.caller,
                            .method = input.method,
                            .payment = input.id,
                            .minimum = payment::payment_minimum(input.method, c.schedule.money)};
  }
  auto respond = [&c, input, to = std::move(client)](result<reply> decided) mutable {
    if (!decided && decided.error().code == refusal_code::unknown_order) {
      return respond_when_done(c, refuse_late_payment(c, input.order), std::move(to));
    }
    if (!decided) return to->respond(refused(decided.error()));
    if (!brand_of(input.method)) {
      c.payments.recheck(input.order);
      return respond_with_order(c, *std::move(decided), std::move(to));
    }
    respond_when_done(c, begun_payment_response(c, input, *decided), std::move(to));
  };
  api_orders(c.sales).submit(std::move(request), input.key,
                             http::calling_thread{}.bind(std::move(respond)));
}

async_result<contract::Payment> get_payment(request_context const& c) {
  auto const id = parse_payment_id(c.path());
  if (!id) return refuse(refusal_code::unknown_payment);
  return find_own_payment(c, *id).then(
      [&c](payment_view const& found) -> result<contract::Payment> {
        // Somebody waits: a notification may have been lost.
        if (found.outcome == payment_outcome::open) c.payments.hurry(found.payment);
        return payment_json(c, found);
      });
}

async_result<contract::OwnPaymentMethods> list_own_methods(request_context const& c,
                                                           contract::Preview const& body) {
  auto const id = TRY(order_id_in_path(c));
  auto methods = c.payments.methods(c.schedule.money);
  if (!is_tester(c, body.preview.value_or(""))) {
    std::erase_if(methods, [&](payment_method each) { return c.payments.is_for_testers(each); });
  }
  auto const find = [&](auto done) { c.sales.find_order(id, c.caller, std::move(done)); };
  return async_result<order_view>::from(find).then(
      [methods](order_view const&) -> result<contract::OwnPaymentMethods> {
        return contract::OwnPaymentMethods{
            contract::list_of(methods, [](payment_method each) { return api::name_of(each); })};
      });
}

async_result<contract::Balance> get_balance(request_context const& c) {
  auto const find = [&](auto done) { c.sales.find_balance(c.caller, std::move(done)); };
  return async_result<minor_units>::from(find).then(
      [&c](minor_units found) -> result<contract::Balance> {
        return contract::Balance{contract::money(found, c.schedule.money)};
      });
}

constexpr auto kTakeTries = 5;

// What a provider says that happened, happened: an order that ends at this very moment is asked
// about again until it has.
void take(pipeline& sales, take_payment what, int tries, pipeline::on_done tell) {
  auto again = what;
  sales.submit_operation(std::move(what), [&sales, tries, again = std::move(again),
                                           tell = std::move(tell)](result<void> done) mutable {
    if (!done && done.error().code == refusal_code::hold_expired && tries > 1) {
      return take(sales, std::move(again), tries - 1, std::move(tell));
    }
    tell(std::move(done));
  });
}

refusal_id reported(std::exception_ptr const& failure) {
  try {
    std::rethrow_exception(failure);
  } catch (std::exception const& e) {
    return report_failure("a notice about an archived payment", e);
  }
}

// The callback for a command about a payment that may have left the engine. `next` gets the final
// outcome, and keeps the context alive.
pipeline::on_done or_with_archived(request_context const& c,
                                   auto const& command,
                                   pipeline::on_done next) {
  return [&c, command, next = std::move(next)](result<void> done) mutable {
    if (done || done.error().code != refusal_code::unknown_payment) {
      return next(std::move(done));
    }
    auto const again = [&c, command] { return archived_payments(c).submit(command); };
    c.run_on(pool_name::readers, again, urgency::money)
        .state()
        ->when_settled([next = std::move(next)](async_state::outcome const& last) mutable {
          if (last.refused) return next(std::unexpected{last.refused->why});
          next(last.failure ? refuse(reported(last.failure)) : result<void>{});
        });
  };
}

// The account may take payments for others too. If the payment is ours and merely not recorded yet,
// polling or the bill finds the reversal.
void record_notified_reversal(request_context const& c,
                              payment::brand by,
                              payment::reversal_report const& report,
                              pipeline::on_done answer) {
  auto accept_foreign = [answer = std::move(answer)](result<void> done) mutable {
    auto const is_foreign = !done && done.error().code == refusal_code::unknown_payment;
    answer(is_foreign ? result<void>{} : std::move(done));
  };
  auto const command = reversal_command(by, report);
  auto or_top_up =
      payment::or_reverse_top_up(c.payments.top_ups(), by, report, std::move(accept_foreign));
  c.sales.submit_operation(command, or_with_archived(c, command, std::move(or_top_up)));
}

void take_payment_notice(request_context const& c, reply_to reply) {
  auto const by = payment::brand_named(c.path());
  auto const provider = by ? c.payments.find(*by) : nullptr;
  if (provider == nullptr) {
    return reply->respond(refused(refusal_code::not_found));
  }
  auto said = provider->read({c.request.headers, c.request.body});
  if (!said) {
    return reply->respond(refused(said.error()));
  }
  auto answer = [provider, reply = std::move(reply)](result<void> done) {
    // Every provider repeats a notice after a 503, which monitoring does not take for a bug.
    if (!done && row_of(done.error().code).http_status == 503) {
      return reply->respond(refused(done.error()));
    }
    auto text = provider->answer(done.has_value());
    reply->respond({.status = text.status,
                    .content_type = text.content_type,
                    .headers = {},
                    .body = std::move(text.body)});
  };
  if (!*said) {
    auto const report = provider->read_reversal({c.request.headers, c.request.body});
    if (!report) {  // genuine, and of something else
      return answer({});
    }
    return provider->complete_reversal(
        *report, [&c, by = *by, answer = std::move(answer)](auto complete) mutable {
          if (!complete) return answer(refuse(refusal_code::payment_provider_failed));
          record_notified_reversal(c, by, *complete, std::move(answer));
        });
  }
  auto const& seen = (*said)->seen;
  auto const command = take_payment{.payment = (*said)->payment,
                                    .amount = seen.amount,
                                    .money = seen.money,
                                    .reference = seen.reference,
                                    .is_test = seen.is_test};
  take(c.sales, command, kTakeTries,
       payment::or_credit_top_up(c.payments.top_ups(), command.payment, seen,
                                 or_with_archived(c, command, std::move(answer))));
}

}  // namespace

void add_payment_endpoints(endpoint_table& table) {
  table.add_callback<op::payOrder>(pay_own_order);
  table.add_callback<op::takePaymentNotice>(take_payment_notice);
  table.add<op::getPayment>(get_payment);
  table.add<op::openWeChatSheet>(open_wechat_sheet);
  table.add<op::findOwnPaymentMethods>(list_own_methods);
  table.add<op::getBalance>(get_balance);
}

}  // namespace chepiao::api::v1
