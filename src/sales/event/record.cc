#include "sales/event/record.h"

#include <cstddef>
#include <string_view>
#include <variant>

#include "sales/event/departure_fields.h"
#include "sales/event/event_choice.h"
#include "sales/event/order_fields.h"
#include "sales/event/payment_fields.h"
#include "sales/event/promo_fields.h"
#include "sales/event/route_fields.h"
#include "sales/event/waitlist_fields.h"

// The codec of a batch and its records, and the table of the kinds of event.

namespace chepiao::field {

// Only guesses at how much to reserve.
constexpr auto kShortRecordBytes = std::size_t{96};
constexpr auto kLongRecordBytes = std::size_t{192};
constexpr auto kEventsPerRecord = std::size_t{2};

struct departure_key {
  using type = departure_id;
  static auto& member(auto& v) { return v.departure; }
  static auto entry(auto& key) {
    return departure<wire::DepartureChanged::kDepartureFieldNumber>(key);
  }
};

struct sale_key {
  using type = std::uint64_t;
  static auto& member(auto& v) { return v.sale; }
  static auto entry(auto& key) { return fixed64<wire::HallChanged::kSaleFieldNumber>(key); }
};

struct version_key {
  using type = catalog_version;
  static auto& member(auto& v) { return v.version; }
  static auto entry(auto& key) { return varint<wire::CatalogChanged::kVersionFieldNumber>(key); }
};

using event_kinds =
    choice<kind<wire::Event::kDepartureOpenedFieldNumber, departure_opened>,
           kind<wire::Event::kOrderReservedFieldNumber, order_reserved>,
           kind<wire::Event::kOrderCancelledFieldNumber, order_cancelled>,
           kind<wire::Event::kOrderExpiredFieldNumber, order_expired>,
           kind<wire::Event::kPaymentCapturedFieldNumber, payment_captured>,
           kind<wire::Event::kOrderTicketedFieldNumber, order_ticketed>,
           kind<wire::Event::kTicketsRefundedFieldNumber, tickets_refunded>,
           kind<wire::Event::kKeysForgottenFieldNumber, keys_forgotten>,
           kind<wire::Event::kDepartureClosedFieldNumber, departure_closed>,
           kind<wire::Event::kOrdersSettledFieldNumber, orders_settled>,
           kind<wire::Event::kTicketsChangedFieldNumber, tickets_changed>,
           kind<wire::Event::kOrderWaitlistedFieldNumber, order_waitlisted>,
           kind<wire::Event::kOrderGrantedFieldNumber, order_granted>,
           group<wire::Event::kWaitlistChangedFieldNumber,
                 kind<wire::WaitlistChanged::kServedFieldNumber, waitlist_served>,
                 kind<wire::WaitlistChanged::kWidenedFieldNumber, order_widened>>,
           keyed_group<wire::Event::kDepartureChangedFieldNumber,
                       departure_key,
                       kind<wire::DepartureChanged::kCancelledFieldNumber, departure_cancelled>,
                       kind<wire::DepartureChanged::kShortenedFieldNumber, departure_shortened>,
                       kind<wire::DepartureChanged::kServedFieldNumber, disruption_served>,
                       kind<wire::DepartureChanged::kRestockedFieldNumber, departure_restocked>,
                       kind<wire::DepartureChanged::kCheckedInFieldNumber, ticket_checked_in>,
                       kind<wire::DepartureChanged::kDescribedFieldNumber, departure_described>,
                       kind<wire::DepartureChanged::kRevisedFieldNumber, departure_revised>,
                       kind<wire::DepartureChanged::kStatusFieldNumber, departure_status_set>,
                       kind<wire::DepartureChanged::kBlockedFieldNumber, seats_blocked>,
                       kind<wire::DepartureChanged::kCheckInUndoneFieldNumber, check_in_undone>>,
           group<wire::Event::kMoneyMovedFieldNumber,
                 kind<wire::MoneyMoved::kBegunFieldNumber, payment_begun>,
                 kind<wire::MoneyMoved::kReceivedFieldNumber, payment_received>,
                 kind<wire::MoneyMoved::kEndedFieldNumber, payment_ended>,
                 kind<wire::MoneyMoved::kPaidOutFieldNumber, payout_settled>,
                 kind<wire::MoneyMoved::kForgottenFieldNumber, payments_forgotten>,
                 kind<wire::MoneyMoved::kBalanceFieldNumber, balance_changed>,
                 kind<wire::MoneyMoved::kDayClosedFieldNumber, day_closed>,
                 kind<wire::MoneyMoved::kReversalFieldNumber, reversal_recorded>,
                 kind<wire::MoneyMoved::kArchivedFieldNumber, payments_archived>,
                 kind<wire::MoneyMoved::kRestoredFieldNumber, payment_restored>,
                 kind<wire::MoneyMoved::kDiscountReturnedFieldNumber, discount_returned>,
                 kind<wire::MoneyMoved::kSaleVoidedFieldNumber, sale_voided>,
                 kind<wire::MoneyMoved::kFeeReturnedFieldNumber, fee_returned>,
                 kind<wire::MoneyMoved::kOrderRecalledFieldNumber, order_recalled>,
                 kind<wire::MoneyMoved::kCompensatedFieldNumber, tickets_compensated>,
                 kind<wire::MoneyMoved::kTenderCorrectedFieldNumber, tender_corrected>>,
           keyed_group<wire::Event::kHallChangedFieldNumber,
                       sale_key,
                       kind<wire::HallChanged::kOpenedFieldNumber, hall_opened>,
                       kind<wire::HallChanged::kClosedFieldNumber, hall_closed>>,
           keyed_group<wire::Event::kCatalogChangedFieldNumber,
                       version_key,
                       kind<wire::CatalogChanged::kActivatedFieldNumber, catalog_activated>,
                       kind<wire::CatalogChanged::kFollowedFieldNumber, catalog_followed>>,
           kind<wire::Event::kOrderAffectedFieldNumber, order_affected>,
           kind<wire::Event::kPromoCodeDefinedFieldNumber, promo_code_defined>,
           kind<wire::Event::kStudentTripsForgottenFieldNumber, student_trips_forgotten>,
           group<wire::Event::kCardChangedFieldNumber,
                 kind<wire::CardChanged::kOrderedFieldNumber, card_ordered>,
                 kind<wire::CardChanged::kIssuedFieldNumber, card_issued>,
                 kind<wire::CardChanged::kRefundedFieldNumber, card_refunded>,
                 kind<wire::CardChanged::kClosedFieldNumber, card_closed>,
                 kind<wire::CardChanged::kVoucherRedeemedFieldNumber, voucher_redeemed>,
                 kind<wire::CardChanged::kVoucherAdjustedFieldNumber, voucher_adjusted>>>;

void list_fields(auto const& codec, is<student_trips_forgotten> auto& v) {
  codec(varint<wire::StudentTripsForgotten::kBeforeFieldNumber>(v.before));
}

void list_fields(auto const& codec, is<keys_forgotten> auto& v) {
  codec(varint<wire::KeysForgotten::kUpToMsFieldNumber>(v.up_to));
}

void list_fields(encoder const& codec, is<event> auto& v) {
  std::visit([&](auto const& held) { event_kinds::write(codec, held); }, v);
}

// An event is constructed in its place in the list, once its kind is known.
template <typename List>
struct events_entry : repeated_entry<wire::Record::kEventsFieldNumber, List> {
  void read(wire_reader& in) const {
    this->items.reserve(kEventsPerRecord);
    event_kinds::read({.bytes = in.bytes(), .if_unknown = kUnknownEventKind}, this->items);
  }
};

template <typename List>
events_entry<List> record_events(List& items) {
  return {{items}};
}

void list_fields(auto const& codec, is<command_identity> auto& v) {
  using w = wire::CommandIdentity;
  codec(half<w::kIdFirstFieldNumber, 0>(v.id.value), half<w::kIdLastFieldNumber, 1>(v.id.value),
        half<w::kDigestFirstFieldNumber, 0>(v.digest),
        half<w::kDigestLastFieldNumber, 1>(v.digest));
}

void list_fields(auto const& codec, is<recorded_result> auto& v) {
  using w = wire::Result;
  codec(order<w::kOrderFieldNumber>(v.order),
        required_enum<w::kStatusFieldNumber, order_status::changed>(v.status),
        varint<w::kRefundedFieldNumber>(v.refunded.words[0]),
        more_tickets<w::kMoreRefundedFieldNumber>(v.refunded));
}

void list_fields(auto const& codec, is<record> auto& v) {
  using w = wire::Record;
  codec(varint<w::kAtMsFieldNumber>(v.at), if_present<w::kIdentityFieldNumber>(v.identity),
        if_present<w::kResultFieldNumber>(v.result), record_events(v.events));
}

}  // namespace chepiao::field

