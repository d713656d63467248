// The part of a snapshot that holds the catalog version, routes, statuses, blocked seats and ticket
// histories. It begins with the distinct itineraries, which the rest names by number.

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "sales/booking/snapshot/route_fields.h"
#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/booking/state/book.h"

namespace chepiao {
namespace {

using itinerary_list = std::vector<std::shared_ptr<itinerary const>>;

// Numbers itineraries from 1 in order of first use, so equal states give equal bytes.
class itinerary_numbers {
 public:
  void put_route(byte_writer& out, shared_route const& route) {
    if (route.run == nullptr) {
      out.put(std::uint32_t{0});
      return;
    }
    auto const next = static_cast<std::uint32_t>(in_order_.size() + 1);
    auto const [at, is_new] = numbers_.try_emplace(route.run.get(), next);
    if (is_new) {
      in_order_.push_back(route.run.get());
    }
    out.put(at->second);
    put(out, route.day_start);
  }

  void put_part(byte_writer& out, route_part const& part) {
    put(out, part.departure);
    put_route(out, part.route);
    out.put(part.from);
    out.put(part.to);
  }

  void put_all(byte_writer& out) const {
    out.put(static_cast<std::uint32_t>(in_order_.size()));
    for (auto const* const each : in_order_) {
      put(out, *each);
    }
  }

 private:
  std::unordered_map<itinerary const*, std::uint32_t> numbers_;
  std::vector<itinerary const*> in_order_;
};

shared_route get_route(byte_reader& in, itinerary_list const& known) {
  auto const number = in.get<std::uint32_t>();
  require_intact(number <= known.size(), "routes: an unknown itinerary");
  return number == 0 ? shared_route{} : shared_route{get_instant(in), known[number - 1]};
}

route_part get_part(byte_reader& in, itinerary_list const& known) {
  auto out = route_part{.departure = get_departure(in),
                        .route = get_route(in, known),
                        .from = in.get<stop_index>(),
                        .to = in.get<stop_index>()};
  require_intact(out.from < out.to, "routes: a leg that runs backwards");
  return out;
}

void put_catalog(byte_writer& out, catalog_state const& catalog) {
  out.put(catalog.version);
  out.put_bytes(catalog.digest);
  out.put(catalog.on_conflict);
  put_flag(out, catalog.is_following);
  out.put(static_cast<std::uint32_t>(catalog.notified.size()));
  for (auto const slot : catalog.notified) {
    out.put(slot);
  }
}

catalog_state get_catalog(byte_reader& in) {
  auto out = catalog_state{};
  out.version = in.get<catalog_version>();
  std::ranges::copy(in.get_bytes(out.digest.size()), out.digest.begin());
  out.on_conflict = in.get<conflict_policy>();
  require_intact(out.on_conflict <= conflict_policy::refund, "routes: unknown enumerator");
  out.is_following = get_flag(in);
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    require_intact(out.notified.insert(in.get<std::uint32_t>()).second, "routes: an order twice");
  }
  return out;
}

bool is_blockable(departure_stock const& stock, seat_block const& block) {
  auto const position = stock.class_position(block.place_class);
  return position && block.from < block.to && std::to_underlying(block.to) <= stock.segments() &&
         std::to_underlying(block.seat) < stock.seats_in(*position) &&
         stock.is_free(*position, block.seat, {block.from, block.to});
}

}  // namespace

bool book::has_route_state() const {
  auto found = catalog_.version != catalog_version{} || !histories_.empty();
  if (!found) {
    visit_departures([&](departure_row const& row) {
      found = found || row.route.run || row.status || !row.blocks.empty() || row.withdrawn;
    });
    waiting_.visit_rows([&](std::uint32_t, waiting_row const& row) {
      found =
          found || std::ranges::any_of(row.wishes, [](auto const& w) { return w.leg.has_value(); });
    });
  }
  return found;
}

void book::save_routes(byte_writer& out) const {
  auto numbers = itinerary_numbers{};
  auto rest = byte_writer{};
  put_catalog(rest, catalog_);
  visit_departures([&](departure_row const& row) {
    numbers.put_route(rest, row.route);
    put_flag(rest, row.withdrawn);
    rest.put(row.withdrawn_to);
    put_flag(rest, row.status != nullptr);
    if (row.status != nullptr) {
      put(rest, *row.status);
    }
    put(rest, row.blocks);
  });
  rest.put(static_cast<std::uint32_t>(histories_.size()));
  for (auto const& [ticket, history] : histories_) {
    rest.put(ticket);
    numbers.put_part(rest, history.sold);
    numbers.put_part(rest, history.latest);
    put_flag(rest, history.cancelled);
    put_flag(rest, history.fee_free);
    put_flag(rest, history.notified_missed);
    rest.put(history.notified_delay.count());
    put_flag(rest, history.alternative != nullptr);
    if (history.alternative != nullptr) {
      put(rest, *history.alternative);
    }
  }
  waiting_.visit_rows([&](std::uint32_t, waiting_row const& row) {
    for (auto const& wish : row.wishes) {
      put_flag(rest, wish.leg.has_value());
      if (wish.leg) {
        put(rest, *wish.leg);
      }
    }
  });
  numbers.put_all(out);
  out.put_bytes(rest.bytes());
}

void book::load_departure_routes(byte_reader& in, itinerary_list const& known) {
  for (auto slot = std::size_t{0}; slot < departures_.slots(); ++slot) {
    auto& row = departures_[slot];
    if (row.stops == 0) {
      continue;
    }
    row.route = get_route(in, known);
    require_intact(!row.route.run || row.route.run->stops.size() >= 2, "routes: one without stops");
    row.withdrawn = get_flag(in);
    row.withdrawn_to = in.get<stop_index>();
    require_intact(std::to_underlying(row.withdrawn_to) < row.stops, "routes: it ran too far");
    if (get_flag(in)) {
      row.status = std::make_shared<departure_status const>(get_status(in));
    }
    row.blocks = get_blocks(in);
    for (auto const& each : row.blocks) {
      require_intact(row.stock && is_blockable(*row.stock, each),
                     "routes: a blocked seat that is sold, or not there");
      row.stock->take(*row.stock->class_position(each.place_class), each.seat,
                      {each.from, each.to});
    }
    if (row.stock) {
      row.stock->set_status(row.status);
    }
  }
}

void book::load_histories(byte_reader& in, itinerary_list const& known) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const ticket = in.get<std::uint32_t>();
    auto history = ticket_history{.sold = get_part(in, known),
                                  .latest = get_part(in, known),
                                  .cancelled = get_flag(in),
                                  .fee_free = get_flag(in),
                                  .notified_missed = get_flag(in),
                                  .notified_delay = seconds{in.get<seconds::rep>()}};
    if (get_flag(in)) {
      history.alternative = std::make_shared<leg_facts const>(get_leg(in));
    }
    require_intact(
        ticket < tickets_.slots() && histories_.emplace(ticket, std::move(history)).second,
        "routes: the history of no ticket, or of one twice");
  }
}

void book::load_routes(byte_reader& in) {
  auto known = itinerary_list{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    known.push_back(itineraries_.intern(get_itinerary(in)));
  }
  catalog_ = get_catalog(in);
  load_departure_routes(in, known);
  load_histories(in, known);
  waiting_.visit_rows([&](std::uint32_t order, waiting_row const& row) {
    for (auto i = std::size_t{0}; i < row.wishes.size(); ++i) {
      if (get_flag(in)) {
        waiting_.set_leg(order, i, get_leg(in));
      }
    }
  });
}

}  // namespace chepiao
