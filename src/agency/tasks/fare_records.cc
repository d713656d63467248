#include "agency/tasks/fare_records.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/tasks/papers.h"
#include "agency/tasks/publication.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/ticket_payments.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

std::optional<fare_hold> find_fare_hold(writer& w,
                                        agency::terminal_id terminal,
                                        agency::task_type type,
                                        agency::locator pnr) {
  auto found = std::optional<fare_hold>{};
  for (auto const& lease : w.state().leases_of(terminal)) {
    auto const wish = w.state().find(lease.task).value().what.wish;
    if (wish.type != type || wish.pnr != pnr || lease.mode != agency::task_mode::execute ||
        tickets_paid_at(w.db(), lease.task, w.now())) {
      continue;
    }
    // Two ticketing tasks want the same thing, so either may pay. Two changes do not.
    if (found) return type == agency::task_type::change_ticket ? std::nullopt : found;
    found = fare_hold{.task = lease.task, .user = wish.user, .limit = wish.fare_most};
  }
  return found;
}

agency::fine_units sum_of_fare_refunds(sql::connection& db, agency::task_id task, instant since) {
  auto query = db.prepare(
      "SELECT coalesce(sum(amount), 0) FROM entries WHERE task = ? AND from_fund = ? AND at >= ?");
  fill(query, task, agency::fund::fares, since).step();
  return value_at<agency::fine_units>(query, 0);
}

// Hosts answer a repeated cancel_pnr with the same refund.
bool was_refunded_as_a_whole(sql::connection& db, agency::task_id paid, agency::task_id except) {
  auto query = db.prepare(
      "SELECT other.created_at FROM tasks paid JOIN tasks other INDEXED BY tasks_by_pnr "
      "ON other.pnr = paid.pnr WHERE paid.id = ?1 AND other.id > ?1 AND other.id < ?2 "
      "AND other.type = ?3 AND other.state = ?4 ORDER BY other.id LIMIT 1");
  fill(query, paid, except, agency::task_type::cancel_pnr, agency::task_state::done);
  return query.step() &&
         sum_of_fare_refunds(db, paid, value_at<instant>(query, 0)) > agency::fine_units{};
}

// The books do not have these yet.
agency::fine_units refunded_in_this_turn(writer const& w, agency::task_id task) {
  auto sum = agency::fine_units{};
  for (auto const& record : w.open_records()) {
    for (auto const& event : record.events) {
      auto const* const changed = std::get_if<agency::funds_changed>(&event);
      if (changed != nullptr && changed->what.task == task &&
          changed->what.why == agency::change_funds::reason::fare_refund) {
        sum = sum + changed->what.amount;
      }
    }
  }
  return sum;
}

// The last fare that was paid for a cancellation's booking, followed by the surcharges since.
std::vector<refundable_fare> payments_at_other_host(sql::connection& db,
                                                    agency::task_id cancellation) {
  // The parameters are required so that the absence of a host payment means something: both are
  // deleted together.
  auto query = db.prepare(
      "SELECT paid.id, paid.user, paid.fare_paid, paid.type FROM tasks mine JOIN tasks paid "
      "INDEXED BY tasks_by_pnr ON paid.pnr = mine.pnr AND paid.office = mine.office "
      "WHERE mine.id = ?1 AND paid.id <> ?1 AND paid.type IN (?2, ?3) AND paid.fare_paid > 0 "
      "AND EXISTS (SELECT 1 FROM papers WHERE task = coalesce(paid.part_of, paid.id) AND kind = "
      "?4) "
      "AND NOT EXISTS (SELECT 1 FROM papers WHERE task = paid.id AND kind = ?5) "
      "ORDER BY paid.id DESC LIMIT 100");
  fill(query, cancellation, agency::task_type::issue_ticket, agency::task_type::change_ticket,
       paper_kind::parameters, paper_kind::host_payment);
  auto out = std::vector<refundable_fare>{};
  auto type = agency::task_type::change_ticket;
  while (type == agency::task_type::change_ticket && query.step()) {
    auto& paid = out.emplace_back();
    read_row(query, paid.task, paid.payer, paid.amount, type);
  }
  std::ranges::reverse(out);
  return out;
}

struct credited_refund {
  agency::task_id task{};
  agency::fine_units amount{};
};

std::optional<credited_refund> find_credited(writer& w, digest128 const& request) {
  for (auto const& record : w.open_records()) {
    for (auto const& event : record.events) {
      auto const* const changed = std::get_if<agency::funds_changed>(&event);
      if (changed != nullptr && changed->what.request == request && changed->what.task) {
        return credited_refund{*changed->what.task, changed->what.amount};
      }
    }
  }
  auto query = w.db().prepare("SELECT task, amount FROM funds_changes WHERE request = ?");
  if (!fill(query, request).step()) return std::nullopt;
  auto out = credited_refund{};
  read_row(query, out.task, out.amount);
  return out;
}

