#include "sales/read_model/order_fold.h"

#include <unordered_set>
#include <utility>
#include <variant>

#include "platform/base/check.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

template <typename Value>
std::int64_t number(Value value) {
  if constexpr (std::is_enum_v<Value>) {
    return static_cast<std::int64_t>(std::to_underlying(value));
  } else {
    return static_cast<std::int64_t>(value);
  }
}

std::int64_t number(instant at) {
  return at.time_since_epoch().count();
}

// Bit i is ticket i; 64 tickets fill the whole word.
std::uint64_t mask_of_all(std::size_t tickets) {
  CHECK(tickets <= 64);
  return tickets == 0 ? 0 : ~std::uint64_t{0} >> (64 - tickets);
}

minor_units sum_of(std::vector<held_ticket> const& tickets) {
  auto sum = minor_units{};
  for (auto const& ticket : tickets) {
    sum += ticket.price;
  }
  return sum;
}

std::uint64_t mask_of(std::span<std::uint8_t const> tickets) {
  auto mask = std::uint64_t{0};
  for (auto const index : tickets) {
    CHECK(index < 64);
    mask |= std::uint64_t{1} << index;
  }
  return mask;
}

void bind_or_null(sql::statement& s, int column, std::vector<std::byte> const& bytes) {
  if (bytes.empty()) {
    s.bind_null(column);
  } else {
    s.bind_blob(column, bytes);
  }
}

notice_kind notice_of(order_change change) {
  switch (change) {
    case order_change::schedule_changed:
      return notice_kind::schedule_changed;
    case order_change::delayed:
      return notice_kind::delayed;
    case order_change::platform_changed:
      return notice_kind::platform_changed;
    case order_change::connection_missed:
      return notice_kind::connection_missed;
  }
  std::unreachable();
}

}  // namespace

order_fold::order_fold(sql::connection& db)
    : db_{db},
      insert_order_{
          db.prepare("INSERT INTO orders (order_no, id, account, status, currency, total, returned,"
                     " created_at, expires_at, refunded, every_ticket, changed, credit, replaces,"
                     " waits_for, promo_code, discount)"
                     " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")},
      insert_ticket_{db.prepare("INSERT INTO tickets VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
                                " ?, ?, ?, ?, ?, ?, ?, ?, NULL, NULL, NULL, 0, 0, NULL)")},
      set_status_{db.prepare("UPDATE orders SET status = ?1 WHERE id = ?2")},
      lose_{db.prepare("UPDATE orders SET refunded = refunded | ?1, changed = changed | ?2,"
                       " returned = returned + ?3,"
                       " status = iif((refunded | ?1) <> every_ticket, status,"
                       " iif((changed | ?2) <> 0, ?4, ?5)) WHERE id = ?6")},
      give_up_{db.prepare("UPDATE orders SET status = ?1,"
                          " returned = iif(status = ?2, total, returned) WHERE id = ?3"
                          " RETURNING returned")},
      grant_{db.prepare("UPDATE orders SET status = ?1, total = ?2, returned = ?3,"
                        " every_ticket = ?4 WHERE id = ?5")},
      set_returned_{db.prepare("UPDATE orders SET returned = ?1, credit = ?2 WHERE id = ?3")},
      set_place_{db.prepare("UPDATE tickets SET place = ?1, seat = ?2, coach = ?3, label = ?4"
                            " WHERE order_no = (SELECT order_no FROM orders WHERE id = ?5)"
                            " AND number = ?6")},
      get_exchange_{db.prepare("SELECT replaces FROM orders WHERE id = ?")},
      get_waiting_{db.prepare("SELECT waits_for FROM orders WHERE id = ?")},
      set_waiting_{db.prepare("UPDATE orders SET waits_for = ? WHERE id = ?")},
      get_order_no_{db.prepare("SELECT order_no FROM orders WHERE id = ?")},
      insert_notice_{
          db.prepare("INSERT INTO notices (account, at, kind, order_id, other, amount, currency,"
                     " delay_s, fee_free) SELECT account, ?1, ?2, id, ?3, ?4, currency, ?6, ?7"
                     " FROM orders WHERE id = ?5")},
      insert_money_{db.prepare(
          "INSERT INTO money SELECT o.order_no, (SELECT count(*) FROM money m WHERE m.order_no ="
          " o.order_no), ?1, ?2, ?3, ?4 FROM orders o WHERE o.id = ?5")},
      insert_closed_day_{db.prepare("INSERT INTO closed_days VALUES (?, ?)")},
      provider_{db},
      routes_{db},
      set_applied_{db.prepare("UPDATE applied SET seq = ?")},
      get_applied_{db.prepare("SELECT seq FROM applied")},
      get_last_order_no_{db.prepare("SELECT ifnull(max(order_no), 0) FROM orders")} {}

