#include "sales/read_model/order_reader.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <stdexcept>
#include <utility>

#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/funding.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

money_line statement_line(order_record const& order, money_record const& line) {
  return {.at = line.at,
          .order = order.id,
          .what = line.what,
          .method = line.method,
          .amount = line.amount,
          .money = order.money};
}

std::optional<archive_entry> read_archive_entry(sql::statement& query) {
  auto const reset = reset_after{query};
  if (!query.step()) {
    return std::nullopt;
  }
  return archive_entry{.number = static_cast<std::uint64_t>(query.integer(0)),
                       .what = stored_archived_payment(query.blob(1))};
}

}  // namespace

order_reader::order_reader(std::filesystem::path const& database)
    : db_{open_reader(database)},
      orders_{db_},
      links_{db_},
      notices_{db_.prepare("SELECT notice_no, account, at, kind, order_id, other, amount, currency,"
                           " delay_s, fee_free, tickets FROM notices"
                           " WHERE account = ? AND notice_no < ?"
                           " ORDER BY notice_no DESC LIMIT ?")},
      closed_days_{
          db_.prepare("SELECT books FROM closed_days WHERE day < ? ORDER BY day DESC LIMIT ?")},
      moved_by_{db_.prepare("SELECT payment, payout, at, amount, currency FROM provider_moves"
                            " WHERE method = ? AND at >= ? AND at < ? ORDER BY at")},
      reversals_{db_.prepare("SELECT reversal_no, payment, order_id, method, currency, kind, state,"
                             " reference, amount, reason, at, payout FROM reversals"
                             " WHERE reversal_no < ? ORDER BY reversal_no DESC LIMIT ?")},
      archived_by_id_{db_.prepare(
          "SELECT archive_number, form FROM archived_payments, applied WHERE payment = ?")},
      archived_by_reference_{db_.prepare(
          "SELECT archive_number, form FROM archived_payments, applied WHERE reference = ?")},
      routes_{db_} {}

std::optional<archive_entry> order_reader::find_archived(payment_id id) {
  auto const key = key_of_payment(id);
  return read_archive_entry(fill(archived_by_id_, key));
}

std::optional<archive_entry> order_reader::find_archived(std::string_view reference) {
  return read_archive_entry(fill(archived_by_reference_, reference));
}

std::vector<std::uint16_t> order_reader::sent_payouts(payment_id payment) {
  auto const key = key_of_payment(payment);
  auto rows = db_.prepare("SELECT payout FROM provider_moves WHERE payment = ? AND payout > 0");
  auto out = std::vector<std::uint16_t>{};
  for (fill(rows, key); rows.step();) {
    out.push_back(static_cast<std::uint16_t>(rows.integer(0)));
  }
  return out;
}

order_store::recall_state order_reader::find_recall(std::uint64_t request) {
  auto row = db_.prepare(
      "SELECT (SELECT max(number) FROM recalls), (SELECT digest FROM recalls WHERE request = ?)");
  fill(row, request).step();
  auto const number = [&](int column) { return static_cast<std::uint64_t>(row.integer(column)); };
  return {.last_number = number(0),
          .digest = row.is_null(1) ? std::nullopt : std::optional{number(1)}};
}

std::optional<stored_order> order_reader::find(order_id order) {
  auto const snapshot = orders_.snapshot();
  auto row = order_record{};
  return orders_.find(order, row) ? std::optional{order_in(row)} : std::nullopt;
}

std::optional<stored_booking> order_reader::find_booking(order_id member) {
  auto const snapshot = orders_.snapshot();
  auto out = stored_booking{};
  auto row = order_record{};
  for (auto const id : links_.orders_with(member, stored_booking::kAbandonedMax)) {
    if (!orders_.find(id, row)) {
      return std::nullopt;
    }
    out.orders.push_back(order_in(row));
    out.orders.back().funding = funding_of(row);
    for (auto const& line : row.money_lines) {
      out.money.push_back(statement_line(row, line));
    }
  }
  std::ranges::stable_sort(out.money, {}, &money_line::at);
  return out;
}

std::optional<order_id> order_reader::find_by_reference(account_id account,
                                                        order_reference reference) {
  auto const snapshot = orders_.snapshot();
  auto found = std::optional<order_id>{};
  auto left = order_store::kReferenceSearchMax;
  orders_.visit_back_from(orders_.latest_of(account), [&](order_record const& row) {
    if (reference_of(row.id) == reference) {
      found = row.id;
    }
    return !found && --left > 0;
  });
  return found;
}