namespace chepiao {

std::vector<std::byte> encode(std::span<record const> records) {
  auto out = wire_writer{1 + records.size() * field::kLongRecordBytes};
  out.raw(kFormatVersion);
  field::encoder{out}(field::repeated<wire::Batch::kRecordsFieldNumber>(records));
  return out.take();
}

std::vector<record> decode(std::span<std::byte const> bytes) {
  require(!bytes.empty(), "event: empty batch");
  require(bytes.front() == kFormatVersion, "event: a format that this release does not know");
  auto const text = std::string_view{reinterpret_cast<char const*>(bytes.data()), bytes.size()};
  auto out = std::vector<record>{};
  out.reserve(bytes.size() / field::kShortRecordBytes);
  field::decoder{text.substr(1)}(field::repeated<wire::Batch::kRecordsFieldNumber>(out));
  return out;
}

std::vector<std::byte> encode_offer(shared_offer const& offer) {
  auto out = wire_writer{field::kShortRecordBytes};
  list_fields(field::encoder{out}, offer);
  return out.take();
}

shared_offer decode_offer(std::span<std::byte const> bytes) {
  auto out = shared_offer{};
  if (!bytes.empty()) {
    list_fields(field::decoder{{reinterpret_cast<char const*>(bytes.data()), bytes.size()}}, out);
  }
  return out;
}

}  // namespace chepiao
