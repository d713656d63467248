#include "sales/read_model/order_reader.h"

#include <algorithm>
#include <utility>

#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_fold.h"

namespace chepiao {
namespace {

struct numbered_order {
  std::int64_t order_no = 0;
  stored_order order;
};

numbered_order order_in(sql::statement const& row) {
  auto found = numbered_order{.order_no = row.integer(0), .order = {}};
  auto& order = found.order;
  order.order = order_of(row.blob(1));
  order.account = static_cast<account_id>(row.integer(2));
  order.status = static_cast<order_status>(row.integer(3));
  std::ranges::copy(row.text(4).substr(0, order.money.code.size()), order.money.code.begin());
  order.total = minor_units{row.integer(5)};
  order.returned = minor_units{row.integer(6)};
  order.created_at = value_at<instant>(row, 7);
  order.expires_at = value_at<instant>(row, 8);
  order.refunded = static_cast<std::uint64_t>(row.integer(9));
  order.changed = static_cast<std::uint64_t>(row.integer(10));
  order.credit = minor_units{row.integer(11)};
  if (!row.is_null(12)) {
    order.replaces = stored_exchange(row.blob(12));
  }
  if (!row.is_null(13)) {
    order.waits_for = stored_waiting(row.blob(13));
  }
  if (!row.is_null(14)) {
    order.promo = promo_use{std::string{row.text(14)}, minor_units{row.integer(15)}};
  }
  return found;
}

held_ticket ticket_in(sql::statement const& row) {
  return {
      .passenger = static_cast<passenger_id>(row.integer(0)),
      .document = static_cast<document_hash>(row.integer(1)),
      .type = static_cast<passenger_type>(row.integer(2)),
      .leg = static_cast<std::uint8_t>(row.integer(3)),
      .departure = {.service = static_cast<service_id>(row.integer(4)),
                    .day = {static_cast<std::int32_t>(row.integer(5))}},
      .place_class = static_cast<place_class_id>(row.integer(6)),
      .from = static_cast<stop_index>(row.integer(7)),
      .to = static_cast<stop_index>(row.integer(8)),
      .seat = static_cast<seat_index>(row.integer(9)),
      .price = minor_units{row.integer(10)},
      .coach = std::string{row.text(11)},
      .label = std::string{row.text(12)},
      .place = static_cast<ticket_place>(row.integer(13)),
      .boards_after = static_cast<std::uint8_t>(row.integer(14)),
      .public_price = minor_units{row.integer(15)},
      .rules = static_cast<rule_set_id>(row.integer(16)),
      .marks = static_cast<std::uint8_t>(row.integer(17)),
  };
}

constexpr auto kFind =
    "SELECT order_no, id, account, status, currency, total, returned, created_at, expires_at, "
    "refunded, changed, credit, replaces, waits_for, promo_code, discount"
    " FROM orders WHERE id = ?";
constexpr auto kNewest =
    "SELECT order_no, id, account, status, currency, total, returned, created_at, expires_at, "
    "refunded, changed, credit, replaces, waits_for, promo_code, discount"
    " FROM orders WHERE account = ? AND order_no < ? ORDER BY order_no DESC LIMIT ?";
constexpr auto kTickets =
    "SELECT passenger, document, type, leg, service, day, place_class, from_stop, to_stop, seat, "
    "price,"
    " coach, label, place, boards_after, public_price, rules, marks FROM tickets WHERE order_no = "
    "? ORDER BY number";
constexpr auto kFunding =
    "SELECT EXISTS (SELECT 1 FROM money m WHERE m.order_no = o.order_no AND what = ?2 AND"
    " method = ?3), iif(credit > 0, replaces, NULL) FROM orders o WHERE id = ?1";

}  // namespace

order_reader::order_reader(std::filesystem::path const& database)
    : db_{open_reader(database)},
      find_{db_.prepare(kFind)},
      number_of_{db_.prepare("SELECT order_no FROM orders WHERE id = ? AND account = ?")},
      newest_{db_.prepare(kNewest)},
      tickets_{db_.prepare(kTickets)},
      funding_{db_.prepare(kFunding)},
      notices_{db_.prepare("SELECT notice_no, account, at, kind, order_id, other, amount, currency,"
                           " delay_s, fee_free FROM notices WHERE account = ? AND notice_no < ?"
                           " ORDER BY notice_no DESC LIMIT ?")},
      statement_{db_.prepare("SELECT m.at, o.id, m.what, m.method, m.amount, o.currency"
                             " FROM orders o JOIN money m USING (order_no)"
                             " WHERE o.account = ? AND m.at >= ? AND m.at < ?"
                             " ORDER BY m.at, m.order_no, m.line LIMIT ?")},
      closed_days_{
          db_.prepare("SELECT books FROM closed_days WHERE day < ? ORDER BY day DESC LIMIT ?")},
      moved_by_{db_.prepare("SELECT payment, payout, at, amount, currency FROM provider_moves"
                            " WHERE method = ? AND at >= ? AND at < ? ORDER BY at")},
      reversals_{db_.prepare("SELECT reversal_no, payment, order_id, method, currency, kind, state,"
                             " reference, amount, reason, at, payout FROM reversals"
                             " WHERE reversal_no < ? ORDER BY reversal_no DESC LIMIT ?")},
      routes_{db_} {}

std::optional<stored_order> order_reader::find(order_id order) {
  auto const key = key_of(order);
  auto const reset = reset_after{find_};
  if (!find_.bind_blob(1, key).step()) {
    return std::nullopt;
  }
  auto found = order_in(find_);
  complete(found.order_no, found.order);
  return std::move(found.order);
}

std::optional<std::int64_t> order_reader::number_of(order_id order, account_id account) {
  auto const key = key_of(order);
  auto const reset = reset_after{number_of_};
  number_of_.bind_blob(1, key).bind(2, static_cast<std::int64_t>(account));
  return number_of_.step() ? std::optional{number_of_.integer(0)} : std::nullopt;
}

std::vector<stored_order> order_reader::newest(account_id account,
                                               std::int64_t before,
                                               std::size_t limit) {
  auto const reset = reset_after{newest_};
  newest_.bind(1, static_cast<std::int64_t>(account))
      .bind(2, before)
      .bind(3, static_cast<std::int64_t>(limit));
  auto orders = std::vector<stored_order>{};
  while (newest_.step()) {
    auto found = order_in(newest_);
    complete(found.order_no, found.order);
    orders.push_back(std::move(found.order));
  }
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
  }
  return out;
}