std::vector<stored_order> order_reader::newest(account_id account,
                                               std::optional<order_id> after,
                                               std::size_t limit) {
  auto const snapshot = orders_.snapshot();
  auto seen = order_record{};
  if (after && (!orders_.find(*after, seen) || seen.account != account)) {
    throw std::invalid_argument{"not a cursor of this list"};
  }
  auto orders = std::vector<stored_order>{};
  orders_.visit_back_from(after ? seen.previous : orders_.latest_of(account),
                          [&](order_record const& row) {
                            orders.push_back(order_in(row));
                            return orders.size() < limit;
                          });
  return orders;
}

std::vector<notice> order_reader::notices(account_id account,
                                          std::int64_t before,
                                          std::size_t limit) {
  auto const reset = reset_after{notices_};
  notices_.bind(1, static_cast<std::int64_t>(account))
      .bind(2, before)
      .bind(3, static_cast<std::int64_t>(limit));
  auto out = std::vector<notice>{};
  while (notices_.step()) {
    auto& one = out.emplace_back();
    one.number = notices_.integer(0);
    one.account = static_cast<account_id>(notices_.integer(1));
    one.at = value_at<instant>(notices_, 2);
    one.kind = static_cast<notice_kind>(notices_.integer(3));
    one.order = order_of(notices_.blob(4));
    if (!notices_.is_null(5)) {
      one.other = order_of(notices_.blob(5));
    }
    one.amount = minor_units{notices_.integer(6)};
    std::ranges::copy(notices_.text(7).substr(0, one.money.code.size()), one.money.code.begin());
    one.delay = seconds{notices_.integer(8)};
    one.fee_free = value_at<bool>(notices_, 9);
    one.tickets = ticket_mask::from_text(notices_.text(10));
  }
  return out;
}

std::vector<money_line> order_reader::statement(account_id account,
                                                instant from,
                                                instant before,
                                                std::size_t limit) {
  auto const snapshot = orders_.snapshot();
  auto out = std::vector<money_line>{};
  // Lines arrive in the reverse of the order that those of one instant are to have.
  auto const keep_oldest = [&] {
    std::ranges::stable_sort(out, std::greater{}, &money_line::at);
    out.erase(out.begin(), out.end() - static_cast<std::ptrdiff_t>(std::min(limit, out.size())));
  };
  orders_.visit_back_from(orders_.latest_of(account), [&](order_record const& order) {
    for (auto const& line : std::views::reverse(order.money_lines)) {
      if (line.at >= from && line.at < before) {
        out.push_back(statement_line(order, line));
      }
    }
    if (out.size() > 2 * limit) {
      keep_oldest();
    }
    return true;
  });
  keep_oldest();
  std::ranges::reverse(out);
  return out;
}

std::vector<day_closed> order_reader::closed_days(service_day before, std::size_t limit) {
  auto const reset = reset_after{closed_days_};
  closed_days_.bind(1, std::int64_t{before.days}).bind(2, static_cast<std::int64_t>(limit));
  auto out = std::vector<day_closed>{};
  while (closed_days_.step()) {
    out.push_back(stored_day(closed_days_.blob(0)));
  }
  return out;
}

stored_order order_reader::order_in(order_record const& row) {
  auto const is_over = row.status == order_status::cancelled || row.status == order_status::expired;
  auto order = stored_order{
      .order = row.id,
      .account = row.account,
      .status = row.status,
      .money = row.money,
      .total = row.total,
      .returned = row.returned,
      .created_at = row.created_at,
      .expires_at = row.expires_at,
      .refunded = row.refunded,
      .tickets = {},
      .changed = row.changed,
      .credit = row.credit,
      .is_test = is_test(row),
      .routes = routes_.routes_of(row.tickets, is_over ? ticket_mask{} : ~row.refunded),
      .promo = row.promo,
      .booking = row.id,
      .vouchers = row.vouchers,
      .compensated = row.compensated};
  order.is_opening = row.is_opening;
  if (!row.card.empty()) {
    order.card = card_view{.terms = stored_card(row.card), .rides_used = row.rides_used};
  }
  for (auto const& ticket : row.tickets) {
    if (ticket.fee_free) order.was_fee_free.add(order.tickets.size());
    order.announced.push_back(ticket.announced);
    order.tickets.push_back(ticket.held);
  }
  if (!row.replaces.empty()) {
    order.replaces = stored_exchange(row.replaces);
    order.booking = links_.booking_of(row.id);
    // The row gets its credit only when the change completes, but the amount due needs it.
    if (row.status == order_status::reserved) {
      order.credit = worth_of(order.replaces->parts());
    }
  }
  if (!row.waits_for.empty()) {
    order.waits_for = stored_waiting(row.waits_for);
    for (auto& wish : order.waits_for->wishes) {
      routes_.describe(wish);
    }
  }
  return order;
}

