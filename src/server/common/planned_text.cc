#include "server/common/planned_text.h"

#include <algorithm>

#include "catalog/timetable/local_offsets.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/text/json_text.h"
#include "server/common/leg_text.h"

namespace chepiao::api {
namespace {

constexpr std::size_t kBytesPerPlan = 4'000;

struct writer {
  planned_text const& with;
  std::string& out;
  local_offsets& offsets;
  // Of the last list of classes in `out`.
  std::size_t classes_begin = 0;
  std::size_t classes_size = 0;

  void comma() {
    if (out.back() != '[') {
      out += ',';
    }
  }

  void classes(std::vector<class_offer> const& all) {
    classes_begin = out.size();
    out += '[';
    for (auto const& each : all) {
      comma();
      append_offer(out, with.names, with.schedule.money, each);
    }
    out += ']';
    classes_size = out.size() - classes_begin;
  }

  void legs(journey_offer const& j) {
    out += "{\"legs\":[";
    for (auto i = std::size_t{0}; i < j.legs.size(); ++i) {
      comma();
      auto const& way = j.way.legs[i];
      append_leg_open(out, with.names, *j.legs[i].run, way, j.legs[i].status,
                      to_compact_text(way.departure.day), with.start, offsets);
      out += ",\"classes\":";
      classes(j.legs[i].classes);
      out += '}';
    }
    out += ']';
  }

  station_id station(journey_offer const& j, std::size_t leg, stop_index stop) const {
    return j.legs[leg].run->calls[std::to_underlying(stop)].at;
  }

  void changes(journey_offer const& j) {
    out += ",\"changes\":[";
    for (auto i = std::size_t{1}; i < j.legs.size(); ++i) {
      comma();
      auto const& before = j.way.legs[i - 1];
      auto const& after = j.way.legs[i];
      out += "{\"from\":";
      out += with.names.station(station(j, i - 1, before.to));
      out += ",\"to\":";
      out += with.names.station(station(j, i, after.from));
      out += ",\"wait_minutes\":";
      append_number(out, minutes_between(before.arrives, after.departs));
      out += ",\"stay_on_board\":";
      out += json_bool(stays_on_board(with.schedule, {before.departure, before.to},
                                      {after.departure, after.from}));
      out += '}';
    }
    out += ']';
  }

  void cheapest(journey_offer const& j) {
    out += ",\"cheapest\":";
    if (!j.price) {
      out += "null";
      return;
    }
    out += "{\"price\":";
    append_money(out, *j.price, with.schedule.money);
    append_child_price(out, j.child_price, with.schedule.money);
    append_total(out, j.total, with.schedule.money);
    out += ",\"classes\":[";
    for (auto const& leg : j.legs) {
      comma();
      auto const of = leg.classes[*leg.cheapest].place_class;
      append_quoted(out, with.schedule.place_classes[std::to_underlying(of)].code);
    }
    if (with.has_fare_choice) {
      out += "],\"products\":[";
      for (auto const& leg : j.legs) {
        comma();
        append_quoted(out, leg.cheapest_fare->name.code);
      }
    }
    out += "]}";
  }

  void journey(journey_offer const& j) {
    legs(j);
    out += ",\"duration_minutes\":";
    append_number(out, minutes_between(j.way.departs(), j.way.arrives()));
    changes(j);
    cheapest(j);
    out += ",\"classes\":";
    if (j.legs.size() == 1) {
      out.append(out, classes_begin, classes_size);
    } else {
      classes(j.through_classes);
    }
    out += ",\"fares_assumed\":";
    out += json_bool(with.fares_assumed);
    out += ",\"formation_assumed\":";
    out += json_bool(
        std::ranges::any_of(j.legs, [](leg_offer const& leg) { return leg.coaches->assumed; }));
    out += '}';
  }
};

}  // namespace

void planned_text::append(http::text_items& out, std::span<journey_offer const> offers) const {
  out.text.reserve(64 + kBytesPerPlan * offers.size());
  auto offsets = local_offsets{schedule};
  auto write = writer{*this, out.text, offsets};
  for (auto const& each : offers) {
    out.text += &each == offers.data() ? "" : ",";
    write.journey(each);
    out.end_item();
  }
}

}  // namespace chepiao::api
