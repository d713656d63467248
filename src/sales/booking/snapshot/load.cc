#include <algorithm>
#include <bit>
#include <string>
#include <utility>

#include "sales/booking/state/book.h"
#include "sales/booking/state/hashes.h"
#include "sales/booking/state/packed_row.h"

namespace chepiao {
namespace {

// The timetable has no longer runs; damage should not cost gigabytes.
constexpr auto kStopsMax = 1'024;

[[noreturn, gnu::noinline]] void reject_state(char const* what) {
  throw corrupt_bytes{std::string{"booking: "} + what};
}

void require(bool holds, char const* what) {
  if (!holds) [[unlikely]] {
    reject_state(what);
  }
}

template <typename Row, typename Enum>
Enum get_enum(Row& in, Enum last) {
  auto const value = in.template get<std::underlying_type_t<Enum>>();
  require(value <= std::to_underlying(last), "unknown enumerator");
  return static_cast<Enum>(value);
}

template <typename Row>
instant get_instant(Row& in) {
  return instant{milliseconds{in.template get<milliseconds::rep>()}};
}

bool holds_seats(order_status status) {
  switch (status) {
    case order_status::reserved:
    case order_status::paid:
    case order_status::ticketed:
      return true;
    case order_status::init:
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
    case order_status::changed:
      return false;
  }
  return false;
}

}  // namespace

void book::load_departures(byte_reader& in) {
  auto const slots = in.get<std::uint32_t>();
  require(slots <= in.left(), "fewer departures than it says");
  for (auto slot = std::uint32_t{0}; slot < slots; ++slot) {
    auto const stops = in.get<std::uint16_t>();
    if (stops == 0) {
      departures_.load_row({});
      continue;
    }
    require(stops >= 2 && stops <= kStopsMax, "a departure of too few or too many stops");
    auto opened = departure_opened{};
    opened.stops = stops;
    opened.departure.service = service_id{in.get<std::uint32_t>()};
    opened.departure.day.days = in.get<std::int32_t>();
    opened.layout = in.get<std::uint64_t>();
    opened.closes_at = get_instant(in);
    auto const runs_from = stop_index{in.get<std::uint16_t>()};
    auto const runs_to = stop_index{in.get<std::uint16_t>()};
    require(runs_from <= runs_to && std::to_underlying(runs_to) < stops, "it runs too far");
    auto const open = in.get<std::uint8_t>();
    require(open <= 1, "a departure neither open nor closed");
    auto formation = std::string{in.get_text()};
    for (auto classes = in.get<std::uint16_t>(); classes > 0; --classes) {
      auto const place_class = place_class_id{in.get<std::uint8_t>()};
      auto const seats = in.get<std::uint16_t>();
      opened.classes.push_back({place_class, seats, in.get<std::uint16_t>()});
    }
    require(open == 1 || opened.classes.empty(), "a closed departure with stock");
    require(slot_of(opened.departure) == kNone, "a departure twice");
    departures_.load_row(row_of(opened, std::move(formation)));
    index_departure(slot);
    departures_[slot].runs_from = runs_from;
    departures_[slot].runs_to = runs_to;
    departures_[slot].stock->run_only({runs_from, runs_to});
    if (open == 0) {
      departures_[slot].stock.reset();
    } else if (opened.closes_at != instant{}) {
      closings_.emplace(opened.closes_at, slot);
    }
  }
  departures_.load_free(in, [](departure_row const& d) { return d.stops == 0; });
}

void book::load_accounts(byte_reader& in) {
  auto const slots = in.get<std::uint32_t>();
  require(slots <= in.left(), "fewer accounts than it says");
  account_slots_.reserve(slots);
  for (auto slot = std::uint32_t{0}; slot < slots; ++slot) {
    auto const id = account_id{in.get<std::uint64_t>()};
    auto const orders = in.get<std::uint32_t>();
    require(orders != 0 || id == account_id{}, "a slot that is half free");
    accounts_.load_row({.id = id, .orders = orders});
    if (orders != 0) {
      require(
          account_slots_.find(
              hash_of(id), [&](std::uint32_t other) { return accounts_[other].id == id; }) == kNone,
          "an account twice");
      account_slots_.insert(slot, [this](std::uint32_t s) { return hash_of(accounts_[s].id); });
    }
  }
  accounts_.load_free(in, [](account_row const& a) { return a.orders == 0; });
}

void book::load_refunds(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto& refunds = refunds_.try_emplace(refunds_.end(), in.get<std::uint32_t>())->second;
    require(refunds.empty(), "refunds of an order twice");
    for (auto steps = in.get<std::uint8_t>(); steps > 0; --steps) {
      auto const tickets = get_mask(in, width());
      auto const amount = minor_units{in.get<std::int64_t>()};
      auto const changed = in.get<std::uint8_t>();
      require(changed <= 1, "neither refunded nor changed");
      refunds.push_back({.tickets = tickets, .amount = amount, .changed = changed == 1});
    }
    require(!refunds.empty(), "no refunds of an order");
  }
}

