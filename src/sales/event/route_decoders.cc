// Decoders of the timetable data in events, and of the events of catalog versions.

#include <algorithm>
#include <span>

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

std::string decode_text(std::string_view bytes) {
  auto out = std::string{};
  read_message(bytes, text<wire::Text::kTextFieldNumber>(out));
  return out;
}

station_facts decode_station(std::string_view bytes) {
  using w = wire::Station;
  auto out = station_facts{};
  read_message(bytes, varint<w::kIdFieldNumber>(out.id), text<w::kCodeFieldNumber>(out.code),
               text<w::kNameFieldNumber>(out.name), text<w::kNameEnFieldNumber>(out.name_en));
  return out;
}

itinerary_stop decode_route_stop(std::string_view bytes) {
  using w = wire::RouteStop;
  auto out = itinerary_stop{};
  auto no_boarding = false;
  auto no_alighting = false;
  read_message(bytes,
               single<w::kStationFieldNumber, decode_station>(out.station, "event: no station"),
               sint32<w::kArrivesSFieldNumber>(out.arrives_s),
               sint32<w::kDepartsSFieldNumber>(out.departs_s),
               sint32<w::kArrivalOffsetSFieldNumber>(out.arrival_offset_s),
               sint32<w::kDepartureOffsetSFieldNumber>(out.departure_offset_s),
               varint<w::kNoBoardingFieldNumber>(no_boarding),
               varint<w::kNoAlightingFieldNumber>(no_alighting));
  out.boards = !no_boarding;
  out.alights = !no_alighting;
  return out;
}

leg_end decode_leg_end(std::string_view bytes) {
  using w = wire::LegEnd;
  auto out = leg_end{};
  read_message(
      bytes, single<w::kStationFieldNumber, decode_station>(out.station, "event: no station"),
      varint<w::kAtMsFieldNumber>(out.at), varint<w::kUtcOffsetSFieldNumber>(out.utc_offset));
  return out;
}

stop_index decode_skipped_stop(std::string_view bytes) {
  auto out = stop_index{};
  read_message(bytes, varint<wire::SkippedStop::kStopFieldNumber>(out));
  return out;
}

std::int32_t decode_delay(std::string_view bytes) {
  auto out = std::int32_t{0};
  read_message(bytes, sint32<wire::Delay::kSecondsFieldNumber>(out));
  return out;
}

catalog_activated decode_catalog_activated(std::string_view bytes) {
  using w = wire::CatalogActivated;
  auto out = catalog_activated{};
  auto digest = std::string{};
  read_message(bytes, text<w::kDigestFieldNumber>(digest),
               enum_or_first<w::kOnConflictFieldNumber>(out.on_conflict, conflict_policy::refund));
  require(digest.size() == out.digest.size(), "event: a digest is 32 bytes");
  std::ranges::copy(std::as_bytes(std::span{digest}), out.digest.begin());
  return out;
}

}  // namespace

dated_itinerary decode_route(std::string_view bytes) {
  using w = wire::Route;
  auto out = dated_itinerary{};
  read_message(bytes, varint<w::kDayStartMsFieldNumber>(out.day_start),
               repeated<w::kNumbersFieldNumber, decode_text>(out.run.numbers),
               text<w::kKindFieldNumber>(out.run.kind),
               repeated<w::kStopsFieldNumber, decode_route_stop>(out.run.stops));
  return out;
}

leg_facts decode_leg(std::string_view bytes) {
  using w = wire::Leg;
  constexpr auto kNoEnd = "event: a leg without an end";
  auto out = leg_facts{};
  read_message(bytes, departure<w::kDepartureFieldNumber>(out.departure),
               repeated<w::kNumbersFieldNumber, decode_text>(out.numbers),
               text<w::kKindFieldNumber>(out.kind),
               single<w::kFromFieldNumber, decode_leg_end>(out.from, kNoEnd),
               single<w::kToFieldNumber, decode_leg_end>(out.to, kNoEnd));
  return out;
}

departure_status decode_status(std::string_view bytes) {
  using w = wire::DepartureStatus;
  auto out = departure_status{};
  read_message(bytes, repeated<w::kDelaysFieldNumber, decode_delay>(out.delays_s),
               repeated<w::kPlatformsFieldNumber, decode_text>(out.platforms),
               varint<w::kSalesClosedFieldNumber>(out.sales_closed),
               repeated<w::kArrivalDelaysFieldNumber, decode_delay>(out.arrival_delays_s),
               repeated<w::kSkippedFieldNumber, decode_skipped_stop>(out.skipped),
               varint<w::kBackToNormalFieldNumber>(out.is_back_to_normal));
  return out;
}

seat_block decode_seat_block(std::string_view bytes) {
  using w = wire::SeatBlock;
  auto out = seat_block{};
  read_message(bytes, varint<w::kPlaceClassFieldNumber>(out.place_class),
               varint<w::kSeatFieldNumber>(out.seat), varint<w::kFromFieldNumber>(out.from),
               varint<w::kToFieldNumber>(out.to), text<w::kCoachFieldNumber>(out.coach),
               text<w::kLabelFieldNumber>(out.label));
  return out;
}

order_affected decode_order_affected(std::string_view bytes) {
  using w = wire::OrderAffected;
  auto out = order_affected{};
  read_message(
      bytes, order<w::kOrderFieldNumber>(out.order),
      enum_or_first<w::kChangeFieldNumber>(out.change, order_change::running_again),
      text<w::kTicketsFieldNumber>(out.tickets), text<w::kFeeFreeFieldNumber>(out.fee_free),
      varint<w::kNotifiesFieldNumber>(out.notifies), varint<w::kDelaySFieldNumber>(out.delay),
      single<w::kAlternativeFieldNumber, decode_leg>(out.alternative));
  return out;
}

void decode_catalog_changed(std::string_view bytes, std::vector<event>& out) {
  using w = wire::CatalogChanged;
  auto version = catalog_version{};
  read_one_event(bytes, out, varint<w::kVersionFieldNumber>(version),
                 repeated<w::kActivatedFieldNumber, decode_catalog_activated>(out),
                 repeated<w::kFollowedFieldNumber, decode_empty<catalog_followed>>(out));
  auto* const activated = std::get_if<catalog_activated>(&out.back());
  (activated != nullptr ? activated->version : std::get<catalog_followed>(out.back()).version) =
      version;
}

}  // namespace chepiao::field