void order_fold::begin() {
  auto const reset = reset_after{get_last_order_no_};
  CHECK(get_last_order_no_.step());
  last_order_no_ = get_last_order_no_.integer(0);
  new_.clear();
  new_by_id_.clear();
  notices_.clear();
  money_.clear();
  routes_.begin();
}

void order_fold::write() {
  write_new();
  for (auto const& each : money_) {
    write(each);
  }
  for (auto const& each : notices_) {
    write(each);
  }
  money_.clear();
  notices_.clear();
}

// Also before rare events that change tickets or routes: those then have only rows to deal with.
void order_fold::write_new() {
  if (new_.empty()) {
    return;
  }
  for (auto const& each : new_) {
    insert(each);
  }
  new_.clear();
  new_by_id_.clear();
}

void order_fold::note(moved const& m) {
  if (m.amount > minor_units{}) {
    money_.push_back(m);
  }
}

void order_fold::write(moved const& m) {
  auto const order = key_of(m.order);
  insert_money_.bind(1, number(m.at))
      .bind(2, number(m.what))
      .bind(3, number(m.method))
      .bind(4, count(m.amount))
      .bind_blob(5, order)
      .run();
  require_one_change(m.order);
}

void order_fold::on(instant, day_closed const& e) {
  auto const form = stored_form(e);
  insert_closed_day_.bind(1, number(e.day.days)).bind_blob(2, form).run();
}

void order_fold::write(told const& n) {
  auto const order = key_of(n.order);
  auto const other = n.other ? std::optional{key_of(*n.other)} : std::nullopt;
  insert_notice_.bind(1, number(n.at)).bind(2, number(n.kind));
  if (other) {
    insert_notice_.bind_blob(3, *other);
  } else {
    insert_notice_.bind_null(3);
  }
  insert_notice_.bind(4, count(n.amount))
      .bind_blob(5, order)
      .bind(6, n.delay.count())
      .bind(7, number(n.fee_free))
      .run();
  require_one_change(n.order);
}

void order_fold::fold(record const& r) {
  for (auto i = std::size_t{0}; i < r.events.size(); ++i) {
    // A payment and its tickets are one decision: nobody sees the order in between.
    auto const* const paid = std::get_if<payment_captured>(&r.events[i]);
    if (paid != nullptr) {
      note({.at = r.at,
            .order = paid->order,
            .what = money_move::paid,
            .method = paid->method,
            .amount = paid->amount});
    }
    if (paid != nullptr && i + 1 < r.events.size() &&
        std::holds_alternative<order_ticketed>(r.events[i + 1])) {
      continue;
    }
    std::visit([&](auto const& e) { on(r.at, e); }, r.events[i]);
  }
}

void order_fold::set_applied_seq(std::uint64_t seq) {
  set_applied_.bind(1, number(seq)).run();
}

std::uint64_t order_fold::applied_seq() {
  auto const reset = reset_after{get_applied_};
  if (!get_applied_.step()) {
    throw unusable_database{"the store has lost its position in the journal"};
  }
  return static_cast<std::uint64_t>(get_applied_.integer(0));
}

void order_fold::on(instant at, order_reserved const& e) {
  add_new(e.order, {.at = at,
                    .order = e.order,
                    .account = e.account,
                    .money = e.money,
                    .expires_at = e.expires_at,
                    .tickets = &e.tickets,
                    .replaces = e.replaces ? &*e.replaces : nullptr,
                    .promo = e.promo ? &*e.promo : nullptr});
}

void order_fold::on(instant at, order_waitlisted const& e) {
  add_new(e.order, {.at = at,
                    .order = e.order,
                    .account = e.account,
                    .money = e.money,
                    .expires_at = e.pay_by,
                    .waits_for = &e,
                    .status = order_status::init});
}

