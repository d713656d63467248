#include "sales/booking/snapshot/route_fields.h"

#include <cstdint>
#include <string>

#include "sales/booking/snapshot/snapshot_fields.h"

namespace chepiao {
namespace {

template <typename Item, typename Put>
void put_list(byte_writer& out, std::vector<Item> const& items, Put const& put_item) {
  out.put(static_cast<std::uint32_t>(items.size()));
  for (auto const& each : items) {
    put_item(each);
  }
}

// A damaged count ends with the bytes, because nothing is reserved for it.
template <typename Get>
auto get_list(byte_reader& in, Get const& get_item) {
  auto out = std::vector<decltype(get_item())>{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    out.push_back(get_item());
  }
  return out;
}

void put_strings(byte_writer& out, std::vector<std::string> const& texts) {
  put_list(out, texts, [&](std::string const& each) { out.put_text(each); });
}

std::vector<std::string> get_strings(byte_reader& in) {
  return get_list(in, [&] { return std::string{in.get_text()}; });
}

void put_station(byte_writer& out, station_facts const& station) {
  out.put(station.id);
  out.put_text(station.code);
  out.put_text(station.name);
  out.put_text(station.name_en);
}

// Here and below: braced initialisers are evaluated in order.
station_facts get_station(byte_reader& in) {
  return {.id = in.get<station_id>(),
          .code = std::string{in.get_text()},
          .name = std::string{in.get_text()},
          .name_en = std::string{in.get_text()}};
}

void put_leg_end(byte_writer& out, leg_end const& end) {
  put_station(out, end.station);
  put(out, end.at);
  out.put(end.utc_offset.count());
}

leg_end get_leg_end(byte_reader& in) {
  return {.station = get_station(in),
          .at = get_instant(in),
          .utc_offset = seconds{in.get<seconds::rep>()}};
}

}  // namespace

void put_flag(byte_writer& out, bool flag) {
  out.put(static_cast<std::uint8_t>(flag ? 1 : 0));
}

bool get_flag(byte_reader& in) {
  auto const value = in.get<std::uint8_t>();
  require_intact(value <= 1, "routes: neither yes nor no");
  return value == 1;
}

void put(byte_writer& out, itinerary const& run) {
  put_strings(out, run.numbers);
  out.put_text(run.kind);
  put_list(out, run.stops, [&](itinerary_stop const& stop) {
    put_station(out, stop.station);
    out.put(stop.arrives_s);
    out.put(stop.departs_s);
    out.put(stop.arrival_offset_s);
    out.put(stop.departure_offset_s);
    put_flag(out, stop.boards);
    put_flag(out, stop.alights);
  });
}

itinerary get_itinerary(byte_reader& in) {
  auto const get_stop = [&] {
    return itinerary_stop{.station = get_station(in),
                          .arrives_s = in.get<std::int32_t>(),
                          .departs_s = in.get<std::int32_t>(),
                          .arrival_offset_s = in.get<std::int32_t>(),
                          .departure_offset_s = in.get<std::int32_t>(),
                          .boards = get_flag(in),
                          .alights = get_flag(in)};
  };
  return {.numbers = get_strings(in),
          .kind = std::string{in.get_text()},
          .stops = get_list(in, get_stop)};
}

void put(byte_writer& out, leg_facts const& leg) {
  put(out, leg.departure);
  put_strings(out, leg.numbers);
  out.put_text(leg.kind);
  put_leg_end(out, leg.from);
  put_leg_end(out, leg.to);
}

leg_facts get_leg(byte_reader& in) {
  return {.departure = get_departure(in),
          .numbers = get_strings(in),
          .kind = std::string{in.get_text()},
          .from = get_leg_end(in),
          .to = get_leg_end(in)};
}

// The flags of a status. Earlier releases wrote only the first.
constexpr auto kSalesClosedFlag = 1U;
constexpr auto kBackToNormalFlag = 2U;
constexpr auto kMoreListsFlag = 4U;
constexpr auto kByStaffFlag = 8U;
constexpr auto kReopenedFlag = 16U;

void put(byte_writer& out, departure_status const& status) {
  auto const put_delay = [&](std::int32_t delay) { out.put(delay); };
  auto const put_stop = [&](stop_index stop) { out.put(stop); };
  put_list(out, status.delays_s, put_delay);
  put_strings(out, status.platforms);
  auto const has_more = !status.arrival_delays_s.empty() || !status.skipped.empty();
  out.put(static_cast<std::uint8_t>(
      (status.sales_closed ? kSalesClosedFlag : 0) |
      (status.is_back_to_normal ? kBackToNormalFlag : 0) | (has_more ? kMoreListsFlag : 0) |
      (status.by_staff ? kByStaffFlag : 0) | (status.reopened.empty() ? 0 : kReopenedFlag)));
  if (has_more) {
    put_list(out, status.arrival_delays_s, put_delay);
    put_list(out, status.skipped, put_stop);
  }
  if (status.by_staff) {
    put_list(out, status.by_staff->delays_s, put_delay);
    put_list(out, status.by_staff->arrival_delays_s, put_delay);
    put_strings(out, status.by_staff->platforms);
  }
  if (!status.reopened.empty()) {
    put_list(out, status.reopened, put_stop);
  }
}

departure_status get_status(byte_reader& in) {
  auto const get_delay = [&] { return in.get<std::int32_t>(); };
  auto const get_stop = [&] { return in.get<stop_index>(); };
  auto out = departure_status{.delays_s = get_list(in, get_delay), .platforms = get_strings(in)};
  auto const flags = unsigned{in.get<std::uint8_t>()};
  require_intact(flags < 2 * kReopenedFlag, "routes: a status with unknown flags");
  out.sales_closed = (flags & kSalesClosedFlag) != 0;
  out.is_back_to_normal = (flags & kBackToNormalFlag) != 0;
  if ((flags & kMoreListsFlag) != 0) {
    out.arrival_delays_s = get_list(in, get_delay);
    out.skipped = get_list(in, get_stop);
  }
  if ((flags & kByStaffFlag) != 0) {
    out.by_staff = staff_announcement{.delays_s = get_list(in, get_delay),
                                      .arrival_delays_s = get_list(in, get_delay),
                                      .platforms = get_strings(in)};
  }
  if ((flags & kReopenedFlag) != 0) {
    out.reopened = get_list(in, get_stop);
  }
  return out;
}

void put(byte_writer& out, std::vector<seat_block> const& blocks) {
  put_list(out, blocks, [&](seat_block const& each) {
    out.put(each.place_class);
    out.put(each.seat);
    out.put(each.from);
    out.put(each.to);
    out.put_text(each.coach);
    out.put_text(each.label);
  });
}

std::vector<seat_block> get_blocks(byte_reader& in) {
  return get_list(in, [&] {
    return seat_block{.place_class = in.get<place_class_id>(),
                      .seat = in.get<seat_index>(),
                      .from = in.get<stop_index>(),
                      .to = in.get<stop_index>(),
                      .coach = std::string{in.get_text()},
                      .label = std::string{in.get_text()}};
  });
}

}  // namespace chepiao
