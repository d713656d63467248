#include "agency/service/task_fares.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/member_refusals.h"
#include "agency/service/agency_refunds.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/outcome.h"
#include "agency/service/reported_amount.h"
#include "platform/base/await_result.h"
#include "platform/text/json_members.h"
#include "sales/command/refusals.h"

namespace chepiao::api::cloud {
namespace {

payment_id payment_of_task(account_id user, agency::task_id task) {
  return {.high = std::to_underlying(user), .low = std::to_underlying(task)};
}

// Flights are never paid at this server's host, so the sales engine has no say in them.
bool is_flight(agency_cloud const& all, bureau::task_row const& task) {
  return task.office && all.back.now()->offices->kind_of(*task.office) == offices::office_kind::air;
}

// Some programs encode their result twice.
boost::json::value decoded_result(std::string_view text) {
  auto const result = result_in(text);
  return result.is_string() ? result_in(result.get_string()) : result;
}

agency::fine_units refund_in_result(std::string_view text, currency ledger) {
  auto const result = decoded_result(text);
  if (agency::names_other_currency(result, ledger)) return {};
  return agency::reported_amount(result, "refund").value_or(agency::fine_units{});
}

// What the report itself says of its tickets counts before its result.
void complete_from_result(bureau::task_report& said, currency ledger) {
  auto const result = decoded_result(said.result);
  auto inner = agency::report_task{.is_fare_missing = true};
  agency::read_reported_tickets(result, inner);
  said.what.tickets = said.what.tickets > 0 ? said.what.tickets : inner.tickets;
  if (said.what.is_fare_missing) {
    said.what.fare = inner.fare;
    said.what.is_fare_missing = inner.is_fare_missing;
  }
  // Staff enter a fare that the terminal has not converted.
  if (!inner.is_fare_missing && said.what.fare == inner.fare &&
      agency::names_other_currency(result, ledger)) {
    said.what.fare = {};
    said.what.is_fare_missing = true;
  }
}

bool is_cancellation(agency::task_type type) {
  return type == agency::task_type::cancel_passenger || type == agency::task_type::cancel_pnr;
}

}  // namespace

std::unique_lock<std::mutex> task_fares::lock(agency::locator pnr) {
  return std::unique_lock{locks_.at(std::hash<std::string_view>{}(pnr.text()) % locks_.size())};
}

result<std::optional<host::task_payment>> task_fares::paying_task(host::fare_request const& asked) {
  if (!is_terminal(asked.typist)) {
    return std::nullopt;
  }
  auto held = lock(asked.pnr);
  auto const type =
      asked.is_change ? agency::task_type::change_ticket : agency::task_type::issue_ticket;
  auto const hold = TRY(await_result<std::optional<bureau::fare_hold>>([&](auto tell) {
    all_.tasks.fares().begin_payment(terminal_of(asked.typist), type, asked.pnr, asked.buyer,
                                     std::move(tell));
  }));
  if (!hold) {
    // Released terminals may ticket without a task, and the office's balance then pays.
    if (asked.is_change) return refuse(refusal_code::not_payable);
    return std::nullopt;
  }
  if (TRY(agency::to_agency_units(all_, asked.due, all_.with.catalog.current()->schedule().money)) >
      hold->limit) {
    return refuse(refusal_code::quote_outdated);
  }
  return host::task_payment{.payment = payment_of_task(hold->user, hold->task),
                            .payer = hold->user,
                            .lock = std::move(held)};
}

// The engine forgets a payment some days after its booking, and a task may wait longer for staff.
result<std::optional<task_fares::paid_fare>> task_fares::stored_payment(payment_id payment) {
  constexpr auto kStoreLagMax = seconds{5};
  if (!all_.with.projected.wait_for(all_.with.sales.figures().durable_seq, kStoreLagMax)) {
    return refuse(refusal_code::overloaded);
  }
  auto const id = all_.with.orders.order_of_payment(payment);
  if (!id) return std::nullopt;
  auto const order = all_.with.orders.find(*id).value();
  auto const booking = all_.with.orders.find_booking(*id).value();
  auto amount = minor_units{};
  for (auto const& line : booking.money) {
    if (line.order == *id && line.what == money_move::paid &&
        line.method == payment_method::counter) {
      amount += line.amount;
    }
  }
  return paid_fare{.amount = TRY(agency::to_agency_units(all_, amount, order.money)),
                   .tickets = static_cast<std::uint8_t>(order.tickets.size())};
}

result<std::optional<task_fares::paid_fare>> task_fares::paid_by(bureau::task_row const& task) {
  auto const buyer = all_.tasks.fares().buyer_of(task.id);
  if (!buyer) {
    return std::nullopt;
  }
  auto& sales = all_.with.sales;
  auto const id = payment_of_task(task.user, task.id);
  auto const payment = await_result<payment_view>(
      [&](auto tell) { sales.find_payment(id, *buyer, std::move(tell)); });
  if (!payment) {
    if (payment.error().code == refusal_code::unknown_payment) return stored_payment(id);
    return std::unexpected{payment.error()};
  }
  auto const order = await_result<order_view>(
      [&](auto tell) { sales.find_order(payment->order, std::move(tell)); });
  return paid_fare{.amount = TRY(agency::to_agency_units(all_, payment->amount, payment->money)),
                   .tickets = static_cast<std::uint8_t>(order ? order->tickets.size() : 0)};
}

// Only open tasks: the task service knows of those that have ended.
result<bool> task_fares::is_paid_by_another(bureau::task_row const& task) {
  using enum agency::task_state;
  auto const open = bureau::task_filter{.states = {running, uncertain, manual},
                                        .types = {agency::task_type::issue_ticket},
                                        .pnr = task.pnr};
  for (auto at = bureau::page_place{};;) {
    auto const page = all_.tasks.tasks().list(open, at);
    for (auto const& other : page.rows) {
      if (other.id != task.id && TRY(paid_by(other)).has_value()) return true;
    }
    if (page.next == 0) return false;
    at.before = page.next;
  }
}

result<void> task_fares::correct_ticketing(bureau::task_row const& task,
                                           bureau::task_report& said) {
  auto const paid = TRY(paid_by(task));
  if (!paid) {
    if (TRY(is_paid_by_another(task))) {
      said.what.paid_before = instant::max();
    }
    return {};
  }
  if (said.what.says != agency::report_task::outcome::done) {
    said.result =
        boost::json::serialize(boost::json::object{{"pnr", task.pnr->text()},
                                                   {"status", "TICKETED"},
                                                   {"total", offices::to_text(paid->amount)}});
    said.uploaded.reset();
    said.error.clear();
  }
  said.what.says = agency::report_task::outcome::done;
  said.what.pnr = task.pnr;
  said.what.tickets = paid->tickets;
  said.what.fare = paid->amount;
  said.what.is_fare_missing = false;
  return {};
}

// Nothing for a booking at another host, of which only the terminal knows.
result<std::optional<agency::fine_units>> task_fares::surcharge_of(bureau::task_row const& change) {
  if (auto const paid = TRY(paid_by(change))) {
    return paid->amount;
  }
  auto const origin = all_.host_sessions.origin_of(*change.pnr);
  return origin && origin->office == change.office ? std::optional{agency::fine_units{}}
                                                   : std::nullopt;
}

result<void> task_fares::correct_change(bureau::task_row const& task, bureau::task_report& said) {
  using enum agency::report_task::outcome;
  said.what.tickets = 0;  // they replace tickets that have been counted
  if (auto const surcharge = TRY(surcharge_of(task))) {
    if (*surcharge > agency::fine_units{} && said.what.says != done) {
      said.what.says = done;
      said.result = boost::json::serialize(boost::json::object{{"pnr", task.pnr->text()}});
      said.uploaded.reset();
      said.error.clear();
    }
    said.what.fare = *surcharge;
    said.what.is_fare_missing = false;
    // A terminal that only verified has not seen the price.
    if (auto fields = parse_object(said.result); fields && said.what.says == done) {
      fields->emplace("to_pay", offices::to_text(*surcharge));
      said.result = boost::json::serialize(*fields);
    }
  }
  said.refund = refund_in_result(said.result, agency::ledger_currency(all_));
  return correct_refund(task, said);
}

result<void> task_fares::correct_refund(bureau::task_row const& task, bureau::task_report& said) {
  constexpr auto kPaymentsMax = std::size_t{100};
  TRY(credit_refunds(all_));
  auto const paying = all_.tasks.tasks().list(
      {.states = {agency::task_state::done},
       .types = {agency::task_type::issue_ticket, agency::task_type::change_ticket},
       .office = task.office,
       .pnr = task.pnr},
      {.limit = kPaymentsMax});
  auto credited = agency::fine_units{};
  for (auto const& each : paying.rows) {
    if (all_.tasks.fares().buyer_of(each.id)) {
      credited =
          credited + all_.tasks.fares().refunded(each.id, task.started_at.value_or(task.since));
    }
  }
  // Another cancellation of the same booking may have run meanwhile.
  said.refund_at_host =
      said.refund > agency::fine_units{} ? std::min(said.refund, credited) : credited;
  return {};
}

void task_fares::report(bureau::task_report said, bureau::told<agency::report_standing> tell) {
  auto const task = all_.tasks.tasks().find(said.what.task);
  auto held = std::unique_lock<std::mutex>{};
  auto corrected = result<void>{};
  if (task && agency::holds_fare(task->type)) {
    complete_from_result(said, agency::ledger_currency(all_));
  } else if (task && is_cancellation(task->type)) {
    said.refund = refund_in_result(said.result, agency::ledger_currency(all_));
  }
  if (task && is_flight(all_, *task)) {
    if (task->fare_most == agency::fine_units{} &&
        !all_.back.now()->settings->is_on(offices::setting::bill_fares, scope{})) {
      said.what.fare = {};  // the agent settles it with the airline
      said.what.is_fare_missing = false;
    }
  } else if (task && task->pnr && task->type == agency::task_type::issue_ticket) {
    held = lock(*task->pnr);
    corrected = correct_ticketing(*task, said);
  } else if (task && task->pnr && task->type == agency::task_type::change_ticket) {
    held = lock(*task->pnr);
    corrected = correct_change(*task, said);
  } else if (task && task->pnr && is_cancellation(task->type)) {
    corrected = correct_refund(*task, said);
  }
  if (!corrected) {
    tell(std::unexpected{corrected.error()});
    return;
  }
  said.stops_at_fares = false;
  // Waits for the answer under the lock: the next holder must find this task in the books as ended.
  tell(await_result<agency::report_standing>(
      [&](auto done) { all_.tasks.terminals().report(std::move(said), std::move(done)); }));
}

result<void> task_fares::correct_settled_ticketing(bureau::task_row const& task,
                                                   agency::settle_task& word) {
  auto const is_done = word.says == agency::settle_task::verdict::was_done;
  if (auto const paid = TRY(paid_by(task))) {
    if (!is_done) return refuse(refusal_code::invalid_field, "verdict");
    word.pnr = task.pnr;
    word.tickets = paid->tickets;
    word.fare = paid->amount;
  } else if (is_done && TRY(is_paid_by_another(task))) {
    return refuse(refusal_code::not_payable);
  }
  return {};
}

result<void> task_fares::correct_settled_change(bureau::task_row const& task,
                                                agency::settle_task& word) {
  word.tickets = 0;
  if (auto const surcharge = TRY(surcharge_of(task))) {
    if (*surcharge > agency::fine_units{} && word.says != agency::settle_task::verdict::was_done) {
      return refuse(refusal_code::invalid_field, "verdict");
    }
    word.fare = *surcharge;
  }
  return {};
}

result<void> task_fares::settle(agency::settle_task word,
                                std::string reason,
                                agency::fine_units refund,
                                std::vector<std::string> ticket_numbers) {
  auto const task = all_.tasks.tasks().find(word.task);
  auto held = std::unique_lock<std::mutex>{};
  auto const has_fare = task && task->pnr && agency::holds_fare(task->type);
  if (has_fare && !is_flight(all_, *task)) {
    held = lock(*task->pnr);
    TRY(task->type == agency::task_type::change_ticket ? correct_settled_change(*task, word)
                                                       : correct_settled_ticketing(*task, word));
  }
  TRY(await_result<void>([&](auto tell) {
    all_.tasks.tasks().decide(word, std::move(reason), std::move(tell), refund,
                              std::move(ticket_numbers));
  }));
  return has_fare ? credit_refunds_since(*task) : result<void>{};
}

// A booking may have been cancelled or changed while its fare was waiting for staff.
result<void> task_fares::credit_refunds_since(bureau::task_row const& ticketing) {
  constexpr auto kCancellationsMax = std::size_t{100};
  auto const cancellations = all_.tasks.tasks().list(
      {.states = {agency::task_state::done},
       .types = {agency::task_type::cancel_passenger, agency::task_type::cancel_pnr,
                 agency::task_type::change_ticket},
       .pnr = ticketing.pnr},
      {.limit = kCancellationsMax});
  for (auto const& each : cancellations.rows | std::views::reverse) {  // oldest first
    if (each.id > ticketing.id) {
      auto const reported = refund_in_result(all_.tasks.tasks().result_part(each.id, 0),
                                             agency::ledger_currency(all_));
      TRY(await_result<void>([&](auto tell) {
        all_.tasks.fares().credit_late_refund(each.id, reported, std::move(tell));
      }));
    }
  }
  return {};
}

result<void> task_fares::check_may_ticket(account_id user, agency::locator pnr) {
  constexpr auto kInReviewMax = std::size_t{500};
  auto const in_review = [&](bureau::task_filter filter) {
    filter.states = {agency::task_state::manual};
    filter.types = {agency::task_type::issue_ticket, agency::task_type::change_ticket};
    return all_.tasks.tasks().list(filter, {.limit = kInReviewMax}).rows;
  };
  for (auto const& each : in_review({.pnr = pnr})) {
    if (all_.tasks.fares().was_reported_issued(each.id)) {
      return refuse(refusal_code::fare_in_review);
    }
  }
  auto owed = agency::fine_units{};
  for (auto const& each : in_review({.users = {user}})) {
    auto const fare = all_.tasks.fares().reported_fare(each.id).value_or(agency::fine_units{});
    owed = owed + (std::max(fare, each.fare_most) - each.fare_most);
  }
  if (owed == agency::fine_units{}) {
    return {};
  }
  auto const funds = all_.tasks.money().balance(user);
  return owed > funds.cash + funds.credit ? refuse(refusal_code::insufficient_balance)
                                          : result<void>{};
}

}  // namespace chepiao::api::cloud
