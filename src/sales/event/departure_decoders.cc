// Decoders of the events of departures.

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

departure_opened::class_stock decode_class_stock(std::string_view bytes) {
  using w = wire::ClassStock;
  auto out = departure_opened::class_stock{};
  read_message(bytes, varint<w::kPlaceClassFieldNumber>(out.place_class),
               varint<w::kSeatsFieldNumber>(out.seats),
               varint<w::kStandingFieldNumber>(out.standing));
  return out;
}

departure_cancelled decode_departure_cancelled(std::string_view bytes) {
  using w = wire::Cancelled;
  auto out = departure_cancelled{};
  read_message(bytes, repeated<w::kReplacementsFieldNumber, decode_departure_id>(out.replacements),
               varint<w::kWithdrawnFieldNumber>(out.withdrawn));
  return out;
}

departure_shortened decode_departure_shortened(std::string_view bytes) {
  using w = wire::Shortened;
  auto out = departure_shortened{};
  read_message(bytes, varint<w::kFromFieldNumber>(out.from), varint<w::kToFieldNumber>(out.to),
               repeated<w::kReplacementsFieldNumber, decode_departure_id>(out.replacements));
  return out;
}

departure_restocked::new_place decode_new_place(std::string_view bytes) {
  using w = wire::NewPlace;
  auto out = departure_restocked::new_place{};
  read_message(bytes, order<w::kOrderFieldNumber>(out.order),
               varint<w::kTicketFieldNumber>(out.ticket),
               enum_or_first<w::kPlaceFieldNumber>(out.place, ticket_place::none),
               varint<w::kSeatFieldNumber>(out.seat), text<w::kCoachFieldNumber>(out.coach),
               text<w::kLabelFieldNumber>(out.label));
  return out;
}

departure_restocked decode_departure_restocked(std::string_view bytes) {
  using w = wire::Restocked;
  auto out = departure_restocked{};
  read_message(bytes, text<w::kFormationFieldNumber>(out.formation),
               fixed64<w::kLayoutFieldNumber>(out.layout),
               repeated<w::kClassesFieldNumber, decode_class_stock>(out.classes),
               repeated<w::kPlacesFieldNumber, decode_new_place>(out.places),
               repeated<w::kReplacementsFieldNumber, decode_departure_id>(out.replacements),
               repeated<w::kBlocksFieldNumber, decode_seat_block>(out.blocks));
  return out;
}

departure_revised::ticket_update decode_ticket_update(std::string_view bytes) {
  using w = wire::TicketUpdate;
  auto out = departure_revised::ticket_update{};
  read_message(
      bytes, order<w::kOrderFieldNumber>(out.order), varint<w::kTicketFieldNumber>(out.ticket),
      enum_or_first<w::kPlaceFieldNumber>(out.place, ticket_place::none),
      varint<w::kFromFieldNumber>(out.from), varint<w::kToFieldNumber>(out.to),
      varint<w::kBoardsAfterFieldNumber>(out.boards_after), varint<w::kSeatFieldNumber>(out.seat),
      text<w::kCoachFieldNumber>(out.coach), text<w::kLabelFieldNumber>(out.label));
  return out;
}

departure_revised::wish_update decode_wish_update(std::string_view bytes) {
  using w = wire::WishUpdate;
  auto out = departure_revised::wish_update{};
  read_message(
      bytes, order<w::kOrderFieldNumber>(out.order), varint<w::kWishFieldNumber>(out.wish),
      single<w::kBecomesFieldNumber, decode_waitlist_option>(out.becomes, "event: no wish"));
  return out;
}

departure_revised decode_departure_revised(std::string_view bytes) {
  using w = wire::Revised;
  auto out = departure_revised{};
  read_message(bytes, departure<w::kSuccessorFieldNumber>(out.successor),
               single<w::kRouteFieldNumber, decode_route>(out.route, "event: no route"),
               fixed64<w::kLayoutFieldNumber>(out.layout),
               repeated<w::kClassesFieldNumber, decode_class_stock>(out.classes),
               varint<w::kClosesAtMsFieldNumber>(out.closes_at),
               text<w::kFormationFieldNumber>(out.formation),
               varint<w::kRunsFromFieldNumber>(out.runs_from),
               varint<w::kRunsToFieldNumber>(out.runs_to),
               single<w::kStatusFieldNumber, decode_status>(out.status, "event: no status"),
               repeated<w::kBlocksFieldNumber, decode_seat_block>(out.blocks),
               repeated<w::kTicketsFieldNumber, decode_ticket_update>(out.tickets),
               repeated<w::kWishesFieldNumber, decode_wish_update>(out.wishes),
               repeated<w::kReplacementsFieldNumber, decode_departure_id>(out.replacements));
  return out;
}

departure_described decode_departure_described(std::string_view bytes) {
  return {.departure = {}, .route = decode_route(bytes)};
}

departure_status_set decode_status_set(std::string_view bytes) {
  return {.departure = {}, .status = decode_status(bytes)};
}

seats_blocked decode_seats_blocked(std::string_view bytes) {
  auto out = seats_blocked{};
  read_message(bytes,
               repeated<wire::SeatsBlocked::kBlocksFieldNumber, decode_seat_block>(out.blocks));
  return out;
}

ticket_checked_in decode_ticket_checked_in(std::string_view bytes) {
  using w = wire::CheckedIn;
  auto out = ticket_checked_in{};
  read_message(
      bytes, order<w::kOrderFieldNumber>(out.order), varint<w::kTicketFieldNumber>(out.ticket),
      varint<w::kSeenAtMsFieldNumber>(out.seen_at), fixed64<w::kStaffFieldNumber>(out.staff));
  return out;
}

}  // namespace

departure_opened decode_departure_opened(std::string_view bytes) {
  using w = wire::DepartureOpened;
  auto out = departure_opened{};
  read_message(bytes, departure<w::kDepartureFieldNumber>(out.departure),
               varint<w::kStopsFieldNumber>(out.stops), fixed64<w::kLayoutFieldNumber>(out.layout),
               repeated<w::kClassesFieldNumber, decode_class_stock>(out.classes),
               varint<w::kClosesAtMsFieldNumber>(out.closes_at),
               single<w::kRouteFieldNumber, decode_route>(out.route));
  return out;
}

departure_closed decode_departure_closed(std::string_view bytes) {
  using w = wire::DepartureClosed;
  auto out = departure_closed{};
  read_message(bytes, departure<w::kDepartureFieldNumber>(out.departure));
  return out;
}

void decode_departure_changed(std::string_view bytes, std::vector<event>& out) {
  using w = wire::DepartureChanged;
  auto id = departure_id{};
  read_one_event(bytes, out, departure<w::kDepartureFieldNumber>(id),
                 repeated<w::kCancelledFieldNumber, decode_departure_cancelled>(out),
                 repeated<w::kShortenedFieldNumber, decode_departure_shortened>(out),
                 repeated<w::kServedFieldNumber, decode_empty<disruption_served>>(out),
                 repeated<w::kRestockedFieldNumber, decode_departure_restocked>(out),
                 repeated<w::kCheckedInFieldNumber, decode_ticket_checked_in>(out),
                 repeated<w::kDescribedFieldNumber, decode_departure_described>(out),
                 repeated<w::kRevisedFieldNumber, decode_departure_revised>(out),
                 repeated<w::kStatusFieldNumber, decode_status_set>(out),
                 repeated<w::kBlockedFieldNumber, decode_seats_blocked>(out));
  std::visit(
      [&](auto& change) {
        if constexpr (requires { change.departure; }) {
          change.departure = id;
        }
      },
      out.back());
}

}  // namespace chepiao::field