void order_fold::on(instant, order_widened const& e) {
  write_new();
  auto waits = waiting_of(e.order);
  for (auto const& wish : e.wishes) {
    waits.wishes.push_back(wish);
    waits.ends_at = std::max(waits.ends_at, wish.closes_at);
  }
  set_waiting(waits);
}

order_waitlisted order_fold::waiting_of(order_id order) {
  auto const key = key_of(order);
  auto const reset = reset_after{get_waiting_};
  if (!get_waiting_.bind_blob(1, key).step() || get_waiting_.is_null(0)) {
    throw store_mismatch{"the store does not know what order " + to_text(order) + " waits for"};
  }
  return stored_waiting(get_waiting_.blob(0));
}

void order_fold::set_waiting(order_waitlisted const& waits) {
  fill(set_waiting_, stored_form(waits), key_of(waits.order)).run();
  require_one_change(waits.order);
}

// A first opening is frequent, and no order can be waiting to be written with its route.
void order_fold::on(instant, departure_opened const& e) {
  if (routes_.number_of(e.departure) != 0) {
    write_new();
  }
  routes_.on(e);
}

void order_fold::on(instant, departure_cancelled const& e) {
  write_new();
  routes_.on(e);
}

void order_fold::on(instant, departure_shortened const& e) {
  write_new();
  routes_.on(e);
}

void order_fold::on(instant, departure_revised const& e) {
  write_new();
  for (auto const& each : e.tickets) {
    set_place({.order = each.order,
               .ticket = each.ticket,
               .place = each.place,
               .seat = each.seat,
               .coach = each.coach,
               .label = each.label});
  }
  routes_.on(e);
  for (auto const& each : e.wishes) {
    auto waits = waiting_of(each.order);
    waits.wishes.at(each.wish) = each.becomes;
    waits.ends_at = std::ranges::max_element(waits.wishes, {}, &waiting_wish::closes_at)->closes_at;
    set_waiting(waits);
  }
}

void order_fold::on(instant at, order_affected const& e) {
  if (e.alternative || !e.fee_free.empty()) {
    write_new();
    routes_.add_rights(e.order, mask_of(e.fee_free), mask_of(e.tickets), e.alternative);
  }
  if (e.notifies) {
    notices_.push_back({.at = at,
                        .kind = notice_of(e.change),
                        .order = e.order,
                        .other = {},
                        .delay = e.delay,
                        .fee_free = !e.fee_free.empty()});
  }
}

void order_fold::on(instant at, order_cancelled const& e) {
  auto const back = give_up(e.order, order_status::cancelled);
  note({.at = at, .order = e.order, .what = money_move::returned, .amount = back});
  if (e.cause == refund_cause::disruption) {
    notices_.push_back({.at = at, .kind = notice_kind::hold_ended, .order = e.order, .other = {}});
  }
}

void order_fold::on(instant at, order_expired const& e) {
  if (auto const back = give_up(e.order, order_status::expired); back > minor_units{}) {
    note({.at = at, .order = e.order, .what = money_move::returned, .amount = back});
    notices_.push_back(
        {.at = at, .kind = notice_kind::waitlist_ended, .order = e.order, .other = {}});
  }
}

void order_fold::on(instant, payment_captured const& e) {
  set_status(e.order, order_status::paid);
}

void order_fold::on(instant, order_ticketed const& e) {
  set_status(e.order, order_status::ticketed);
}

void order_fold::on(instant at, tickets_refunded const& e) {
  note({.at = at, .order = e.order, .what = money_move::returned, .amount = e.amount});
  note({.at = at, .order = e.order, .what = money_move::fee, .amount = e.fee});
  if (e.cause != refund_cause::asked) {
    notices_.push_back(
        {.at = at,
         .kind = e.cause == refund_cause::waived ? notice_kind::waived : notice_kind::refunded,
         .order = e.order,
         .other = {},
         .amount = e.amount});
  }
  lose({.order = e.order,
        .tickets = mask_of(e.tickets),
        .returned = e.amount,
        .how = order_status::refunded});
}

// One notice an order; whoever is left without a place hears what becomes of that later.
void order_fold::on(instant at, departure_restocked const& e) {
  write_new();
  auto heard = std::unordered_set<order_id>{};
  for (auto const& one : e.places) {
    set_place(one);
    if (one.place != ticket_place::none && heard.insert(one.order).second) {
      notices_.push_back(
          {.at = at, .kind = notice_kind::reseated, .order = one.order, .other = {}});
    }
  }
}