ticket_row book::load_ticket(byte_reader& bytes) const {
  auto in = row_unpacker<kTicketBytes>{bytes};
  auto t = ticket_row{};
  t.passenger = in.get<passenger_id>();
  t.document = in.get<document_hash>();
  auto const price = minor_units{in.get<std::int64_t>()};
  t.departure = in.get<std::uint32_t>();
  auto const printed = in.get<std::uint32_t>();
  t.from = in.get<stop_index>();
  t.to = in.get<stop_index>();
  t.seat = in.get<seat_index>();
  t.place_class = in.get<place_class_id>();
  t.type = get_enum(in, passenger_type::disabled);
  t.leg = in.get<std::uint8_t>();
  auto const place = in.get<std::uint8_t>();
  t.place = static_cast<ticket_place>(place & ~kSavedBorrowsBit);
  require(t.place <= ticket_place::vacated, "unknown enumerator");
  t.borrows_place = (place & kSavedBorrowsBit) != 0;
  auto const boards = in.get<std::uint8_t>();
  t.boards_after = boards & 0x7FU;
  t.checked_in = (boards & 0x80U) != 0;
  auto const public_price = minor_units{in.get<std::int64_t>()};
  auto const rules = in.get<rule_set_id>();
  require(t.departure < departures_.slots(), "a ticket of no departure");
  require(printed < printed_.size(), "a ticket without a seat name");
  require(price >= minor_units{} && price <= ticket_row::kPriceMax, "a price out of range");
  require(public_price >= minor_units{} && public_price <= ticket_row::kPriceMax,
          "a public price out of range");
  t.set(price, printed);
  t.set_terms(public_price, rules, in.get<std::uint8_t>());
  return t;
}

// May the ticket have its place?
bool book::fits(ticket_row const& t) const {
  auto const& stock = departures_[t.departure].stock;
  if (!stock || !takes_room(t.place)) {
    return true;
  }
  auto const position = stock->class_position(t.place_class);
  if (!position || t.from >= t.to || std::to_underlying(t.to) > stock->segments()) {
    return false;
  }
  auto const stops = stretch{t.from, t.to};
  return t.place == ticket_place::standing
             ? stock->stand_free(*position, stops) > 0
             : std::to_underlying(t.seat) < stock->seats_in(*position) &&
                   stock->is_free(*position, t.seat, stops);
}

// Work on the tickets that is faster after all are read, in an order that suits the caches.
struct book::loaded_tickets {
  // Few enough that their rows and stock stay in the cache, and so do the ends of all groups.
  static constexpr auto kGroupDepartures = std::uint32_t{64};
  static constexpr auto kStoredAtOnce = std::size_t{64};

  struct taken_place {
    std::uint32_t order = 0;
    std::uint8_t departure = 0;  // within its group
    bool is_live = false;
    bool borrows_place = false;
    stop_index from{};
    stop_index to{};
    seat_index seat{};
    place_class_id place_class{};
    ticket_place place{};
  };

  std::vector<bool> expected;                    // by slot: in use, and not read yet
  std::vector<std::uint32_t> live;               // slots
  std::vector<std::vector<taken_place>> places;  // by group of departure slots
  std::vector<std::pair<std::uint32_t, ticket_row>> unstored;
};

void book::load_tickets(byte_reader& bytes, std::uint32_t slot, loaded_tickets& loaded) {
  auto const& o = orders_[slot];
  auto const live = holds_seats(o.status) ? ~refunded(slot) : ticket_mask{};
  for (auto i = std::uint32_t{0}; i < o.tickets; ++i) {
    auto const t = load_ticket(bytes);
    auto const at = o.first_ticket + i;
    require(at < tickets_.slots() && loaded.expected[at], "a ticket twice, or where none is");
    loaded.expected[at] = false;
    loaded.unstored.emplace_back(at, t);
    auto const is_live = live.has(i);
    if (is_live) {
      loaded.live.push_back(at);
    }
    loaded.places[t.departure / loaded_tickets::kGroupDepartures].push_back(
        {slot, static_cast<std::uint8_t>(t.departure % loaded_tickets::kGroupDepartures), is_live,
         t.borrows_place, t.from, t.to, t.seat, t.place_class, t.place});
  }
  if (loaded.unstored.size() >= loaded_tickets::kStoredAtOnce) {
    tickets_.set_all(loaded.unstored);
    loaded.unstored.clear();
  }
}

