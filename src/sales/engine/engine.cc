#include "sales/engine/engine.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "platform/crypto/hash.h"
#include "sales/booking/book.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/closing.h"
#include "sales/booking/decide.h"
#include "sales/booking/money_views.h"
#include "sales/booking/outlook.h"
#include "sales/booking/own_order.h"
#include "sales/booking/release_watch.h"
#include "sales/booking/sale.h"
#include "sales/engine/keys.h"

namespace chepiao {
namespace {

constexpr auto kSnapshotVersion = std::uint32_t{8};
constexpr auto kOldestVersion = std::uint32_t{5};  // knew no gates
constexpr auto kFirstWithPayments = std::uint32_t{7};
constexpr auto kFirstWithReversals = std::uint32_t{8};
constexpr auto kForgottenPerRecordMax = std::size_t{4096};

// Keys are forgotten in handfuls, not one record each: a little later than they could be.
milliseconds forgetting_slack(sale_limits const& limits) {
  return std::min<milliseconds>(seconds{60}, milliseconds{limits.key_lifetime} / 24);
}

}  // namespace

struct engine::state {
  struct sale sale;
  availability* published;
  struct book book;
  key_book keys;
  // These follow from the rest.
  release_watch releases{};
  std::optional<instant> day_ends{};  // of the first day that is not closed

  void await_end_of_day() {
    auto const since = book.unclosed_since();
    if (since.has_value() != day_ends.has_value()) {
      day_ends = since ? std::optional{end_of_day(sale.rules.schedule, *since)} : std::nullopt;
    }
  }

  bool has_to_serve(instant now) const {
    return book.waitlist().is_to_serve() || releases.due(now).has_value();
  }

  // Those who wait there were looked at: when quotas next let somebody have more.
  void await_release(departure_id id, instant looked_at) {
    auto const* const quotas = sale.rules.quotas;
    auto const* const train = quotas == nullptr ? nullptr : sale.rules.schedule.find(id.service);
    if (train == nullptr || book.waitlist().waiting_for(id) == 0) {
      releases.forget(id);
      return;
    }
    auto const leaves = sale.rules.schedule.departs_at(*train, id.day, stop_index{});
    releases.await(id, quotas->next_release(id, leaves, looked_at));
  }

  order_view view(std::uint32_t slot) const {
    auto out = book.view(slot, book.order(slot).status, book.refunded(slot));
    out.checked_in = book.checked_in(slot);
    out.outlook = outlook_of(book, slot);
    return out;
  }

  result<outcome> decide_body(command_body const& body, instant now) const {
    return std::visit(
        [&]<typename Body>(Body const& asked) -> result<outcome> {
          if constexpr (std::is_same_v<Body, forget_keys>) {
            return decide_forget(now);
          } else if constexpr (std::is_same_v<Body, serve_waitlist>) {
            return chepiao::decide(book, sale, serve_waitlist{releases.due(now)}, now);
          } else {
            // Seats that came back are not for whoever happens to ask next.
            CHECK(kIsTimer<Body> || !has_to_serve(now));
            return chepiao::decide(book, sale, asked, now);
          }
        },
        body);
  }

  result<outcome> decide_forget(instant now) const {
    auto const up_to = now - sale.rules.limits.key_lifetime;
    if (keys.size() == 0 || keys.oldest(0).at() > up_to) {
      return outcome{};
    }
    auto const last = std::min(keys.size(), kForgottenPerRecordMax) - 1;
    return outcome{.events = {keys_forgotten{std::min(up_to, keys.oldest(last).at())}},
                   .answer = {}};
  }

  void publish(departure_row const& row) const {
    if (published == nullptr) {
      return;
    }
    auto const& schedule = sale.rules.schedule;
    auto const* const train = schedule.find(row.id.service);
    // Counts of another layout say nothing of the stops and seats that readers ask about. That is
    // only so while an earlier timetable's events are folded again: nobody reads yet.
    if (train != nullptr && is_as_opened(schedule, *train, row)) {
      published->publish(row.id, row.stock->counts());
    } else {
      published->withdraw(row.id);
    }
  }

  void add_key(command_identity const& identity, recorded_result const& told, instant at) {
    auto const slot = book.slot_of(told.order);
    CHECK(slot != book::kNone);
    auto const refunds = book.refunds(slot);
    CHECK(book.refunded(slot) == told.refunded);
    auto row = key_row{};
    row.id = identity.id;
    row.digest = half_of(identity.digest);
    row.order = slot;
    row.set(at, told.status, static_cast<std::uint8_t>(refunds));
    CHECK(keys.add(row));
    book.add_key(slot);
  }