minor_units order_reader::worth_of(ticket_set const& tickets) {
  auto sum = minor_units{};
  auto row = order_record{};
  for (auto const& part : tickets) {
    if (orders_.find(part.order, row)) {
      for (auto const index : ticket_indices(part.tickets)) {
        sum += row.tickets.at(index).held.price;
      }
    }
  }
  return sum;
}

// Follows the credit of completed changes back to every order that it came from.
bool order_reader::is_test(order_record const& latest) {
  auto const is_sandbox_payment = [](money_record const& line) {
    return line.what == money_move::paid && line.method == payment_method::sandbox;
  };
  auto const has_test_pass = [](ticket_record const& t) {
    return t.held.offer->pass && t.held.offer->pass->is_test;
  };
  if (std::ranges::any_of(latest.tickets, has_test_pass) &&
      latest.status != order_status::reserved && latest.status != order_status::cancelled &&
      latest.status != order_status::expired) {
    return true;
  }
  auto earlier = order_record{};
  auto sources = ticket_set{};
  auto visited = std::size_t{0};
  for (auto const* order = &latest;; order = &earlier) {
    if (std::ranges::any_of(order->money_lines, is_sandbox_payment)) {
      return true;
    }
    if ((order->credit > minor_units{} || order->money_lines.empty()) && !order->replaces.empty()) {
      for (auto const& part : stored_exchange(order->replaces).parts()) {
        add_to(sources, part);
      }
    }
    if (visited == sources.size() || !orders_.find(sources[visited].order, earlier)) {
      return false;
    }
    ++visited;
  }
}

std::optional<order_id> order_reader::order_of_payment(payment_id payment) {
  auto const key = key_of_payment(payment);
  auto row = db_.prepare("SELECT order_id FROM provider_moves WHERE payment = ? AND payout = 0");
  return fill(row, key).step() ? std::optional{order_of(row.blob(0))} : std::nullopt;
}

minor_units order_reader::withdrawn_from(order_id order) {
  auto const key = key_of(order);
  auto rows = db_.prepare("SELECT amount FROM reversals WHERE order_id = ? AND state IN (?, ?)");
  auto sum = minor_units{};
  for (fill(rows, key, reversal_state::open, reversal_state::completed); rows.step();) {
    sum += minor_units{rows.integer(0)};
  }
  return sum;
}

bool order_reader::has_open_dispute(order_id order) {
  auto const key = key_of(order);
  auto row = db_.prepare("SELECT 1 FROM reversals WHERE order_id = ? AND state = ?");
  return fill(row, key, reversal_state::open).step();
}

std::vector<stored_reversal> order_reader::reversals(std::int64_t before, std::size_t limit) {
  auto const reset = reset_after{reversals_};
  auto& row = reversals_.bind(1, before).bind(2, static_cast<std::int64_t>(limit));
  auto out = std::vector<stored_reversal>{};
  while (row.step()) {
    auto& one = out.emplace_back();
    auto const payment = order_of(row.blob(1));
    one.number = row.integer(0);
    one.payment = {payment.high, payment.low};
    one.order = order_of(row.blob(2));
    one.method = static_cast<payment_method>(row.integer(3));
    std::ranges::copy(row.text(4).substr(0, one.money.code.size()), one.money.code.begin());
    one.what = {.kind = static_cast<reversal_kind>(row.integer(5)),
                .state = static_cast<reversal_state>(row.integer(6)),
                .reference = std::string{row.text(7)},
                .amount = minor_units{row.integer(8)},
                .reason = std::string{row.text(9)},
                .as_of = value_at<instant>(row, 10),
                .payout = static_cast<std::uint16_t>(row.integer(11))};
  }
  return out;
}

std::vector<provider_move> order_reader::moved_by(payment_method by, instant from, instant before) {
  auto const reset = reset_after{moved_by_};
  moved_by_.bind(1, static_cast<std::int64_t>(std::to_underlying(by)))
      .bind(2, from.time_since_epoch().count())
      .bind(3, before.time_since_epoch().count());
  auto out = std::vector<provider_move>{};
  while (moved_by_.step()) {
    auto& one = out.emplace_back();
    auto const payment = order_of(moved_by_.blob(0));
    one.payment = {payment.high, payment.low};
    one.payout = static_cast<std::uint32_t>(moved_by_.integer(1));
    one.at = value_at<instant>(moved_by_, 2);
    one.amount = minor_units{moved_by_.integer(3)};
    std::ranges::copy(moved_by_.text(4).substr(0, one.money.code.size()), one.money.code.begin());
  }
  return out;
}

}  // namespace chepiao