// These names are stored. One credit of a cancellation has the name without a task.
digest128 refund_request(agency::task_id cancellation, std::optional<agency::task_id> paid = {}) {
  auto name = fmt::format("refund reported by {}", std::to_underlying(cancellation));
  if (paid) name += fmt::format(" of {}", std::to_underlying(*paid));
  return request_digest(account_id{}, name);
}

// Credits what the cancellation has not credited yet, at most once for each fare. The newest is
// refunded first, as in the sales engine.
agency::fine_units credit_remainder(writer& w,
                                    agency::task_id cancellation,
                                    agency::fine_units reported,
                                    std::vector<refundable_fare> fares) {
  auto const first = find_credited(w, refund_request(cancellation));
  auto left = first ? reported - first->amount : reported;
  for (auto& fare : fares) {
    auto const earlier = find_credited(w, refund_request(cancellation, fare.task));
    if (earlier) left = left - earlier->amount;
    if (earlier || (first && first->task == fare.task)) fare.amount = {};
  }
  auto credited = agency::fine_units{};
  for (auto const& fare : fares | std::views::reverse) {
    auto const is_first = !first && fare.task == fares.front().task;
    auto const refund =
        agency::change_funds{.user = fare.payer,
                             .why = agency::change_funds::reason::fare_refund,
                             .amount = std::min(left - credited, fare.amount),
                             .request = is_first ? refund_request(cancellation)
                                                 : refund_request(cancellation, fare.task),
                             .task = fare.task};
    if (refund.amount > agency::fine_units{} && w.carry_out(refund)) {
      credited = credited + refund.amount;
    }
  }
  return credited;
}

}  // namespace

void fare_records::begin_payment(agency::terminal_id terminal,
                                 agency::task_type type,
                                 agency::locator pnr,
                                 account_id buyer,
                                 told<std::optional<fare_hold>> tell) {
  writer_.ask(std::move(tell), [=, this]() -> result<std::optional<fare_hold>> {
    auto const hold = find_fare_hold(writer_, terminal, type, pnr);
    if (hold) {
      writer_.write([this, task = hold->task, buyer] {
        papers{writer_.db(), seal_}.put({task, paper_kind::host_payment},
                                        std::to_string(std::to_underlying(buyer)));
      });
    }
    return hold;
  });
}

std::optional<account_id> fare_records::buyer_of(agency::task_id task) const {
  auto const text = room_.with([&](auto& db) {
    return papers{db, seal_}.read({task, paper_kind::host_payment}, 0, kInlineMax);
  });
  return text.empty() ? std::nullopt : std::optional{account_id{std::stoull(text)}};
}

std::optional<agency::fine_units> fare_records::reported_fare(agency::task_id task) const {
  auto const text = room_.with([&](auto& db) {
    return papers{db, seal_}.read({task, paper_kind::reported_fare}, 0, kInlineMax);
  });
  return text.empty() || text == kNoFareReported
             ? std::nullopt
             : std::optional{agency::fine_units{std::stoll(text)}};
}

bool fare_records::was_reported_issued(agency::task_id task) const {
  return room_.with(
      [&](auto& db) { return papers{db, seal_}.has({task, paper_kind::reported_fare}); });
}

void fare_records::credit_late_refund(agency::task_id cancellation,
                                      agency::fine_units reported,
                                      told<void> tell) {
  writer_.ask(std::move(tell), [this, cancellation, reported]() -> result<void> {
    auto fares = find_refundable_fares(writer_, cancellation);
    // The refund cannot have been for a change that was asked for after it.
    for (auto& each : fares) {
      if (each.task > cancellation) each.amount = {};
    }
    credit_remainder(writer_, cancellation, reported, std::move(fares));
    return {};
  });
}

agency::fine_units fare_records::refunded(agency::task_id task, instant since) const {
  return room_.with([&](auto& db) { return sum_of_fare_refunds(db, task, since); });
}

std::vector<refundable_fare> find_refundable_fares(writer& w, agency::task_id cancellation) {
  auto out = payments_at_other_host(w.db(), cancellation);
  for (auto& each : out) {
    if (was_refunded_as_a_whole(w.db(), each.task, cancellation)) return {};
    each.amount = each.amount - refunded_in_this_turn(w, each.task) -
                  sum_of_fare_refunds(w.db(), each.task, instant{});
  }
  return out;
}

agency::fine_units credit_reported_refund(writer& w,
                                          agency::task_id cancellation,
                                          agency::fine_units reported) {
  return credit_remainder(w, cancellation, reported, find_refundable_fares(w, cancellation));
}

}  // namespace chepiao::bureau