  void apply(departure_opened const& e, instant at) {
    book.apply(e, at);
    publish(*book.find(e.departure));
  }
  void apply(departure_restocked const& e, instant at) {
    book.apply(e, at);
    publish(*book.find(e.departure));
  }
  void apply(departure_closed const& e, instant at) {
    book.apply(e, at);
    if (published != nullptr) {
      published->withdraw(e.departure);
    }
  }
  void apply(keys_forgotten const& e, instant at) {
    while (keys.size() > 0 && keys.oldest(0).at() <= e.up_to) {
      book.remove_key(keys.oldest(0).order, at);
      keys.forget_oldest();
    }
  }
  void apply(waitlist_served const& e, instant at) {
    book.apply(e, at);
    await_release(e.departure, at);
  }
  template <typename Event>
  void apply(Event const& e, instant at) {
    book.apply(e, at);
  }
};

engine::engine(selling_rules rules, availability* published)
    : state_{std::make_unique<state>(
          state{.sale = {.rules = rules, .plans = seat_plans{rules.schedule}},
                .published = published,
                .book = {},
                .keys = {},
                .releases = {},
                .day_ends = {}})} {}
engine::~engine() = default;
engine::engine(engine&&) noexcept = default;

result<engine::decision> engine::decide(command const& asked, instant now) const {
  if (asked.identity) {
    if (auto const* const known = state_->keys.find(asked.identity->id); known != nullptr) {
      if (known->digest != half_of(asked.identity->digest)) {
        return refuse(refusal_code::idempotency_key_reused);
      }
      auto const& b = state_->book;
      return decision{
          .happened = {},
          .answer = recorded_result{.order = b.order(known->order).id,
                                    .status = known->status(),
                                    .refunded = b.refunded_by(known->order, known->refunds())},
          .replayed = true};
    }
  }
  auto decided = TRY(state_->decide_body(asked.body, now));
  if (decided.events.empty()) {
    return decision{.happened = {}, .answer = decided.answer};
  }
  return decision{.happened = record{.at = now,
                                     .identity = asked.identity,
                                     .result = decided.answer,
                                     .events = std::move(decided.events)},
                  .answer = decided.answer};
}

void engine::apply(record const& happened) {
  for (auto const& one : happened.events) {
    std::visit([&](auto const& e) { state_->apply(e, happened.at); }, one);
  }
  state_->book.note_transfers(happened.at);
  state_->await_end_of_day();
  if (happened.identity) {
    CHECK(happened.result.has_value());
    state_->add_key(*happened.identity, *happened.result, happened.at);
  }
}

order_view engine::view(recorded_result const& told) const {
  auto const slot = state_->book.slot_of(told.order);
  CHECK(slot != book::kNone);
  return state_->book.view(slot, told.status, told.refunded);
}

result<order_view> engine::find_order(order_id order, account_id account) const {
  return state_->view(TRY(own_order(state_->book, order, account)));
}

result<order_view> engine::find_order(order_id order) const {
  return state_->view(TRY(any_order(state_->book, order)));
}

result<departure_view> engine::find_departure(departure_id id, detail how) const {
  auto const& schedule = state_->sale.rules.schedule;
  auto const* const train = schedule.find(id.service);
  auto const* const row = state_->book.find(id);
  if (train == nullptr || (row == nullptr && !schedule.runs(id))) {
    return refuse(refusal_code::unknown_departure);
  }
  auto const last = stop_index{train->segments()};
  if (row == nullptr) {
    return departure_view{.runs_from = {}, .runs_to = last, .formation = {}};
  }
  // Opened under an earlier timetable, its stops are others.
  auto const is_known = row->is_cancelled() || row->stops == train->calls.size();
  auto const disrupted = state_->book.disrupted().departures();
  return departure_view{
      .runs_from = is_known ? row->runs_from : stop_index{},
      .runs_to = is_known ? row->runs_to : last,
      .formation = row->stock ? row->stock->formation() : std::string{},
      .tickets = row->live_tickets,
      .waiting = static_cast<std::uint32_t>(state_->book.waitlist().waiting_for(id)),
      .is_closed = !row->stock,
      .is_settled = std::ranges::find(disrupted, id) == disrupted.end(),
      .boarding =
          how == detail::with_boarding ? state_->book.boarding(id) : std::vector<boarding_view>{}};
}

result<payment_view> engine::find_payment(payment_id id, account_id account) const {
  auto const* const row = state_->book.payments().find(id);
  if (row == nullptr || row->account != account) return refuse(refusal_code::unknown_payment);
  return view_of(state_->book, id, *row);
}

money_under_way engine::under_way(payment_id from, std::size_t max) const {
  return money_from(state_->book, from, max);
}

minor_units engine::balance(account_id account) const {
  return state_->book.payments().balance(account, state_->sale.rules.schedule.money);
}

result<quote_view> engine::quote(hold_seats const& asked, instant now) const {
  return chepiao::quote(state_->book, state_->sale, asked, now);
}

result<quote_view> engine::quote(refund_tickets const& asked, instant now) const {
  return chepiao::quote(state_->book, state_->sale, asked, now);
}

result<quote_view> engine::quote(change_tickets const& asked, instant now) const {
  return chepiao::quote(state_->book, state_->sale, asked, now);
}

result<seat_map_view> engine::seat_map(departure_id departure,
                                       place_class_id place_class,
                                       stop_index from,
                                       stop_index to,
                                       instant now) const {
  auto const place =
      TRY(check_leg(state_->book, state_->sale, departure, {from, to}, place_class, now, {}));
  auto const seats = static_cast<std::uint16_t>(place.seats->seats.size());
  if (place.opened == nullptr) {
    return seat_map_view{.seats = seats,
                         .taken = std::vector<std::uint64_t>((seats + std::size_t{63}) / 64)};
  }
  auto const position = place.opened->stock->class_position(place_class);
  CHECK(position.has_value());
  auto const waiting = state_->book.waitlist().waiting_for(departure, place_class);
  return seat_map_view{.seats = seats,
                       .taken = place.opened->stock->taken_mask(*position, place.stops),
                       .waiting = static_cast<std::uint32_t>(waiting)};
}

std::optional<engine::due_timer> engine::next_due() const {
  auto next = std::optional<due_timer>{};
  auto const consider = [&](std::optional<instant> at, auto body) {
    if (at && (!next || *at < next->at)) {
      next = due_timer{.at = *at, .body = body};
    }
  };
  auto const& [rules, plans] = state_->sale;
  if (state_->book.waitlist().is_to_serve()) {
    return due_timer{.at = instant{}, .body = serve_waitlist{}};
  }
  consider(state_->day_ends, close_day{});  // before anything else of the next one
  consider(state_->releases.next(), serve_waitlist{});
  if (state_->book.waitlist().to_widen(rules.schedule.services.size())) {
    consider(instant{}, widen_waitlist{});
  }
  if (state_->book.disrupted().to_serve()) {
    consider(instant{} - milliseconds{1}, serve_disruptions{});  // before the others
  }
  consider(state_->book.next_expiry(), expire_holds{});
  if (state_->keys.size() > 0) {
    consider(
        state_->keys.oldest(0).at() + rules.limits.key_lifetime + forgetting_slack(rules.limits),
        forget_keys{});
  }
  consider(state_->book.next_closing(), close_departures{});
  consider(state_->book.next_leaving(), settle_orders{});
  consider(state_->book.payments().next_forgetting(), forget_payments{});
  consider(state_->book.halls().next_end(), end_halls{});
  return next;
}

bool engine::has_to_serve(instant now) const {
  return state_->has_to_serve(now);
}

void engine::look_at_all_who_wait() {
  state_->book.waitlist().visit_departures(
      [this](departure_id id) { state_->releases.await(id, instant{}); });
}

void engine::save(byte_writer& out) const {
  // A state that version 7 can hold is saved as version 7, because recovery accepts a snapshot only
  // if its state saves to the same bytes.
  auto const& payments = state_->book.payments();
  auto const version = payments.has_reversal_state() ? kFirstWithReversals : kFirstWithPayments;
  out.put(version);
  state_->book.save(out);
  state_->keys.save(out);
  state_->book.save_added(out);
  if (version >= kFirstWithReversals) {
    payments.save_reversals(out);
  }
}

void engine::load(byte_reader& in) {
  auto const version = in.get<std::uint32_t>();
  if (version < kOldestVersion || version > kSnapshotVersion) {
    throw corrupt_bytes{"engine: a snapshot of another version"};
  }
  auto fresh = book{};
  fresh.load(in);
  auto keys = key_book{};
  keys.load(in);
  for (auto i = std::size_t{0}; i < keys.size(); ++i) {
    auto const order = keys.oldest(i).order;
    if (!fresh.is_order(order) || keys.oldest(i).refunds() > fresh.refunds(order) ||
        fresh.order(order).keys() == 0xFF) {
      throw corrupt_bytes{"engine: a key of no order"};
    }
    fresh.add_key(order);
  }
  if (version >= kFirstWithPayments) {
    fresh.load_added(in);
  }
  if (version >= kFirstWithReversals) {
    fresh.load_reversals(in);
  }
  fresh.seek_over();
  state_->book = std::move(fresh);
  state_->day_ends.reset();
  state_->await_end_of_day();
  state_->keys = std::move(keys);
  state_->book.visit_departures([this](departure_row const& row) {
    if (row.stock) {
      state_->publish(row);
    }
  });
}

digest256 engine::state_root() const {
  auto out = byte_writer{};
  save(out);
  return sha256_of(out.bytes());
}

std::vector<engine::open_departure> engine::open_departures() const {
  auto out = std::vector<open_departure>{};
  state_->book.visit_departures([&](departure_row const& row) {
    if (row.stock) {
      out.push_back({.departure = row.id,
                     .layout = row.layout,
                     .formation = row.stock->formation(),
                     .live_tickets = row.live_tickets,
                     .waiting = state_->book.waitlist().waiting_for(row.id)});
    }
  });
  std::ranges::sort(out, {}, &open_departure::departure);
  return out;
}

engine::figures engine::count() const {
  return {.departures = state_->book.departures(),
          .orders = state_->book.orders(),
          .live_tickets = state_->book.live_tickets(),
          .keys = state_->keys.size()};
}

}  // namespace chepiao
