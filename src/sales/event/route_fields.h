#pragma once

#include <cstdint>
#include <string>

#include "sales/event/common_fields.h"

// Fields of the timetable data in events, and of the events of catalog versions.

namespace chepiao::field {

void list_fields(auto const& codec, is<station_facts> auto& v) {
  using w = wire::Station;
  codec(varint<w::kIdFieldNumber>(v.id), text<w::kCodeFieldNumber>(v.code),
        text<w::kNameFieldNumber>(v.name), text<w::kNameEnFieldNumber>(v.name_en));
}

void list_fields(auto const& codec, is<itinerary_stop> auto& v) {
  using w = wire::RouteStop;
  codec(required<w::kStationFieldNumber>(v.station, "event: no station"),
        varint<w::kArrivesSFieldNumber>(v.arrives_s), varint<w::kDepartsSFieldNumber>(v.departs_s),
        varint<w::kArrivalOffsetSFieldNumber>(v.arrival_offset_s),
        varint<w::kDepartureOffsetSFieldNumber>(v.departure_offset_s),
        negated<w::kNoBoardingFieldNumber>(v.boards),
        negated<w::kNoAlightingFieldNumber>(v.alights));
}

void list_fields(auto const& codec, is<leg_end> auto& v) {
  using w = wire::LegEnd;
  codec(required<w::kStationFieldNumber>(v.station, "event: no station"),
        varint<w::kAtMsFieldNumber>(v.at), varint<w::kUtcOffsetSFieldNumber>(v.utc_offset));
}

void list_fields(auto const& codec, is<stop_index> auto& v) {
  codec(varint<wire::SkippedStop::kStopFieldNumber>(v));
}

void list_fields(auto const& codec, is<std::int32_t> auto& v) {
  codec(varint<wire::Delay::kSecondsFieldNumber>(v));
}

void list_fields(auto const& codec, is<catalog_activated> auto& v) {
  using w = wire::CatalogActivated;
  codec(text<w::kDigestFieldNumber>(v.digest),
        enum_or_first<w::kOnConflictFieldNumber, conflict_policy::refund>(v.on_conflict));
}

void list_fields(auto const& codec, is<dated_itinerary> auto& v) {
  using w = wire::Route;
  codec(varint<w::kDayStartMsFieldNumber>(v.day_start),
        repeated<w::kNumbersFieldNumber>(v.run.numbers), text<w::kKindFieldNumber>(v.run.kind),
        repeated<w::kStopsFieldNumber>(v.run.stops));
}

void list_fields(auto const& codec, is<leg_facts> auto& v) {
  using w = wire::Leg;
  constexpr auto kNoEnd = "event: a leg without an end";
  codec(departure<w::kDepartureFieldNumber>(v.departure),
        repeated<w::kNumbersFieldNumber>(v.numbers), text<w::kKindFieldNumber>(v.kind),
        required<w::kFromFieldNumber>(v.from, kNoEnd), required<w::kToFieldNumber>(v.to, kNoEnd));
}

void list_fields(auto const& codec, is<staff_announcement> auto& v) {
  using w = wire::StaffAnnouncement;
  codec(repeated<w::kDelaysFieldNumber>(v.delays_s),
        repeated<w::kArrivalDelaysFieldNumber>(v.arrival_delays_s),
        repeated<w::kPlatformsFieldNumber>(v.platforms));
}

void list_fields(auto const& codec, is<departure_status> auto& v) {
  using w = wire::DepartureStatus;
  codec(repeated<w::kDelaysFieldNumber>(v.delays_s),
        repeated<w::kPlatformsFieldNumber>(v.platforms),
        varint<w::kSalesClosedFieldNumber>(v.sales_closed),
        repeated<w::kArrivalDelaysFieldNumber>(v.arrival_delays_s),
        repeated<w::kSkippedFieldNumber>(v.skipped),
        varint<w::kBackToNormalFieldNumber>(v.is_back_to_normal),
        if_present<w::kByStaffFieldNumber>(v.by_staff),
        repeated<w::kReopenedFieldNumber>(v.reopened));
}

void list_fields(auto const& codec, is<seat_block> auto& v) {
  using w = wire::SeatBlock;
  codec(varint<w::kPlaceClassFieldNumber>(v.place_class), varint<w::kSeatFieldNumber>(v.seat),
        varint<w::kFromFieldNumber>(v.from), varint<w::kToFieldNumber>(v.to),
        text<w::kCoachFieldNumber>(v.coach), text<w::kLabelFieldNumber>(v.label));
}

void list_fields(auto const& codec, is<order_affected> auto& v) {
  using w = wire::OrderAffected;
  codec(order<w::kOrderFieldNumber>(v.order),
        enum_or_first<w::kChangeFieldNumber, order_change::running_again>(v.change),
        text<w::kTicketsFieldNumber>(v.tickets), text<w::kFeeFreeFieldNumber>(v.fee_free),
        varint<w::kNotifiesFieldNumber>(v.notifies), varint<w::kDelaySFieldNumber>(v.delay),
        if_present<w::kAlternativeFieldNumber>(v.alternative),
        varint<w::kLastingFieldNumber>(v.is_lasting), varint<w::kKeptFieldNumber>(v.is_kept),
        varint<w::kPayByMsFieldNumber>(v.pay_by));
}

void list_fields(auto const& codec, is<catalog_followed> auto& /*v*/) {
  codec();
}

}  // namespace chepiao::field
