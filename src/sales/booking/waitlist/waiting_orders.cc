#include "sales/booking/waitlist/waiting_orders.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"

#include "sales/booking/snapshot/snapshot_fields.h"

namespace chepiao {
namespace {

// Damage should not cost gigabytes.
constexpr auto kPassengersMax = std::uint32_t{64};
constexpr auto kWishesMax = std::uint32_t{1'024};
constexpr auto kOnLapBit = 0x80;  // in the snapshot's byte of a passenger's type

void put(byte_writer& out, waiting_wish const& w) {
  put(out, w.departure);
  out.put(w.place_class);
  out.put(w.from);
  out.put(w.to);
  out.put(static_cast<std::uint8_t>(w.standing ? 1 : 0));
  put(out, w.closes_at);
  out.put(w.boards_after);
  out.put(w.rules);
  for (auto const price : w.prices) {
    out.put(count(price));
  }
  out.put(count(w.public_price));
  out.put(static_cast<std::uint8_t>(w.berths.size()));
  for (auto const& berth : w.berths) {
    out.put(berth.level);
    out.put(count(berth.public_price));
    for (auto const price : berth.prices) {
      out.put(count(price));
    }
  }
}

std::vector<minor_units> get_prices(byte_reader& in, std::size_t passengers) {
  auto out = std::vector<minor_units>{};
  for (auto i = std::size_t{0}; i < passengers; ++i) {
    out.push_back(minor_units{in.get<std::int64_t>()});
  }
  return out;
}

berth_fare get_berth(byte_reader& in, std::size_t passengers) {
  auto out = berth_fare{};
  auto const level = in.get<std::uint8_t>();
  require_intact(level <= std::to_underlying(berth_level::upper), "waitlist: unknown enumerator");
  out.level = berth_level{level};
  out.public_price = minor_units{in.get<std::int64_t>()};
  out.prices = get_prices(in, passengers);
  return out;
}

waiting_wish get_wish(byte_reader& in, std::size_t passengers) {
  auto w = waiting_wish{};
  w.departure = get_departure(in);
  w.place_class = place_class_id{in.get<std::uint8_t>()};
  w.from = stop_index{in.get<std::uint16_t>()};
  w.to = stop_index{in.get<std::uint16_t>()};
  auto const standing = in.get<std::uint8_t>();
  require_intact(standing <= 1, "waitlist: neither yes nor no");
  w.standing = standing == 1;
  w.closes_at = get_instant(in);
  w.boards_after = in.get<std::uint8_t>();
  w.rules = rule_set_id{in.get<std::uint16_t>()};
  w.prices = get_prices(in, passengers);
  w.public_price = minor_units{in.get<std::int64_t>()};
  for (auto left = in.get<std::uint8_t>(); left > 0; --left) {
    w.berths.push_back(get_berth(in, passengers));
  }
  return w;
}

void put(byte_writer& out, waiting_row const& row) {
  out.put(row.rank);
  out.put(static_cast<std::uint8_t>(row.queued ? 1 : 0));
  put(out, row.ends_at);
  out.put(count(row.deposit));
  out.put(static_cast<std::uint32_t>(row.passengers.size()));
  for (auto const& who : row.passengers) {
    out.put(who.passenger);
    out.put(who.document);
    out.put(static_cast<std::uint8_t>(std::to_underlying(who.type) | (who.on_lap ? kOnLapBit : 0)));
  }
  out.put(static_cast<std::uint32_t>(row.wishes.size()));
  for (auto const& wish : row.wishes) {
    put(out, wish);
  }
  out.put(static_cast<std::uint8_t>(row.added ? 1 : 0));
  if (row.added) {
    out.put(row.added->known);
    out.put(row.added->before.count());
    put(out, row.added->moment);
  }
}

waiting_row get_row(byte_reader& in) {
  auto row = waiting_row{};
  row.rank = in.get<std::uint64_t>();
  auto const queued = in.get<std::uint8_t>();
  require_intact(queued <= 1 && (queued == 0 || row.rank != 0), "waitlist: a place that cannot be");
  row.queued = queued == 1;
  row.ends_at = get_instant(in);
  row.deposit = minor_units{in.get<std::int64_t>()};
  auto const passengers = in.get<std::uint32_t>();
  require_intact(passengers >= 1 && passengers <= kPassengersMax,
                 "waitlist: nobody waits, or too many");
  for (auto i = std::uint32_t{0}; i < passengers; ++i) {
    auto who = waiting_passenger{};
    who.passenger = passenger_id{in.get<std::uint64_t>()};
    who.document = document_hash{in.get<std::uint64_t>()};
    auto const saved_type = in.get<std::uint8_t>();
    auto const type = static_cast<std::uint8_t>(saved_type & ~kOnLapBit);
    who.on_lap = saved_type != type;
    require_intact(type <= std::to_underlying(passenger_type::disabled),
                   "waitlist: unknown enumerator");
    who.type = passenger_type{type};
    row.passengers.push_back(who);
  }
  auto const wishes = in.get<std::uint32_t>();
  require_intact(wishes >= 1 && wishes <= kWishesMax, "waitlist: no wish, or too many");
  for (auto i = std::uint32_t{0}; i < wishes; ++i) {
    row.wishes.push_back(get_wish(in, passengers));
  }
  auto const added = in.get<std::uint8_t>();
  require_intact(added <= 1, "waitlist: neither yes nor no");
  if (added == 1) {
    row.added.emplace();
    row.added->known = in.get<std::uint32_t>();
    row.added->before = seconds{in.get<seconds::rep>()};
    row.added->moment = get_instant(in);
  }
  return row;
}

wished_stretch stretch_of(waiting_wish const& w) {
  return {.place_class = w.place_class, .from = w.from, .to = w.to};
}

waiting_kind kind_of(waiting_wish const& w, std::size_t people) {
  return {.people = static_cast<std::uint16_t>(people),
          .standing = w.standing,
          .closes_at = w.closes_at};
}

// Whoever joins has the highest rank, but for trains that are added. An order with several wishes
// stands in a line once.
void join(std::vector<place_in_line>& line, place_in_line place) {
  if (line.empty() || line.back() < place) {
    line.push_back(place);
    return;
  }
  auto const at = std::ranges::lower_bound(line, place);
  if (*at != place) {
    line.insert(at, place);
  }
}

void leave(std::vector<place_in_line>& line, place_in_line place) {
  auto const at = std::ranges::lower_bound(line, place);
  if (at != line.end() && *at == place) {
    line.erase(at);
  }
}

template <typename Key>
void leave(std::map<Key, std::vector<place_in_line>>& lines, Key const& key, place_in_line place) {
  if (auto const at = lines.find(key); at != lines.end()) {
    leave(at->second, place);
    if (at->second.empty()) {
      lines.erase(at);
    }
  }
}

}  // namespace

void waiting_orders::add(std::uint32_t order, waiting_row row) {
  CHECK(row.rank == 0 && !row.passengers.empty() && !row.wishes.empty());
  CHECK(row.passengers.size() <= kPassengersMax && row.wishes.size() <= kWishesMax);
  CHECK(rows_.emplace(order, std::move(row)).second);
}

void waiting_orders::list(std::uint32_t order, waiting_row const& row) {
  by_end_.emplace(row.ends_at, order);
  for (auto const& who : row.passengers) {
    travellers_[who.document].insert(order);
  }
  if (row.added) {
    by_known_.emplace(row.added->known, order);
  }
  for (auto const& wish : row.wishes) {
    list({row.rank, order}, row, wish);
  }
}

void waiting_orders::list(place_in_line place, waiting_row const& row, waiting_wish const& wish) {
  auto& queue = queues_[wish.departure];
  join(queue.all, place);
  join(queue.classes[wish.place_class], place);
  join(queue.stretches[stretch_of(wish)][kind_of(wish, row.seats())], place);
}

void waiting_orders::widen(std::uint32_t order,
                           std::uint32_t known,
                           std::vector<waiting_wish> const& wishes) {
  auto const at = rows_.find(order);
  CHECK(at != rows_.end() && at->second.queued && at->second.added);
  auto& row = at->second;
  by_known_.erase({row.added->known, order});
  by_end_.erase({row.ends_at, order});
  row.added->known = known;
  for (auto const& wish : wishes) {
    CHECK(wish.prices.size() == row.passengers.size() && row.wishes.size() < kWishesMax);
    row.ends_at = std::max(row.ends_at, wish.closes_at);
    row.wishes.push_back(wish);
    list({row.rank, order}, row, wish);
    to_serve_.insert(wish.departure);
  }
  by_known_.emplace(known, order);
  by_end_.emplace(row.ends_at, order);
}

void waiting_orders::replace_wish(std::uint32_t order, std::size_t index, waiting_wish wish) {
  auto const at = rows_.find(order);
  CHECK(at != rows_.end() && index < at->second.wishes.size());
  auto& row = at->second;
  CHECK(wish.prices.size() == row.passengers.size());
  auto const was_queued = row.queued;
  if (was_queued) {
    dequeue(order);
  }
  row.wishes[index] = std::move(wish);
  row.ends_at = std::ranges::max_element(row.wishes, {}, &waiting_wish::closes_at)->closes_at;
  if (was_queued) {
    row.queued = true;
    list(order, row);
    for (auto const& each : row.wishes) {
      to_serve_.insert(each.departure);
    }
  }
}

void waiting_orders::set_leg(std::uint32_t order, std::size_t index, leg_facts leg) {
  rows_.at(order).wishes.at(index).leg = std::move(leg);
}

void waiting_orders::describe(departure_id id, dated_itinerary const& route) {
  for (auto& [order, row] : rows_) {
    for (auto& wish : row.wishes) {
      if (wish.departure == id && !wish.leg && wish.from < wish.to &&
          std::to_underlying(wish.to) < route.run.stops.size()) {
        wish.leg = leg_of(id, route.run, route.day_start, wish.from, wish.to);
      }
    }
  }
}

void waiting_orders::enqueue(std::uint32_t order) {
  auto const at = rows_.find(order);
  CHECK(at != rows_.end() && at->second.rank == 0);
  at->second.rank = ++last_rank_;
  at->second.queued = true;
  list(order, at->second);
  for (auto const& wish : at->second.wishes) {
    to_serve_.insert(wish.departure);
  }
}

void waiting_orders::dequeue(std::uint32_t order) {
  auto const at = rows_.find(order);
  CHECK(at != rows_.end() && at->second.queued);
  auto& row = at->second;
  by_end_.erase({row.ends_at, order});
  if (row.added) {
    by_known_.erase({row.added->known, order});
  }
  for (auto const& who : row.passengers) {
    if (auto const at_document = travellers_.find(who.document); at_document != travellers_.end()) {
      at_document->second.erase(order);
      if (at_document->second.empty()) {
        travellers_.erase(at_document);
      }
    }
  }
  auto const place = place_in_line{row.rank, order};
  for (auto const& wish : row.wishes) {
    auto const at_departure = queues_.find(wish.departure);
    if (at_departure == queues_.end()) {
      continue;  // two wishes for one departure: it went with the first
    }
    auto& queue = at_departure->second;
    leave(queue.classes, wish.place_class, place);
    if (auto const at_stretch = queue.stretches.find(stretch_of(wish));
        at_stretch != queue.stretches.end()) {
      leave(at_stretch->second, kind_of(wish, row.seats()), place);
      if (at_stretch->second.empty()) {
        queue.stretches.erase(at_stretch);
      }
    }
    leave(queue.all, place);
    if (queue.all.empty()) {
      queues_.erase(at_departure);
      to_serve_.erase(wish.departure);
    }
  }
  row.queued = false;
}

void waiting_orders::forget(std::uint32_t order) {
  auto const at = rows_.find(order);
  if (at != rows_.end()) {
    CHECK(!at->second.queued);
    rows_.erase(at);
  }
}

waiting_row const* waiting_orders::find(std::uint32_t order) const {
  auto const at = rows_.find(order);
  return at == rows_.end() ? nullptr : &at->second;
}

std::size_t waiting_row::seats() const {
  return static_cast<std::size_t>(
      std::ranges::count(passengers, false, &waiting_passenger::on_lap));
}

void waiting_orders::extra_came_back(departure_id id) {
  auto const has_extras = [this](place_in_line const& each) {
    return std::ranges::any_of(rows_.at(each.order).passengers,
                               [](auto const& who) { return !who.offer->extras.empty(); });
  };
  auto const queue = queues_.find(id);
  if (queue != queues_.end() && std::ranges::any_of(queue->second.all, has_extras)) {
    seat_came_back(id);
  }
}

void waiting_orders::seat_came_back(departure_id departure) {
  if (!queues_.empty() && queues_.contains(departure)) {
    to_serve_.insert(departure);
  }
}

void waiting_orders::traveller_freed(document_hash document) {
  auto const at = travellers_.find(document);
  if (at == travellers_.end()) {
    return;
  }
  for (auto const order : at->second) {
    for (auto const& wish : rows_.at(order).wishes) {
      to_serve_.insert(wish.departure);
    }
  }
}

void waiting_orders::served(departure_id departure) {
  to_serve_.erase(departure);
}

std::optional<departure_id> waiting_orders::to_serve() const {
  return to_serve_.empty() ? std::nullopt : std::optional{*to_serve_.begin()};
}

std::size_t waiting_orders::waiting_for(departure_id departure) const {
  auto const queue = queues_.find(departure);
  return queue == queues_.end() ? 0 : queue->second.all.size();
}

waiting_orders::places const* waiting_orders::line_of(departure_id departure,
                                                      place_class_id place_class) const {
  auto const queue = queues_.find(departure);
  if (queue == queues_.end()) {
    return nullptr;
  }
  auto const at = queue->second.classes.find(place_class);
  return at == queue->second.classes.end() ? nullptr : &at->second;
}

std::size_t waiting_orders::waiting_for(departure_id departure, place_class_id place_class) const {
  auto const* const all = line_of(departure, place_class);
  return all == nullptr ? 0 : all->size();
}

std::size_t waiting_orders::ahead(departure_id departure,
                                  place_class_id place_class,
                                  std::uint64_t rank) const {
  auto const* const all = line_of(departure, place_class);
  if (all == nullptr) {
    return 0;
  }
  auto const at = std::ranges::lower_bound(*all, rank, {}, &place_in_line::rank);
  return static_cast<std::size_t>(at - all->begin());
}

std::optional<std::uint32_t> waiting_orders::to_widen(std::size_t services) const {
  if (by_known_.empty() || std::cmp_greater_equal(by_known_.begin()->first, services)) {
    return std::nullopt;
  }
  return by_known_.begin()->second;
}

std::optional<instant> waiting_orders::next_end() const {
  return by_end_.empty() ? std::nullopt : std::optional{by_end_.begin()->first};
}

std::vector<std::uint32_t> waiting_orders::ended_by(instant now, std::size_t max) const {
  auto out = std::vector<std::uint32_t>{};
  for (auto const& [at, order] : by_end_) {
    if (at > now || out.size() == max) {
      break;
    }
    out.push_back(order);
  }
  return out;
}

void waiting_orders::save(byte_writer& out) const {
  out.put(last_rank_);
  out.put(static_cast<std::uint32_t>(rows_.size()));
  for (auto const& [order, row] : rows_) {
    out.put(order);
    put(out, row);
  }
  out.put(static_cast<std::uint32_t>(to_serve_.size()));
  for (auto const id : to_serve_) {
    put(out, id);
  }
}

void waiting_orders::load(byte_reader& in) {
  last_rank_ = in.get<std::uint64_t>();
  auto in_line = places{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const order = in.get<std::uint32_t>();
    auto row = get_row(in);
    require_intact(row.rank <= last_rank_, "waitlist: a place that nobody was given");
    auto const queued = row.queued ? std::optional{place_in_line{row.rank, order}} : std::nullopt;
    require_intact(rows_.emplace(order, std::move(row)).second, "waitlist: an order twice");
    if (queued) {
      in_line.push_back(*queued);
    }
  }
  std::ranges::sort(in_line);
  require_intact(std::ranges::adjacent_find(in_line, {}, &place_in_line::rank) == in_line.end(),
                 "waitlist: a place twice");
  for (auto const& place : in_line) {
    list(place.order, rows_.at(place.order));
  }
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const id = get_departure(in);
    require_intact(queues_.contains(id), "waitlist: nobody waits there");
    require_intact(to_serve_.insert(id).second, "waitlist: a departure twice");
  }
}

}  // namespace chepiao
