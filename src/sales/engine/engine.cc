#include "sales/engine/engine.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"
#include "platform/crypto/hash.h"
#include "sales/booking/after_sale/ticket_actions.h"
#include "sales/booking/decide.h"
#include "sales/booking/departures/departure_views.h"
#include "sales/booking/departures/find_boarding_passes.h"
#include "sales/booking/departures/pass_ticket.h"
#include "sales/booking/disruptions/booking_remedies.h"
#include "sales/booking/disruptions/operator_moves.h"
#include "sales/booking/money/money_views.h"
#include "sales/booking/money/record_tax.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/booking/money/test_money_rule.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/end_test_orders.h"
#include "sales/booking/orders/find_stops.h"
#include "sales/booking/orders/opening_seats.h"
#include "sales/booking/orders/own_order.h"
#include "sales/booking/orders/passes.h"
#include "sales/booking/state/book.h"
#include "sales/engine/state.h"

namespace chepiao {
namespace {

constexpr auto kSnapshotVersion = std::uint32_t{18};
constexpr auto kOldestVersion = std::uint32_t{5};  // knew no gates
constexpr auto kFirstWithPayments = std::uint32_t{7};
constexpr auto kFirstWithReversals = std::uint32_t{8};
constexpr auto kFirstWithRoutes = std::uint32_t{9};
constexpr auto kFirstWithPromoCodes = std::uint32_t{10};
constexpr auto kFirstWithJourneyChanges = std::uint32_t{11};
constexpr auto kFirstWithArchivedPayments = std::uint32_t{12};
constexpr auto kFirstWithProducts = std::uint32_t{13};
constexpr auto kFirstWithPriceLists = std::uint32_t{14};
constexpr auto kFirstWithCorrections = std::uint32_t{15};
constexpr auto kFirstWithCompensation = std::uint32_t{16};
constexpr auto kFirstWithTravel = std::uint32_t{17};
constexpr auto kFirstWithLargeOrders = std::uint32_t{18};

result<quote_view> with_route(book const& b, order_id order, result<quote_view> cost) {
  if (cost && cost->to_return > minor_units{}) {
    quote_route(b, route_of_refund(b, order, *cost), *cost);
  }
  return cost;
}

// Keys are forgotten in handfuls, not one record each: a little later than they could be.
milliseconds forgetting_slack(sale_limits const& limits) {
  return std::min<milliseconds>(seconds{60}, milliseconds{limits.key_lifetime} / 24);
}

}  // namespace

engine::engine(selling_rules rules, availability* published)
    : state_{std::make_unique<state>(
          state{.in_force = std::make_shared<state::selling const>(state::selling{
                    .catalog = {}, .sale = {.rules = rules, .plans = seat_plans{rules.schedule}}}),
                .published = published})} {}
engine::~engine() = default;
engine::engine(engine&&) noexcept = default;

result<engine::decision> engine::decide(command const& asked, instant now) const {
  state_->prefetch(asked);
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
  record_tax(state_->rules(), decided.events, now);
  if (!std::holds_alternative<refund_past_order>(asked.body)) {
    add_refund_routes(state_->book, decided.events);
  }
  // An order counts its idempotency keys in one byte. A hold's order is new, so it needs no lookup.
  if (asked.identity && decided.answer && !std::holds_alternative<hold_seats>(asked.body)) {
    auto const slot = state_->book.slot_of(decided.answer->order);
    if (slot != book::kNone && state_->book.order(slot).keys() == 0xFF) {
      return refuse(refusal_code::rate_limited);
    }
  }
  return decision{.happened = record{.at = now,
                                     .identity = asked.identity,
                                     .result = decided.answer,
                                     .events = std::move(decided.events)},
                  .answer = decided.answer};
}

void engine::take_test_money(test_money policy) {
  state_->test_policy = policy;
}

void engine::apply(record const& happened) {
  state_->apply(happened);
}

void engine::apply_all(std::span<record const> records) {
  constexpr auto kAhead = std::size_t{4};
  for (auto i = std::size_t{0}; i < records.size(); ++i) {
    if (i + kAhead < records.size()) {
      state_->prefetch(records[i + kAhead]);
    }
    state_->apply(records[i]);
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

result<booking_view> engine::find_booking(order_id order,
                                          instant now,
                                          std::optional<sales_channel> channel) const {
  auto const slot = TRY(any_order(state_->book, order));
  auto booking = TRY(view_booking(state_->book, state_->sale(), slot, now));
  if (channel) {
    booking.actions = actions_of_tickets(state_->book, state_->sale(), slot, {*channel, now});
  }
  return booking;
}

result<departure_view> engine::find_departure(departure_id id, detail how) const {
  auto const& b = state_->book;
  auto out = TRY(view_of_departure(b, state_->rules().schedule, id));
  if (how == detail::with_boarding && b.find(id) != nullptr) {
    out.boarding = b.boarding(id);
  }
  return out;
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
  return state_->book.payments().balance(account, state_->rules().schedule.money);
}

minor_units engine::balance(voucher_id voucher) const {
  return find_voucher(voucher).spendable();
}

voucher_view engine::find_voucher(voucher_id voucher) const {
  return view_of(state_->book, voucher, state_->rules().schedule.money);
}

std::optional<pass_view> engine::find_pass(order_id pass) const {
  auto const& b = state_->book;
  if (find_open_pass(b, pass) == nullptr) return std::nullopt;
  return pass_view{.order = state_->view(b.slot_of(pass)), .is_blocked = is_pass_blocked(b, pass)};
}

std::vector<order_view> engine::find_passes(account_id account) const {
  auto out = std::vector<order_view>{};
  for (auto const slot : state_->book.cards().open_of(account)) {
    if (state_->book.cards().find(slot)->terms.kind == product_kind::pass) {
      out.push_back(state_->view(slot));
    }
  }
  std::ranges::sort(out, {}, &order_view::created_at);
  return out;
}

std::optional<ticket_id> engine::find_pass_ticket(order_id pass,
                                                  std::optional<departure_id> departure,
                                                  instant at) const {
  return chepiao::find_pass_ticket(state_->book, state_->rules().schedule, pass, departure, at);
}

std::vector<boarding_passes> engine::find_boarding_passes(departure_id departure,
                                                          bool accepts_test_passes) const {
  return chepiao::find_boarding_passes(state_->book, state_->rules(), departure,
                                       accepts_test_passes);
}

ticket_id engine::find_moved_ticket(ticket_id shown, std::optional<departure_id> departure) const {
  return ticket_after_moves(state_->book, shown, departure);
}

test_sales engine::find_test_sales(std::size_t max) const {
  return chepiao::find_test_sales(state_->book, max);
}

std::vector<promo_code_view> engine::find_promo_codes(
    std::optional<std::string> const& code) const {
  auto const& promos = state_->book.promos();
  if (!code) {
    return promos.list();
  }
  auto const* const found = promos.find(*code);
  return found == nullptr ? std::vector<promo_code_view>{} : std::vector{*found};
}

result<quote_view> engine::quote(hold_seats const& asked, instant now) const {
  TRY(test_money_rule(state_->book, state_->sale(), state_->test_policy).check(asked));
  auto const current = with_current_stops(state_->rules().schedule, asked);
  return chepiao::quote(state_->book, state_->sale(), current ? *current : asked, now);
}

result<quote_view> engine::quote(refund_tickets const& asked, instant now) const {
  auto cost = chepiao::quote(state_->book, state_->sale(), asked, now);
  if (asked.as_credit) return cost;
  return with_route(state_->book, asked.order, std::move(cost));
}

result<quote_view> engine::quote(refund_past_order const& asked, instant now) const {
  return chepiao::quote(state_->book, state_->sale(), asked, now);
}

result<quote_view> engine::quote(change_tickets const& asked, instant now) const {
  TRY(test_money_rule(state_->book, state_->sale(), state_->test_policy).check(asked));
  auto const current = with_current_stops(state_->rules().schedule, asked);
  return with_route(state_->book, asked.order,
                    chepiao::quote(state_->book, state_->sale(), current ? *current : asked, now));
}

result<quote_view> engine::quote(change_extras const& asked, instant now) const {
  return with_route(state_->book, asked.order,
                    chepiao::quote(state_->book, state_->sale(), asked, now));
}

std::vector<result<named_seat>> engine::seat_openings(std::span<opening_ticket const> tickets,
                                                      instant now) const {
  auto out = std::vector<result<named_seat>>{};
  for (auto const& each : find_opening_seats(state_->book, state_->sale(), tickets, now)) {
    out.push_back(each ? result<named_seat>{each->name} : std::unexpected{each.error()});
  }
  return out;
}

result<seat_map_view> engine::seat_map(departure_id departure,
                                       place_class_id place_class,
                                       stop_index from,
                                       stop_index to,
                                       instant now,
                                       std::optional<station_pair> stations) const {
  auto const stops = current_stretch(state_->rules().schedule, departure, {from, to}, stations);
  auto const place = TRY(check_leg(state_->book, operator_sale(state_->sale(), now), departure,
                                   stops, place_class, {}));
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

void engine::delay_final_timers(milliseconds by) {
  state_->final_delay = by;
}

void engine::delay_waitlist_ends(milliseconds by) {
  state_->waitlist_delay = by;
}

seconds engine::hold_time() const {
  return state_->rules().limits.hold_time;
}

bool engine::has_expired_holds(expire_holds const& timer, instant now) const {
  return state_->book.next_expiry(timer.waitlist_delay).value_or(instant::max()) <= now;
}

std::optional<engine::due_timer> engine::next_due(instant now) const {
  auto next = std::optional<due_timer>{};
  auto const consider = [&](std::optional<instant> at, auto body) {
    if (at && (!next || *at < next->at)) {
      next = due_timer{.at = *at, .body = body};
    }
  };
  auto const& rules = state_->rules();
  if (is_following()) {
    return due_timer{.at = instant{}, .body = follow_catalog{}};
  }
  if (state_->book.waitlist().is_to_serve() || state_->book.next_to_block() != nullptr) {
    return due_timer{.at = instant{}, .body = serve_waitlist{}};
  }
  consider(state_->day_ends, close_day{});  // before anything else of the next one
  if (next && next->at <= now) {
    return next;
  }
  consider(state_->releases.next(), serve_waitlist{});
  if (state_->book.waitlist().to_widen(rules.schedule.services.size())) {
    consider(instant{}, widen_waitlist{});
  }
  if (state_->book.disrupted().to_serve()) {
    consider(instant{} - milliseconds{1}, serve_disruptions{});  // before the others
  }
  consider(state_->book.next_expiry(state_->waitlist_delay), expire_holds{state_->waitlist_delay});
  if (state_->keys.size() > 0) {
    consider(state_->keys.oldest(0).at() + rules.limits.key_lifetime +
                 forgetting_slack(rules.limits) + state_->final_delay,
             forget_keys{});
  }
  if (auto const closing = state_->book.next_closing(); closing && *closing != instant::max()) {
    consider(*closing + state_->final_delay, close_departures{});
  }
  consider(state_->book.next_leaving(), settle_orders{});
  consider(state_->book.payments().next_leaving(), forget_payments{});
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
  image().write_to([&](auto piece) { out.put_bytes(piece); });
}

deferred_bytes engine::image() const {
  auto saved = deferred_bytes{};
  auto& out = saved.writer();
  // A state is saved in the oldest version that can hold it, from 7 on, so that its root is the
  // same in every release.
  auto const& payments = state_->book.payments();
  auto const& promos = state_->book.promos();
  auto const& changes = state_->book.changes();
  auto const width = state_->book.width();
  auto const version = width == mask_width::wide             ? kFirstWithLargeOrders
                       : state_->book.has_travel_state()     ? kFirstWithTravel
                       : state_->book.has_compensation()     ? kFirstWithCompensation
                       : payments.has_corrections()          ? kFirstWithCorrections
                       : state_->book.has_price_list_state() ? kFirstWithPriceLists
                       : state_->book.has_product_state()    ? kFirstWithProducts
                       : payments.archive_number() > 0       ? kFirstWithArchivedPayments
                       : changes.has_journey_changes()       ? kFirstWithJourneyChanges
                       : promos.size() > 0                   ? kFirstWithPromoCodes
                       : state_->book.has_route_state()      ? kFirstWithRoutes
                       : payments.has_reversal_state()       ? kFirstWithReversals
                                                             : kFirstWithPayments;
  out.put(version);
  state_->book.save(saved);
  state_->keys.save(saved);
  state_->book.save_added(saved);
  if (version >= kFirstWithReversals) {
    payments.save_reversals(saved);
  }
  if (version >= kFirstWithRoutes) {
    state_->book.save_routes(out);
  }
  if (version >= kFirstWithPromoCodes) {
    promos.save(out);
  }
  if (version >= kFirstWithJourneyChanges) {
    changes.save_journey_changes(out, width);
  }
  if (version >= kFirstWithArchivedPayments) {
    out.put(payments.archive_number());
  }
  if (version >= kFirstWithProducts) {
    state_->book.save_products(saved);
  }
  if (version >= kFirstWithPriceLists) {
    state_->book.save_price_lists(out);
  }
  if (version >= kFirstWithCorrections) {
    payments.save_corrections(out);
  }
  if (version >= kFirstWithCompensation) {
    state_->book.save_compensation(out);
  }
  if (version >= kFirstWithTravel) {
    state_->book.save_travel(out);
  }
  return saved;
}

bool engine::is_outdated(std::span<std::byte const> saved) {
  return byte_reader{saved}.get<std::uint32_t>() < kFirstWithPayments;
}

void engine::load(byte_reader& in) {
  auto const version = in.get<std::uint32_t>();
  if (version < kOldestVersion || version > kSnapshotVersion) {
    throw corrupt_bytes{"engine: a snapshot of another version"};
  }
  auto fresh = book{};
  fresh.load(in, version >= kFirstWithLargeOrders ? mask_width::wide : mask_width::narrow);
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
  if (version >= kFirstWithRoutes) {
    fresh.load_routes(in);
  }
  if (version >= kFirstWithPromoCodes) {
    fresh.load_promos(in);
  }
  if (version >= kFirstWithJourneyChanges) {
    fresh.load_journey_changes(in);
  }
  if (version >= kFirstWithArchivedPayments) {
    fresh.load_archive_number(in);
  }
  if (version >= kFirstWithProducts) {
    fresh.load_products(in);
  }
  if (version >= kFirstWithPriceLists) {
    fresh.load_price_lists(in);
  }
  if (version >= kFirstWithCorrections) {
    fresh.load_corrections(in);
  }
  if (version >= kFirstWithCompensation) {
    fresh.load_compensation(in);
  }
  if (version >= kFirstWithTravel) {
    fresh.load_travel(in);
  }
  fresh.seek_over();
  state_->book = std::move(fresh);
  state_->day_ends.reset();
  state_->await_end_of_day();
  state_->keys = std::move(keys);
  state_->agenda.reset();
  state_->out_of_step.reset();
  state_->publish_all();
}

digest256 engine::state_root() const {
  auto hash = sha256{};
  image().write_to([&](auto piece) { hash.update(piece); });
  return hash.finish();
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