void book::occupy_loaded(loaded_tickets& loaded) {
  live_tickets_ = loaded.live.size();
  auto t = ticket_row{};
  for (auto group = std::uint32_t{0}; group < loaded.places.size(); ++group) {
    for (auto const& each : std::exchange(loaded.places[group], {})) {
      t.departure = group * loaded_tickets::kGroupDepartures + each.departure;
      auto& d = departures_[t.departure];
      require(d.stops != 0, "a ticket of no departure");
      ++d.tickets;
      d.live_tickets += each.is_live ? 1 : 0;
      if (d.stock) {
        add_order_to(t.departure, each.order);
      }
      if (!d.stock || !each.is_live || each.borrows_place) {
        continue;
      }
      t.from = each.from;
      t.to = each.to;
      t.seat = each.seat;
      t.place_class = each.place_class;
      t.place = each.place;
      require(fits(t), "a seat sold twice, or that is not there");
      if (t.place == ticket_place::seat) {
        d.stock->take_uncounted(*d.stock->class_position(t.place_class), t.seat, {t.from, t.to});
      } else {
        occupy(t);
      }
    }
  }
  for (auto slot = std::uint32_t{0}; slot < departures_.slots(); ++slot) {
    if (auto& d = departures_[slot]; d.stock && d.live_tickets > 0) {
      d.stock->recount();
    }
  }
}

// In a loop of its own, the cache misses on the accounts overlap.
void book::count_loaded_orders() {
  struct order_counts {
    std::uint32_t all = 0;
    std::uint32_t open = 0;
  };
  auto counts = std::vector<order_counts>(accounts_.slots());
  for (auto slot = std::uint32_t{0}; slot < orders_.slots(); ++slot) {
    if (auto const& o = order(slot); o.used) {
      ++counts[o.account].all;
      counts[o.account].open += holds_seats(o.status) || o.status == order_status::init ? 1 : 0;
    }
  }
  for (auto slot = std::size_t{0}; slot < accounts_.slots(); ++slot) {
    require(accounts_[slot].orders == counts[slot].all, "an account's orders miscounted");
    accounts_[slot].open = counts[slot].open;
  }
}

void book::index_loaded(std::vector<std::uint32_t> const& live_tickets) {
  constexpr auto kAhead = std::uint32_t{16};
  order_slots_.reserve(orders_.size());
  for (auto slot = std::uint32_t{0}; slot < orders_.slots(); ++slot) {
    if (slot + kAhead < orders_.slots()) {
      prefetch(order(slot + kAhead).id);
    }
    if (order(slot).used) {
      require(slot_of(order(slot).id) == kNone, "an order twice");
      index_order(slot);
    }
  }
  documents_.reserve(live_tickets.size());
  for (auto i = std::size_t{0}; i < live_tickets.size(); ++i) {
    if (i + kAhead < live_tickets.size()) {
      prefetch(tickets_.document(live_tickets[i + kAhead]));
    }
    documents_.insert(live_tickets[i], tickets_);
  }
}