void order_fold::set_place(departure_restocked::new_place const& to) {
  auto const key = key_of(to.order);
  set_place_.bind(1, number(to.place))
      .bind(2, number(to.seat))
      .bind_in_place(3, to.coach)
      .bind_in_place(4, to.label)
      .bind_blob(5, key)
      .bind(6, number(to.ticket))
      .run();
  require_one_change(to.order);
}

// What the new order replaces stands in the event that made it.
void order_fold::on(instant at, tickets_changed const& e) {
  auto const old = replaced_by(e.order);
  if (!old) {
    throw store_mismatch{"the store does not know what order " + to_text(e.order) + " replaces"};
  }
  note({.at = at, .order = e.order, .what = money_move::returned, .amount = e.returned});
  note({.at = at,
        .order = e.order,
        .what = money_move::fee,
        .amount = old->fee + old->difference_fee});
  if (auto* const made = find_new(e.order)) {
    made->returned = e.returned;
    made->credit = e.credit;
  } else {
    auto const key = key_of(e.order);
    set_returned_.bind(1, count(e.returned)).bind(2, count(e.credit)).bind_blob(3, key).run();
    require_one_change(e.order);
  }
  lose({.order = old->order,
        .tickets = mask_of(old->tickets),
        .returned = {},
        .how = order_status::changed});
  if (e.cause == refund_cause::disruption) {
    notices_.push_back({.at = at,
                        .kind = notice_kind::moved,
                        .order = old->order,
                        .other = e.order,
                        .amount = e.returned});
  }
}

std::optional<exchange> order_fold::replaced_by(order_id order) {
  if (auto* const made = find_new(order)) {
    return made->replaces != nullptr ? std::optional{*made->replaces} : std::nullopt;
  }
  auto const key = key_of(order);
  auto const reset = reset_after{get_exchange_};
  if (!get_exchange_.bind_blob(1, key).step() || get_exchange_.is_null(0)) {
    return std::nullopt;
  }
  return stored_exchange(get_exchange_.blob(0));
}

void order_fold::on(instant at, order_granted const& e) {
  note({.at = at, .order = e.order, .what = money_move::returned, .amount = e.returned});
  notices_.push_back({.at = at,
                      .kind = notice_kind::waitlist_granted,
                      .order = e.order,
                      .other = {},
                      .amount = e.returned});
  if (auto* const made = find_new(e.order)) {
    made->tickets = &e.tickets;
    made->returned = e.returned;
    made->status = order_status::ticketed;
    return;
  }
  auto const key = key_of(e.order);
  grant_.bind(1, number(order_status::ticketed))
      .bind(2, count(sum_of(e.tickets)))
      .bind(3, count(e.returned))
      .bind(4, number(mask_of_all(e.tickets.size())))
      .bind_blob(5, key)
      .run();
  require_one_change(e.order);
  auto order_no = std::int64_t{0};
  {
    auto const reset = reset_after{get_order_no_};
    CHECK(get_order_no_.bind_blob(1, key).step());
    order_no = get_order_no_.integer(0);
  }
  for (auto i = std::size_t{0}; i < e.tickets.size(); ++i) {
    insert_ticket(order_no, i, e.tickets[i]);
  }
}

void order_fold::lose(gone const& g) {
  auto const changed = g.how == order_status::changed ? g.tickets : 0;
  if (auto* const made = find_new(g.order)) {
    CHECK(made->tickets != nullptr);
    made->refunded |= g.tickets;
    made->changed |= changed;
    made->returned += g.returned;
    if (made->refunded == mask_of_all(made->tickets->size())) {
      made->status = made->changed != 0 ? order_status::changed : order_status::refunded;
    }
    return;
  }
  routes_.end_tickets(g.order, g.tickets);
  auto const key = key_of(g.order);
  lose_.bind(1, number(g.tickets))
      .bind(2, number(changed))
      .bind(3, count(g.returned))
      .bind(4, number(order_status::changed))
      .bind(5, number(order_status::refunded))
      .bind_blob(6, key)
      .run();
  require_one_change(g.order);
}

