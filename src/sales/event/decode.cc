// Decoders of a batch, its records and the ids that events share.

#include <bit>

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

// What most records have; only a guess at how much to reserve.
constexpr auto kGuessedBytesPerRecord = std::size_t{96};
constexpr auto kEventsPerRecord = std::size_t{2};

command_identity decode_identity(std::string_view bytes) {
  using w = wire::CommandIdentity;
  auto id = wire_halves{};
  auto digest = wire_halves{};
  read_message(bytes, fixed64<w::kIdFirstFieldNumber>(id.first),
               fixed64<w::kIdLastFieldNumber>(id.last),
               fixed64<w::kDigestFirstFieldNumber>(digest.first),
               fixed64<w::kDigestLastFieldNumber>(digest.last));
  return {.id = {std::bit_cast<digest128>(id)}, .digest = std::bit_cast<digest128>(digest)};
}

recorded_result decode_result(std::string_view bytes) {
  using w = wire::Result;
  auto out = recorded_result{};
  read_message(bytes, order<w::kOrderFieldNumber>(out.order),
               required_enum<w::kStatusFieldNumber>(out.status, order_status::changed),
               varint<w::kRefundedFieldNumber>(out.refunded));
  return out;
}

keys_forgotten decode_keys_forgotten(std::string_view bytes) {
  using w = wire::KeysForgotten;
  auto out = keys_forgotten{};
  read_message(bytes, varint<w::kUpToMsFieldNumber>(out.up_to));
  return out;
}

void decode_event(std::string_view bytes, std::vector<event>& out) {
  using w = wire::Event;
  out.reserve(kEventsPerRecord);
  read_one_event(
      bytes, out, repeated<w::kDepartureOpenedFieldNumber, decode_departure_opened>(out),
      repeated<w::kOrderReservedFieldNumber, decode_order_reserved>(out),
      repeated<w::kOrderCancelledFieldNumber, decode_order_cancelled>(out),
      repeated<w::kOrderExpiredFieldNumber, decode_order_expired>(out),
      repeated<w::kPaymentCapturedFieldNumber, decode_payment_captured>(out),
      repeated<w::kOrderTicketedFieldNumber, decode_order_ticketed>(out),
      repeated<w::kTicketsRefundedFieldNumber, decode_tickets_refunded>(out),
      repeated<w::kKeysForgottenFieldNumber, decode_keys_forgotten>(out),
      repeated<w::kDepartureClosedFieldNumber, decode_departure_closed>(out),
      repeated<w::kOrdersSettledFieldNumber, decode_orders_settled>(out),
      repeated<w::kTicketsChangedFieldNumber, decode_tickets_changed>(out),
      repeated<w::kOrderWaitlistedFieldNumber, decode_order_waitlisted>(out),
      repeated<w::kOrderGrantedFieldNumber, decode_order_granted>(out),
      nested<w::kWaitlistChangedFieldNumber>(
          [&](auto group) { decode_waitlist_changed(group, out); }),
      nested<w::kDepartureChangedFieldNumber>(
          [&](auto group) { decode_departure_changed(group, out); }),
      nested<w::kMoneyMovedFieldNumber>([&](auto group) { decode_money_moved(group, out); }),
      nested<w::kHallChangedFieldNumber>([&](auto group) { decode_hall_changed(group, out); }),
      nested<w::kCatalogChangedFieldNumber>(
          [&](auto group) { decode_catalog_changed(group, out); }),
      repeated<w::kOrderAffectedFieldNumber, decode_order_affected>(out),
      repeated<w::kPromoCodeDefinedFieldNumber, decode_promo_code_defined>(out), other_kinds{});
}

record decode_record(std::string_view bytes) {
  using w = wire::Record;
  auto out = record{};
  read_message(
      bytes, varint<w::kAtMsFieldNumber>(out.at),
      single<w::kIdentityFieldNumber, decode_identity>(out.identity),
      single<w::kResultFieldNumber, decode_result>(out.result),
      nested<w::kEventsFieldNumber>([&](auto each) { decode_event(each, out.events); }, true));
  return out;
}

}  // namespace

order_id decode_order_id(std::string_view bytes) {
  using w = wire::OrderId;
  auto out = order_id{};
  read_message(bytes, fixed64<w::kHighFieldNumber>(out.high), fixed64<w::kLowFieldNumber>(out.low));
  return out;
}

departure_id decode_departure_id(std::string_view bytes) {
  using w = wire::DepartureId;
  auto out = departure_id{};
  read_message(bytes, varint<w::kServiceFieldNumber>(out.service),
               varint<w::kDayFieldNumber>(out.day));
  return out;
}

}  // namespace chepiao::field

namespace chepiao {

std::vector<record> decode(std::span<std::byte const> bytes) {
  require(!bytes.empty(), "event: empty batch");
  require(bytes.front() == kFormatVersion, "event: a format that this release does not know");
  auto const text = std::string_view{reinterpret_cast<char const*>(bytes.data()), bytes.size()};
  auto out = std::vector<record>{};
  out.reserve(bytes.size() / field::kGuessedBytesPerRecord);
  field::read_message(text.substr(1),
                      field::repeated<wire::Batch::kRecordsFieldNumber, field::decode_record>(out));
  return out;
}

}  // namespace chepiao