std::vector<money_line> order_reader::statement(account_id account,
                                                instant from,
                                                instant before,
                                                std::size_t limit) {
  auto const reset = reset_after{statement_};
  statement_.bind(1, static_cast<std::int64_t>(account))
      .bind(2, from.time_since_epoch().count())
      .bind(3, before.time_since_epoch().count())
      .bind(4, static_cast<std::int64_t>(limit));
  auto out = std::vector<money_line>{};
  while (statement_.step()) {
    auto& one = out.emplace_back();
    one.at = value_at<instant>(statement_, 0);
    one.order = order_of(statement_.blob(1));
    one.what = static_cast<money_move>(statement_.integer(2));
    one.method = static_cast<payment_method>(statement_.integer(3));
    one.amount = minor_units{statement_.integer(4)};
    std::ranges::copy(statement_.text(5).substr(0, one.money.code.size()), one.money.code.begin());
  }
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

// Adds what is not in the order's own row.
void order_reader::complete(std::int64_t order_no, stored_order& order) {
  auto const is_over =
      order.status == order_status::cancelled || order.status == order_status::expired;
  order.tickets = tickets_of(order_no);
  order.routes = routes_.routes_of(order_no, order.tickets, is_over ? 0 : ~order.refunded);
  order.is_test = is_test(order.order);
  if (order.waits_for) {
    for (auto& wish : order.waits_for->wishes) {
      routes_.describe(wish);
    }
  }
}

std::vector<held_ticket> order_reader::tickets_of(std::int64_t order_no) {
  auto const reset = reset_after{tickets_};
  tickets_.bind(1, order_no);
  auto tickets = std::vector<held_ticket>{};
  while (tickets_.step()) {
    tickets.push_back(ticket_in(tickets_));
  }
  return tickets;
}

// Follows completed changes back to the first order.
bool order_reader::is_test(order_id order) {
  for (;;) {
    auto const key = key_of(order);
    auto const reset = reset_after{funding_};
    funding_.bind_blob(1, key)
        .bind(2, std::int64_t{std::to_underlying(money_move::paid)})
        .bind(3, std::int64_t{std::to_underlying(payment_method::sandbox)});
    if (!funding_.step()) {
      return false;
    }
    if (funding_.integer(0) != 0 || funding_.is_null(1)) {
      return funding_.integer(0) != 0;
    }
    order = stored_exchange(funding_.blob(1)).order;
  }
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
