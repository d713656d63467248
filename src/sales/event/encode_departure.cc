#include <utility>

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {
namespace {

void put(wire_writer& out, int field, departure_opened::class_stock const& in) {
  using w = wire::ClassStock;
  out.message(field, [&] {
    out.uint32(w::kPlaceClassFieldNumber, std::to_underlying(in.place_class));
    out.uint32(w::kSeatsFieldNumber, in.seats);
    out.uint32(w::kStandingFieldNumber, in.standing);
  });
}

void put(wire_writer& out, int field, departure_restocked::new_place const& in) {
  using w = wire::NewPlace;
  out.message(field, [&] {
    put(out, w::kOrderFieldNumber, in.order);
    out.uint32(w::kTicketFieldNumber, in.ticket);
    out.uint32(w::kPlaceFieldNumber, std::to_underlying(in.place));
    out.uint32(w::kSeatFieldNumber, std::to_underlying(in.seat));
    out.bytes(w::kCoachFieldNumber, in.coach);
    out.bytes(w::kLabelFieldNumber, in.label);
  });
}

void put(wire_writer& out, int field, departure_revised::ticket_update const& in) {
  using w = wire::TicketUpdate;
  out.message(field, [&] {
    put(out, w::kOrderFieldNumber, in.order);
    out.uint32(w::kTicketFieldNumber, in.ticket);
    out.uint32(w::kPlaceFieldNumber, std::to_underlying(in.place));
    out.uint32(w::kFromFieldNumber, std::to_underlying(in.from));
    out.uint32(w::kToFieldNumber, std::to_underlying(in.to));
    out.uint32(w::kBoardsAfterFieldNumber, in.boards_after);
    out.uint32(w::kSeatFieldNumber, std::to_underlying(in.seat));
    out.bytes(w::kCoachFieldNumber, in.coach);
    out.bytes(w::kLabelFieldNumber, in.label);
  });
}

void put(wire_writer& out, int field, departure_revised::wish_update const& in) {
  using w = wire::WishUpdate;
  out.message(field, [&] {
    put(out, w::kOrderFieldNumber, in.order);
    out.uint32(w::kWishFieldNumber, in.wish);
    put(out, w::kBecomesFieldNumber, in.becomes);
  });
}

template <typename Item>
void put_each(wire_writer& out, int field, std::vector<Item> const& items) {
  for (auto const& each : items) {
    put(out, field, each);
  }
}

}  // namespace

// The fields of each kind's message; put_event wraps them.
void put_fields(wire_writer& out, departure_opened const& in) {
  using w = wire::DepartureOpened;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.uint32(w::kStopsFieldNumber, in.stops);
  out.fixed64(w::kLayoutFieldNumber, in.layout);
  for (auto const& stock : in.classes) {
    put(out, w::kClassesFieldNumber, stock);
  }
  out.int64(w::kClosesAtMsFieldNumber, to_ms(in.closes_at));
  if (in.route) {
    put(out, w::kRouteFieldNumber, *in.route);
  }
}

void put_fields(wire_writer& out, departure_closed const& in) {
  put(out, wire::DepartureClosed::kDepartureFieldNumber, in.departure);
}

void put_fields(wire_writer& out, departure_cancelled const& in) {
  using w = wire::DepartureChanged;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.message(w::kCancelledFieldNumber, [&] {
    for (auto const& other : in.replacements) {
      put(out, wire::Cancelled::kReplacementsFieldNumber, other);
    }
    out.uint32(wire::Cancelled::kWithdrawnFieldNumber, in.withdrawn ? 1 : 0);
  });
}

void put_fields(wire_writer& out, departure_shortened const& in) {
  using w = wire::DepartureChanged;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.message(w::kShortenedFieldNumber, [&] {
    out.uint32(wire::Shortened::kFromFieldNumber, std::to_underlying(in.from));
    out.uint32(wire::Shortened::kToFieldNumber, std::to_underlying(in.to));
    for (auto const& other : in.replacements) {
      put(out, wire::Shortened::kReplacementsFieldNumber, other);
    }
  });
}

void put_fields(wire_writer& out, departure_restocked const& in) {
  using w = wire::DepartureChanged;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.message(w::kRestockedFieldNumber, [&] {
    using r = wire::Restocked;
    out.bytes(r::kFormationFieldNumber, in.formation);
    out.fixed64(r::kLayoutFieldNumber, in.layout);
    for (auto const& stock : in.classes) {
      put(out, r::kClassesFieldNumber, stock);
    }
    for (auto const& place : in.places) {
      put(out, r::kPlacesFieldNumber, place);
    }
    for (auto const& other : in.replacements) {
      put(out, r::kReplacementsFieldNumber, other);
    }
    put_each(out, r::kBlocksFieldNumber, in.blocks);
  });
}

void put_fields(wire_writer& out, departure_described const& in) {
  put(out, wire::DepartureChanged::kDepartureFieldNumber, in.departure);
  put(out, wire::DepartureChanged::kDescribedFieldNumber, in.route);
}

void put_fields(wire_writer& out, departure_revised const& in) {
  put(out, wire::DepartureChanged::kDepartureFieldNumber, in.departure);
  out.message(wire::DepartureChanged::kRevisedFieldNumber, [&] {
    using w = wire::Revised;
    put(out, w::kSuccessorFieldNumber, in.successor);
    put(out, w::kRouteFieldNumber, in.route);
    out.fixed64(w::kLayoutFieldNumber, in.layout);
    put_each(out, w::kClassesFieldNumber, in.classes);
    out.int64(w::kClosesAtMsFieldNumber, to_ms(in.closes_at));
    out.bytes(w::kFormationFieldNumber, in.formation);
    out.uint32(w::kRunsFromFieldNumber, std::to_underlying(in.runs_from));
    out.uint32(w::kRunsToFieldNumber, std::to_underlying(in.runs_to));
    put(out, w::kStatusFieldNumber, in.status);
    put_each(out, w::kBlocksFieldNumber, in.blocks);
    put_each(out, w::kTicketsFieldNumber, in.tickets);
    put_each(out, w::kWishesFieldNumber, in.wishes);
    put_each(out, w::kReplacementsFieldNumber, in.replacements);
  });
}

void put_fields(wire_writer& out, departure_status_set const& in) {
  put(out, wire::DepartureChanged::kDepartureFieldNumber, in.departure);
  put(out, wire::DepartureChanged::kStatusFieldNumber, in.status);
}

void put_fields(wire_writer& out, seats_blocked const& in) {
  put(out, wire::DepartureChanged::kDepartureFieldNumber, in.departure);
  out.message(wire::DepartureChanged::kBlockedFieldNumber,
              [&] { put_each(out, wire::SeatsBlocked::kBlocksFieldNumber, in.blocks); });
}

void put_fields(wire_writer& out, disruption_served const& in) {
  using w = wire::DepartureChanged;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.message(w::kServedFieldNumber, [] {});
}

void put_fields(wire_writer& out, ticket_checked_in const& in) {
  using w = wire::DepartureChanged;
  put(out, w::kDepartureFieldNumber, in.departure);
  out.message(w::kCheckedInFieldNumber, [&] {
    using c = wire::CheckedIn;
    put(out, c::kOrderFieldNumber, in.order);
    out.uint32(c::kTicketFieldNumber, in.ticket);
    out.int64(c::kSeenAtMsFieldNumber, to_ms(in.seen_at));
    out.fixed64(c::kStaffFieldNumber, std::to_underlying(in.staff));
  });
}

void put_fields(wire_writer& out, hall_opened const& in) {
  using w = wire::HallOpened;
  out.fixed64(wire::HallChanged::kSaleFieldNumber, in.sale);
  out.message(wire::HallChanged::kOpenedFieldNumber, [&] {
    out.sint32(w::kFirstDayFieldNumber, in.first_day.days);
    out.sint32(w::kLastDayFieldNumber, in.last_day.days);
    for (auto const service : in.services) {
      out.message(w::kServicesFieldNumber, [&] {
        out.uint32(wire::ServiceId::kNumberFieldNumber, std::to_underlying(service));
      });
    }
    out.int64(w::kEndsAtMsFieldNumber, to_ms(in.ends_at));
  });
}

void put_fields(wire_writer& out, hall_closed const& in) {
  out.fixed64(wire::HallChanged::kSaleFieldNumber, in.sale);
  out.message(wire::HallChanged::kClosedFieldNumber, [] {});
}

}  // namespace chepiao
