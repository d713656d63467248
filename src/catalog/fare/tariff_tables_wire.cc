#include <algorithm>
#include <utility>

#include "catalog/fare/tariff_wire.h"
#include "platform/base/bytes.h"

namespace chepiao {
namespace {

void put_bands(tariff const& t, fare::v1::Tariff& message) {
  for (auto const& table : t.bands) {
    auto& out = *message.add_bands();
    out.set_kind(table.kind);
    out.set_place_class(std::to_underlying(table.place_class));
    if (table.berth) {
      out.set_berth(std::to_underlying(*table.berth));
    }
    for (auto const& row : table.rows) {
      auto& band = *out.add_rows();
      band.set_km_from(row.km_from);
      band.set_km_to(row.km_to);
      for (auto const part : row.parts.amounts) {
        band.add_parts(count(part));
      }
    }
  }
}

void get_bands(fare::v1::Tariff const& message, tariff& t) {
  for (auto const& table : message.bands()) {
    auto made =
        band_table{.kind = table.kind(),
                   .place_class = place_class_id{static_cast<std::uint8_t>(table.place_class())},
                   .berth = {},
                   .rows = {}};
    if (table.has_berth()) {
      made.berth = checked(table.berth(), seat_position::other);
    }
    for (auto const& band : table.rows()) {
      auto& row = made.rows.emplace_back();
      row.km_from = band.km_from();
      row.km_to = band.km_to();
      if (static_cast<std::size_t>(band.parts_size()) > kFareParts) {
        throw corrupt_bytes{"tariff.bin: a price with parts of a later release"};
      }
      for (auto i = 0; i < band.parts_size(); ++i) {
        row.parts.amounts[static_cast<std::size_t>(i)] = minor_units{band.parts(i)};
      }
    }
    t.bands.push_back(std::move(made));
  }
}

void put_timeframes(tariff const& t, fare::v1::Tariff& message) {
  for (auto const& group : t.areas.timeframes) {
    auto& out = *message.add_timeframes();
    for (auto const& frame : group) {
      auto& f = *out.add_frames();
      f.set_from_s(frame.from_s);
      f.set_until_s(frame.until_s);
      f.set_weekdays(frame.days.weekdays);
      f.set_first_day(frame.days.from.days);
      f.set_last_day(frame.days.until.days);
      for (auto const day : frame.days.added) {
        f.add_added(day.days);
      }
      for (auto const day : frame.days.removed) {
        f.add_removed(day.days);
      }
    }
  }
}

void get_timeframes(fare::v1::Tariff const& message, tariff& t) {
  for (auto const& group : message.timeframes()) {
    auto& made = t.areas.timeframes.emplace_back();
    for (auto const& f : group.frames()) {
      auto& frame = made.emplace_back();
      frame.from_s = f.from_s();
      frame.until_s = f.until_s();
      frame.days.weekdays = static_cast<std::uint8_t>(f.weekdays());
      frame.days.from = {f.first_day()};
      frame.days.until = {f.last_day()};
      for (auto const day : f.added()) {
        frame.days.added.push_back({day});
      }
      for (auto const day : f.removed()) {
        frame.days.removed.push_back({day});
      }
    }
  }
}

void put_area_fares(tariff const& t, fare::v1::Tariff& message) {
  for (auto const& f : t.areas.fares) {
    auto& out = *message.add_area_fares();
    out.set_from_area(f.from);
    out.set_to_area(f.to);
    out.set_network(f.network);
    if (f.departs) out.set_departs(*f.departs);
    if (f.arrives) out.set_arrives(*f.arrives);
    if (f.place_class) out.set_place_class(std::to_underlying(*f.place_class));
    if (f.passenger) out.set_passenger(std::to_underlying(*f.passenger));
    out.set_category(f.category);
    out.set_priority(f.priority);
    out.set_leg_group(f.leg_group);
    out.set_amount(count(f.amount));
    out.mutable_through_areas()->Add(f.through.begin(), f.through.end());
  }
  for (auto const& transfer : t.areas.transfers) {
    auto& out = *message.add_transfers();
    out.set_from_group(transfer.from_group);
    out.set_to_group(transfer.to_group);
    out.set_count_max(transfer.count_max);
    out.set_duration_max_s(transfer.duration_max_s);
    out.set_measured(std::to_underlying(transfer.measured));
    out.set_costs(std::to_underlying(transfer.costs));
    out.set_amount(count(transfer.amount));
  }
}

void check_index(std::int32_t index, std::size_t size) {
  if (index < kUnlistedArea || (index >= 0 && static_cast<std::size_t>(index) >= size)) {
    throw corrupt_bytes{"tariff.bin: an index out of range"};
  }
}

void get_area_fares(fare::v1::Tariff const& message, tariff& t) {
  auto const time = [&](std::uint32_t group) {
    check_index(static_cast<std::int32_t>(group), t.areas.timeframes.size());
    return group;
  };
  for (auto const& in : message.area_fares()) {
    auto& f = t.areas.fares.emplace_back();
    f.from = in.from_area();
    f.to = in.to_area();
    f.network = in.network();
    check_index(f.from, t.areas.areas.size());
    check_index(f.to, t.areas.areas.size());
    check_index(f.network, t.areas.networks.size());
    if (in.has_departs()) f.departs = time(in.departs());
    if (in.has_arrives()) f.arrives = time(in.arrives());
    if (in.has_place_class()) {
      f.place_class = place_class_id{static_cast<std::uint8_t>(in.place_class())};
    }
    if (in.has_passenger()) f.passenger = checked(in.passenger(), passenger_type::disabled);
    f.category = in.category();
    f.priority = in.priority();
    f.leg_group = in.leg_group();
    f.amount = minor_units{in.amount()};
    for (auto const area : in.through_areas()) {
      check_index(area, t.areas.areas.size());
      f.through.push_back(area);
    }
  }
  for (auto const& in : message.transfers()) {
    t.areas.transfers.push_back(
        {.from_group = in.from_group(),
         .to_group = in.to_group(),
         .count_max = in.count_max(),
         .duration_max_s = in.duration_max_s(),
         .measured = checked(in.measured(), transfer_fare::clock::arrival_to_arrival),
         .costs = checked(in.costs(), transfer_fare::sum::through),
         .amount = minor_units{in.amount()}});
  }
}

void put_joins(tariff const& t, fare::v1::Tariff& message) {
  for (auto const& join : t.areas.joins) {
    auto& out = *message.add_joins();
    out.set_network(static_cast<std::uint32_t>(join.network));
    if (join.stations) {
      out.set_from_station(std::to_underlying(join.stations->first));
      out.set_to_station(std::to_underlying(join.stations->second));
    }
  }
}

void get_joins(fare::v1::Tariff const& message, tariff& t) {
  for (auto const& in : message.joins()) {
    auto& join = t.areas.joins.emplace_back();
    join.network = static_cast<std::int32_t>(in.network());
    check_index(join.network, t.areas.networks.size());
    if (in.has_from_station()) {
      join.stations = {station_id{in.from_station()}, station_id{in.to_station()}};
    }
  }
}

}  // namespace

void put_tables(tariff const& t, fare::v1::Tariff& message) {
  put_bands(t, message);
  for (auto const& area : t.areas.areas) {
    auto& out = *message.add_areas();
    out.set_name(area.name);
    for (auto const id : area.stations) {
      out.add_stations(std::to_underlying(id));
    }
  }
  for (auto const& kinds : t.areas.networks) {
    auto& out = *message.add_networks();
    for (auto const& kind : kinds) {
      out.add_kinds(kind);
    }
  }
  put_timeframes(t, message);
  for (auto const& group : t.areas.leg_groups) {
    message.add_leg_groups(group);
  }
  put_area_fares(t, message);
  put_joins(t, message);
}

void get_tables(fare::v1::Tariff const& message, tariff& t) {
  get_bands(message, t);
  for (auto const& in : message.areas()) {
    auto& area = t.areas.areas.emplace_back();
    area.name = in.name();
    for (auto const id : in.stations()) {
      area.stations.push_back(station_id{id});
    }
  }
  for (auto const& network : message.networks()) {
    t.areas.networks.emplace_back(network.kinds().begin(), network.kinds().end());
  }
  get_timeframes(message, t);
  t.areas.leg_groups.assign(message.leg_groups().begin(), message.leg_groups().end());
  get_area_fares(message, t);
  get_joins(message, t);
}

}  // namespace chepiao
