#include "agency/tasks/fare_records.h"

#include <algorithm>
#include <string>
#include <utility>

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
                                        agency::locator pnr) {
  for (auto const& lease : w.state().leases_of(terminal)) {
    auto const wish = w.state().find(lease.task).value().what.wish;
    if (wish.type == agency::task_type::issue_ticket && wish.pnr == pnr &&
        lease.mode == agency::task_mode::execute && !tickets_paid_at(w.db(), lease.task, w.now())) {
      return fare_hold{.task = lease.task, .user = wish.user, .limit = wish.fare_most};
    }
  }
  return std::nullopt;
}

agency::fine_units sum_of_fare_refunds(sql::connection& db, agency::task_id task, instant since) {
  auto query = db.prepare(
      "SELECT coalesce(sum(amount), 0) FROM entries WHERE task = ? AND from_fund = ? AND at >= ?");
  fill(query, task, agency::fund::fares, since).step();
  return value_at<agency::fine_units>(query, 0);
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

}  // namespace

void fare_records::begin_payment(agency::terminal_id terminal,
                                 agency::locator pnr,
                                 account_id buyer,
                                 told<std::optional<fare_hold>> tell) {
  writer_.ask(std::move(tell), [this, terminal, pnr, buyer]() -> result<std::optional<fare_hold>> {
    auto const hold = find_fare_hold(writer_, terminal, pnr);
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

agency::fine_units fare_records::refunded(agency::task_id task, instant since) const {
  return room_.with([&](auto& db) { return sum_of_fare_refunds(db, task, since); });
}

agency::fine_units credit_reported_refund(writer& w,
                                          agency::task_id cancellation,
                                          agency::fine_units reported) {
  // The parameters are required so that the absence of a host payment means something: both are
  // deleted together.
  auto query = w.db().prepare(
      "SELECT paid.id, paid.user, paid.fare_paid FROM tasks mine JOIN tasks paid "
      "INDEXED BY tasks_by_pnr ON paid.pnr = mine.pnr AND paid.office = mine.office "
      "WHERE mine.id = ?1 AND paid.type = ?2 AND paid.fare_paid > 0 "
      "AND EXISTS (SELECT 1 FROM papers WHERE task = coalesce(paid.part_of, paid.id) AND kind = "
      "?3) "
      "AND NOT EXISTS (SELECT 1 FROM papers WHERE task = paid.id AND kind = ?4) "
      "ORDER BY paid.id DESC LIMIT 1");
  fill(query, cancellation, agency::task_type::issue_ticket, paper_kind::parameters,
       paper_kind::host_payment);
  if (!query.step()) {
    return {};
  }
  auto task = agency::task_id{};
  auto user = account_id{};
  auto fare = agency::fine_units{};
  read_row(query, task, user, fare);
  auto const amount = std::min(reported, fare - refunded_in_this_turn(w, task) -
                                             sum_of_fare_refunds(w.db(), task, instant{}));
  if (amount <= agency::fine_units{}) {
    return {};
  }
  auto const credited = w.carry_out(agency::change_funds{
      .user = user,
      .why = agency::change_funds::reason::fare_refund,
      .amount = amount,
      .request = request_digest(
          account_id{}, fmt::format("refund reported by {}", std::to_underlying(cancellation))),
      .task = task});
  return credited ? amount : agency::fine_units{};
}

}  // namespace chepiao::bureau
