#include "sales/read_model/pack_old_orders.h"

#include <cstdint>
#include <optional>
#include <string>

#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_buffer.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kOldOrdersPerFlush = 32'768;

constexpr auto kOldOrders =
    "SELECT status, total, returned, credit, created_at, expires_at, refunded, changed, replaces,"
    " waits_for, promo_code, discount, currency, id, account, order_no"
    " FROM unpacked_orders ORDER BY order_no";
constexpr auto kOldTickets =
    "SELECT passenger, document, type, leg, service, day, place_class, from_stop, to_stop, seat,"
    " price, coach, label, place, boards_after, public_price, rules, marks, route_no,"
    " ifnull(sold_route_no, route_no), ifnull(sold_from, from_stop), ifnull(sold_to, to_stop),"
    " not_run, fee_free, alternative FROM tickets WHERE order_no = ? ORDER BY number";
constexpr auto kOldMoney =
    "SELECT at, what, method, amount FROM money WHERE order_no = ? ORDER BY line";

void read_old_order(sql::statement const& row, order_record& o) {
  auto promo_code = std::optional<std::string>{};
  auto discount = minor_units{};
  read_row(row, o.status, o.total, o.returned, o.credit, o.created_at, o.expires_at,
           o.refunded.words[0], o.changed.words[0], o.replaces, o.waits_for, promo_code, discount);
  if (promo_code) {
    o.promo = promo_use{.code = *promo_code, .discount = discount};
  }
  row.text(12).copy(o.money.code.data(), o.money.code.size());
}

void read_old_ticket(sql::statement const& row, ticket_record& t) {
  auto& h = t.held;
  read_row(row, h.passenger, h.document, h.type, h.leg, h.departure.service, h.departure.day.days,
           h.place_class, h.from, h.to, h.seat, h.price, h.coach, h.label, h.place, h.boards_after,
           h.public_price, h.rules, h.marks, t.route_no, t.sold_route_no, t.sold_from, t.sold_to,
           t.not_run, t.fee_free, t.alternative);
}

void copy_old_orders(sql::connection& db) {
  auto packed = order_buffer{db};
  auto orders = db.prepare(kOldOrders);
  auto tickets = db.prepare(kOldTickets);
  auto money = db.prepare(kOldMoney);
  for (auto copied = std::int64_t{1}; orders.step(); ++copied) {
    auto& order = packed.add(order_of(orders.blob(13)), value_at<account_id>(orders, 14));
    read_old_order(orders, order);
    for (tickets.bind(1, orders.integer(15)); tickets.step();) {
      read_old_ticket(tickets, order.tickets.emplace_back());
    }
    tickets.reset();
    for (money.bind(1, orders.integer(15)); money.step();) {
      auto& line = order.money_lines.emplace_back();
      read_row(money, line.at, line.what, line.method, line.amount);
    }
    money.reset();
    if (copied % kOldOrdersPerFlush == 0) {
      packed.flush();
    }
  }
  packed.flush();
}

}  // namespace

void pack_old_orders(sql::connection& db) {
  if (db.query_text("SELECT name FROM sqlite_schema WHERE name = 'unpacked_orders'").empty()) {
    return;
  }
  auto work = transaction{db};
  copy_old_orders(db);
  db.execute("DROP TABLE money; DROP TABLE tickets; DROP TABLE unpacked_orders");
  work.commit();
}

}  // namespace chepiao
