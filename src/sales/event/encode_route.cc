// Encoders of the timetable data in events, and of the events of catalog versions.

#include <string_view>
#include <utility>

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {
namespace {

void put_texts(wire_writer& out, int field, std::vector<std::string> const& texts) {
  for (auto const& each : texts) {
    out.message(field, [&] { out.bytes(wire::Text::kTextFieldNumber, each); });
  }
}

void put(wire_writer& out, int field, station_facts const& in) {
  using w = wire::Station;
  out.message(field, [&] {
    out.uint32(w::kIdFieldNumber, std::to_underlying(in.id));
    out.bytes(w::kCodeFieldNumber, in.code);
    out.bytes(w::kNameFieldNumber, in.name);
    out.bytes(w::kNameEnFieldNumber, in.name_en);
  });
}

void put(wire_writer& out, int field, itinerary_stop const& in) {
  using w = wire::RouteStop;
  out.message(field, [&] {
    put(out, w::kStationFieldNumber, in.station);
    out.sint32(w::kArrivesSFieldNumber, in.arrives_s);
    out.sint32(w::kDepartsSFieldNumber, in.departs_s);
    out.sint32(w::kArrivalOffsetSFieldNumber, in.arrival_offset_s);
    out.sint32(w::kDepartureOffsetSFieldNumber, in.departure_offset_s);
    out.uint32(w::kNoBoardingFieldNumber, in.boards ? 0 : 1);
    out.uint32(w::kNoAlightingFieldNumber, in.alights ? 0 : 1);
  });
}

void put(wire_writer& out, int field, leg_end const& in) {
  using w = wire::LegEnd;
  out.message(field, [&] {
    put(out, w::kStationFieldNumber, in.station);
    out.int64(w::kAtMsFieldNumber, to_ms(in.at));
    out.int64(w::kUtcOffsetSFieldNumber, in.utc_offset.count());
  });
}

}  // namespace

void put(wire_writer& out, int field, dated_itinerary const& in) {
  using w = wire::Route;
  out.message(field, [&] {
    out.int64(w::kDayStartMsFieldNumber, to_ms(in.day_start));
    put_texts(out, w::kNumbersFieldNumber, in.run.numbers);
    out.bytes(w::kKindFieldNumber, in.run.kind);
    for (auto const& stop : in.run.stops) {
      put(out, w::kStopsFieldNumber, stop);
    }
  });
}

void put(wire_writer& out, int field, leg_facts const& in) {
  using w = wire::Leg;
  out.message(field, [&] {
    put(out, w::kDepartureFieldNumber, in.departure);
    put_texts(out, w::kNumbersFieldNumber, in.numbers);
    out.bytes(w::kKindFieldNumber, in.kind);
    put(out, w::kFromFieldNumber, in.from);
    put(out, w::kToFieldNumber, in.to);
  });
}

void put(wire_writer& out, int field, departure_status const& in) {
  using w = wire::DepartureStatus;
  out.message(field, [&] {
    for (auto const delay : in.delays_s) {
      out.message(w::kDelaysFieldNumber,
                  [&] { out.sint32(wire::Delay::kSecondsFieldNumber, delay); });
    }
    put_texts(out, w::kPlatformsFieldNumber, in.platforms);
    out.uint32(w::kSalesClosedFieldNumber, in.sales_closed ? 1 : 0);
    for (auto const delay : in.arrival_delays_s) {
      out.message(w::kArrivalDelaysFieldNumber,
                  [&] { out.sint32(wire::Delay::kSecondsFieldNumber, delay); });
    }
    for (auto const stop : in.skipped) {
      out.message(w::kSkippedFieldNumber, [&] {
        out.uint32(wire::SkippedStop::kStopFieldNumber, std::to_underlying(stop));
      });
    }
    out.uint32(w::kBackToNormalFieldNumber, in.is_back_to_normal ? 1 : 0);
  });
}

void put(wire_writer& out, int field, seat_block const& in) {
  using w = wire::SeatBlock;
  out.message(field, [&] {
    out.uint32(w::kPlaceClassFieldNumber, std::to_underlying(in.place_class));
    out.uint32(w::kSeatFieldNumber, std::to_underlying(in.seat));
    out.uint32(w::kFromFieldNumber, std::to_underlying(in.from));
    out.uint32(w::kToFieldNumber, std::to_underlying(in.to));
    out.bytes(w::kCoachFieldNumber, in.coach);
    out.bytes(w::kLabelFieldNumber, in.label);
  });
}

void put_fields(wire_writer& out, catalog_activated const& in) {
  using w = wire::CatalogActivated;
  out.uint32(wire::CatalogChanged::kVersionFieldNumber, std::to_underlying(in.version));
  out.message(wire::CatalogChanged::kActivatedFieldNumber, [&] {
    out.bytes(w::kDigestFieldNumber,
              std::string_view{reinterpret_cast<char const*>(in.digest.data()), in.digest.size()});
    out.uint32(w::kOnConflictFieldNumber, std::to_underlying(in.on_conflict));
  });
}

void put_fields(wire_writer& out, catalog_followed const& in) {
  out.uint32(wire::CatalogChanged::kVersionFieldNumber, std::to_underlying(in.version));
  out.message(wire::CatalogChanged::kFollowedFieldNumber, [] {});
}

void put_fields(wire_writer& out, order_affected const& in) {
  using w = wire::OrderAffected;
  put(out, w::kOrderFieldNumber, in.order);
  out.uint32(w::kChangeFieldNumber, std::to_underlying(in.change));
  put(out, w::kTicketsFieldNumber, in.tickets);
  put(out, w::kFeeFreeFieldNumber, in.fee_free);
  out.uint32(w::kNotifiesFieldNumber, in.notifies ? 1 : 0);
  out.int64(w::kDelaySFieldNumber, in.delay.count());
  if (in.alternative) {
    put(out, w::kAlternativeFieldNumber, *in.alternative);
  }
}

}  // namespace chepiao