// A deposit that was paid goes back.
minor_units order_fold::give_up(order_id order, order_status next) {
  if (auto* const made = find_new(order)) {
    auto const waited = made->status == order_status::paid && made->waits_for != nullptr;
    auto const back = waited ? made->waits_for->deposit : minor_units{};
    made->returned += back;
    made->status = next;
    return back;
  }
  routes_.end_tickets(order, ~std::uint64_t{0});
  auto const key = key_of(order);
  give_up_.bind(1, number(next)).bind(2, number(order_status::paid)).bind_blob(3, key);
  auto const reset = reset_after{give_up_};
  if (!give_up_.step()) {
    throw store_mismatch{"the store does not know order " + to_text(order)};
  }
  return minor_units{give_up_.integer(0)};
}

order_fold::new_order& order_fold::add_new(order_id order, new_order fresh) {
  new_by_id_.emplace(order, new_.size());
  return new_.emplace_back(fresh);
}

order_fold::new_order* order_fold::find_new(order_id order) {
  auto const found = new_by_id_.find(order);
  return found != new_by_id_.end() ? &new_[found->second] : nullptr;
}

void order_fold::insert(new_order const& o) {
  insert_order(++last_order_no_, o);
  for (auto i = std::size_t{0}; o.tickets != nullptr && i < o.tickets->size(); ++i) {
    insert_ticket(last_order_no_, i, (*o.tickets)[i]);
  }
}

void order_fold::insert_order(std::int64_t order_no, new_order const& o) {
  auto const total = o.tickets != nullptr ? sum_of(*o.tickets) : o.waits_for->deposit;
  auto const key = key_of(o.order);
  insert_order_.bind(1, order_no)
      .bind_blob(2, key)
      .bind(3, number(o.account))
      .bind(4, number(o.status))
      .bind_in_place(5, o.money.text())
      .bind(6, count(total))
      .bind(7, count(o.returned))
      .bind(8, number(o.at))
      .bind(9, number(o.expires_at))
      .bind(10, number(o.refunded))
      .bind(11, number(mask_of_all(o.tickets != nullptr ? o.tickets->size() : 0)))
      .bind(12, number(o.changed))
      .bind(13, count(o.credit));
  auto const replaces = o.replaces != nullptr
                            ? stored_form(order_reserved{.order = o.order,
                                                         .account = o.account,
                                                         .money = o.money,
                                                         .expires_at = o.expires_at,
                                                         .tickets = {},
                                                         .replaces = *o.replaces})
                            : std::vector<std::byte>{};
  auto const waits_for =
      o.waits_for != nullptr ? stored_form(*o.waits_for) : std::vector<std::byte>{};
  bind_or_null(insert_order_, 14, replaces);
  bind_or_null(insert_order_, 15, waits_for);
  if (o.promo != nullptr) {
    insert_order_.bind_in_place(16, o.promo->code).bind(17, count(o.promo->discount));
  } else {
    insert_order_.bind_null(16).bind_null(17);
  }
  insert_order_.run();
}

void order_fold::insert_ticket(std::int64_t order_no, std::size_t index, held_ticket const& t) {
  insert_ticket_.bind(1, order_no)
      .bind(2, number(index))
      .bind(3, number(t.passenger))
      .bind(4, number(t.document))
      .bind(5, number(t.type))
      .bind(6, number(t.leg))
      .bind(7, number(t.departure.service))
      .bind(8, number(t.departure.day.days))
      .bind(9, number(t.place_class))
      .bind(10, number(t.from))
      .bind(11, number(t.to))
      .bind(12, number(t.seat))
      .bind(13, count(t.price))
      .bind_in_place(14, t.coach)
      .bind_in_place(15, t.label)
      .bind(16, number(t.place))
      .bind(17, number(t.boards_after))
      .bind(18, count(t.public_price))
      .bind(19, number(t.rules))
      .bind(20, number(t.marks))
      .bind(21, routes_.number_of(t.departure))
      .run();
}

void order_fold::set_status(order_id order, order_status status) {
  if (auto* const made = find_new(order)) {
    made->status = status;
    return;
  }
  auto const key = key_of(order);
  set_status_.bind(1, number(status)).bind_blob(2, key).run();
  require_one_change(order);
}

void order_fold::require_one_change(order_id order) const {
  if (db_.changes() != 1) {
    throw store_mismatch{"the store does not know order " + to_text(order)};
  }
}

}  // namespace chepiao
