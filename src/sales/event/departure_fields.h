#pragma once

#include "sales/event/common_fields.h"

// Fields of the events of departures.

namespace chepiao::field {

void list_fields(auto const& codec, is<departure_opened::class_stock> auto& v) {
  using w = wire::ClassStock;
  codec(varint<w::kPlaceClassFieldNumber>(v.place_class), varint<w::kSeatsFieldNumber>(v.seats),
        varint<w::kStandingFieldNumber>(v.standing));
}

void list_fields(auto const& codec, is<departure_cancelled> auto& v) {
  using w = wire::Cancelled;
  codec(repeated<w::kReplacementsFieldNumber>(v.replacements),
        varint<w::kWithdrawnFieldNumber>(v.withdrawn),
        varint<w::kKeepsTicketsFieldNumber>(v.keeps_tickets),
        repeated<w::kAbsentFieldNumber>(v.absent));
}

void list_fields(auto const& codec, is<departure_shortened> auto& v) {
  using w = wire::Shortened;
  codec(varint<w::kFromFieldNumber>(v.from), varint<w::kToFieldNumber>(v.to),
        repeated<w::kReplacementsFieldNumber>(v.replacements),
        varint<w::kKeepsTicketsFieldNumber>(v.keeps_tickets),
        repeated<w::kAbsentFieldNumber>(v.absent));
}

void list_fields(auto const& codec, is<departure_restocked::new_place> auto& v) {
  using w = wire::NewPlace;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kTicketFieldNumber>(v.ticket),
        enum_or_first<w::kPlaceFieldNumber, ticket_place::vacated>(v.place),
        varint<w::kSeatFieldNumber>(v.seat), text<w::kCoachFieldNumber>(v.coach),
        text<w::kLabelFieldNumber>(v.label), text<w::kFormerCoachFieldNumber>(v.former_coach),
        text<w::kFormerLabelFieldNumber>(v.former_label));
}

void list_fields(auto const& codec, is<departure_restocked> auto& v) {
  using w = wire::Restocked;
  codec(text<w::kFormationFieldNumber>(v.formation), fixed64<w::kLayoutFieldNumber>(v.layout),
        repeated<w::kClassesFieldNumber>(v.classes), repeated<w::kPlacesFieldNumber>(v.places),
        repeated<w::kReplacementsFieldNumber>(v.replacements),
        repeated<w::kBlocksFieldNumber>(v.blocks),
        varint<w::kKeepsTicketsFieldNumber>(v.keeps_tickets), varint<w::kAtFieldNumber>(v.at),
        repeated<w::kAbsentFieldNumber>(v.absent));
}

void list_fields(auto const& codec, is<departure_revised::ticket_update> auto& v) {
  using w = wire::TicketUpdate;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kTicketFieldNumber>(v.ticket),
        enum_or_first<w::kPlaceFieldNumber, ticket_place::vacated>(v.place),
        varint<w::kFromFieldNumber>(v.from), varint<w::kToFieldNumber>(v.to),
        varint<w::kBoardsAfterFieldNumber>(v.boards_after), varint<w::kSeatFieldNumber>(v.seat),
        text<w::kCoachFieldNumber>(v.coach), text<w::kLabelFieldNumber>(v.label),
        text<w::kFormerCoachFieldNumber>(v.former_coach),
        text<w::kFormerLabelFieldNumber>(v.former_label));
}

void list_fields(auto const& codec, is<departure_revised::wish_update> auto& v) {
  using w = wire::WishUpdate;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kWishFieldNumber>(v.wish),
        required<w::kBecomesFieldNumber>(v.becomes, "event: no wish"));
}

void list_fields(auto const& codec, is<departure_revised> auto& v) {
  using w = wire::Revised;
  codec(departure<w::kSuccessorFieldNumber>(v.successor),
        required<w::kRouteFieldNumber>(v.route, "event: no route"),
        fixed64<w::kLayoutFieldNumber>(v.layout), repeated<w::kClassesFieldNumber>(v.classes),
        varint<w::kClosesAtMsFieldNumber>(v.closes_at), text<w::kFormationFieldNumber>(v.formation),
        varint<w::kRunsFromFieldNumber>(v.runs_from), varint<w::kRunsToFieldNumber>(v.runs_to),
        required<w::kStatusFieldNumber>(v.status, "event: no status"),
        repeated<w::kBlocksFieldNumber>(v.blocks), repeated<w::kTicketsFieldNumber>(v.tickets),
        repeated<w::kWishesFieldNumber>(v.wishes),
        repeated<w::kReplacementsFieldNumber>(v.replacements));
}

void list_fields(auto const& codec, is<departure_described> auto& v) {
  list_fields(codec, v.route);
}

void list_fields(auto const& codec, is<departure_status_set> auto& v) {
  list_fields(codec, v.status);
}

void list_fields(auto const& codec, is<station_id> auto& v) {
  codec(varint<wire::StationId::kNumberFieldNumber>(v));
}

void list_fields(auto const& codec, is<blocked_coach> auto& v) {
  using w = wire::BlockedCoach;
  codec(text<w::kCoachFieldNumber>(v.coach), repeated<w::kLeavingFieldNumber>(v.leaving),
        repeated<w::kReleasedFieldNumber>(v.released));
}

void list_fields(auto const& codec, is<seats_blocked> auto& v) {
  using w = wire::SeatsBlocked;
  codec(repeated<w::kBlocksFieldNumber>(v.blocks), repeated<w::kCoachesFieldNumber>(v.coaches));
}

void list_fields(auto const& codec, is<ticket_checked_in> auto& v) {
  using w = wire::CheckedIn;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kTicketFieldNumber>(v.ticket),
        varint<w::kSeenAtMsFieldNumber>(v.seen_at), fixed64<w::kStaffFieldNumber>(v.staff));
}

void list_fields(auto const& codec, is<check_in_undone> auto& v) {
  using w = wire::CheckInUndone;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kTicketFieldNumber>(v.ticket),
        fixed64<w::kStaffFieldNumber>(v.staff));
}

void list_fields(auto const& codec, is<departure_opened> auto& v) {
  using w = wire::DepartureOpened;
  codec(departure<w::kDepartureFieldNumber>(v.departure), varint<w::kStopsFieldNumber>(v.stops),
        fixed64<w::kLayoutFieldNumber>(v.layout), repeated<w::kClassesFieldNumber>(v.classes),
        varint<w::kClosesAtMsFieldNumber>(v.closes_at), if_present<w::kRouteFieldNumber>(v.route));
}

void list_fields(auto const& codec, is<departure_closed> auto& v) {
  codec(departure<wire::DepartureClosed::kDepartureFieldNumber>(v.departure));
}

void list_fields(auto const& codec, is<disruption_served> auto& /*v*/) {
  codec();
}

}  // namespace chepiao::field