void book::load_orders(byte_reader& bytes, mask_width saved) {
  auto loaded = loaded_tickets{};
  loaded.places.resize(departures_.slots() / loaded_tickets::kGroupDepartures + 1);
  tickets_.load(bytes, saved, loaded.expected);
  loaded.live.reserve(tickets_.slots());
  load_refunds(bytes);
  auto const slots = bytes.get<std::uint32_t>();
  require(slots <= bytes.left() / kOrderBytes, "fewer orders than it says");
  auto next_refunded = refunds_.begin();
  auto held = std::vector<hold_queue::entry>{};
  for (auto slot = std::uint32_t{0}; slot < slots; ++slot) {
    auto const raw = bytes.get_bytes(kOrderBytes);
    auto row = byte_reader{raw};
    auto in = row_unpacker<kOrderBytes>{row};
    auto o = order_row{};
    o.id.high = in.get<std::uint64_t>();
    o.id.low = in.get<std::uint64_t>();
    auto const created_at = get_instant(in);
    auto const expires_at = get_instant(in);
    o.account = in.get<std::uint32_t>();
    o.first_ticket = in.get<std::uint32_t>();
    o.tickets = in.get<std::uint8_t>();
    auto const money = in.get<std::uint8_t>();
    o.status = get_enum(in, order_status::changed);
    auto const paid_by = in.get<std::uint8_t>();
    auto const method = static_cast<payment_method>(
        paid_by & ~(order_row::kSavedTestBit | order_row::kSavedOpeningBit));
    require(method <= payment_method::voucher, "an unknown payment method");
    o.method = method;
    o.is_provider_test = (paid_by & order_row::kSavedTestBit) != 0;
    o.is_opening = (paid_by & order_row::kSavedOpeningBit) != 0;
    o.used = std::ranges::any_of(raw, [](std::byte b) { return b != std::byte{0}; });
    o.has_refunds = next_refunded != refunds_.end() && next_refunded->first == slot;
    std::advance(next_refunded, o.has_refunds ? 1 : 0);
    if (!o.used) {
      require(!o.has_refunds, "a refund of no order");
      orders_.load_row({});
      continue;
    }
    require(order_row::can_keep(created_at, expires_at), "times out of range");
    o.set_times(created_at, expires_at);
    require(o.account < accounts_.slots(), "an order of no account");
    require(money < currencies_.size(), "an order without a currency");
    require(o.tickets <= tickets_.longest_run(), "an order of too many tickets");
    require(o.tickets > 0 || !o.has_refunds, "a refund of no ticket");
    o.money = money & 0x7FU;
    orders_.load_row(o);
    load_tickets(bytes, slot, loaded);
    if (o.status == order_status::reserved || o.status == order_status::init) {
      held.push_back({expires_at, slot});
      ++accounts_[o.account].unpaid;
    }
  }
  orders_.load_free(bytes, [](order_row const& o) { return !o.used; });
  tickets_.set_all(loaded.unstored);
  occupy_loaded(loaded);
  index_loaded(loaded.live);
  require(refunds_.empty() || refunds_.rbegin()->first < slots, "a refund of no order");
  require(std::ranges::count(loaded.expected, true) == 0, "tickets of no order");
  count_loaded_orders();
  std::ranges::sort(held);
  for (auto const& one : held) {
    unpaid_.add(one);
  }
}

void book::seek_over() {
  for (auto slot = std::uint32_t{0}; slot < orders_.slots(); ++slot) {
    require(!order(slot).used || order(slot).tickets > 0 || waiting_.find(slot) != nullptr ||
                cards_.find(slot) != nullptr,
            "an order of nothing");
    note_if_over(slot, over_since_);
  }
}

void book::load_journey_changes(byte_reader& in) {
  for (auto const slot : exchanges_.load_journey_changes(in, width())) {
    auto const& change = *exchanges_.find(slot);
    require(is_order(slot) && (!change.pending || fits(slot, change)),
            "a change of tickets that cannot be");
  }
}

// What belongs to some orders only.
void book::load_side_tables(byte_reader& in) {
  waiting_.load(in);
  exchanges_.load(in, width());
  conduct_.load(in);
  disruptions_.load(in);
  for (auto const id : disruptions_.departures()) {
    require(find(id) != nullptr, "a disruption of no departure");
  }
  for (auto slot = std::uint32_t{0}; slot < orders_.slots(); ++slot) {
    auto const& o = orders_[slot];
    auto const* const waits = waiting_.find(slot);
    require(o.used || (waits == nullptr && exchanges_.find(slot) == nullptr),
            "something of no order");
    auto const queued = waits != nullptr && waits->queued;
    require(queued == (o.status == order_status::paid && o.used), "a place in the queue amiss");
    require(o.status != order_status::init || !o.used || waits != nullptr, "waits for nothing");
    if (o.used && (queued || o.status == order_status::init)) {
      ++accounts_[o.account].waiting;
    }
    if (auto const* const change = exchanges_.find(slot); change != nullptr && change->pending) {
      auto const old = change->old_slot;
      require(is_order(old) && orders_[old].id == change->old_order &&
                  o.status == order_status::reserved && fits(slot, *change),
              "a change of tickets that cannot be");
    }
  }
}

void book::load(byte_reader& in, mask_width saved) {
  printed_.load(in);
  auto const currencies = in.get<std::uint32_t>();
  require(currencies <= 128, "too many currencies");
  currencies_.resize(currencies);
  for (auto& money : currencies_) {
    for (auto& letter : money.code) {
      letter = in.get<char>();
    }
  }
  load_departures(in);
  load_accounts(in);
  load_orders(in, saved);
  load_side_tables(in);
  over_since_ = get_instant(in);
  ledger_.load(in);
}

}  // namespace chepiao
