#include "retail/documents/ticket_claims.h"

#include <string_view>

#include "platform/base/bytes.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kTextBytesMax = std::size_t{63};
constexpr auto kOrderBarcodeBytes = std::size_t{17};

void put_short(byte_writer& out, std::string_view text) {
  auto const kept = utf8_prefix(text, kTextBytesMax);
  out.put(static_cast<std::uint8_t>(kept.size()));
  out.put_bytes(std::as_bytes(std::span{kept.data(), kept.size()}));
}

std::string get_short(byte_reader& in) {
  auto const size = std::size_t{in.get<std::uint8_t>()};
  if (size > kTextBytesMax) {
    throw corrupt_bytes{"ticket: a text too long"};
  }
  auto const bytes = in.get_bytes(size);
  auto out = std::string{};
  for (auto const b : bytes) {
    out += static_cast<char>(b);
  }
  return out;
}

}  // namespace

std::vector<std::byte> to_bytes(ticket_claims const& c) {
  auto out = byte_writer{};
  out.put(c.ticket.order.high);
  out.put(c.ticket.order.low);
  out.put(c.ticket.index);
  out.put(c.departure.service);
  out.put(c.departure.day.days);
  out.put(std::uint32_t(
      std::chrono::duration_cast<std::chrono::minutes>(c.departs_at.time_since_epoch()).count()));
  out.put(c.passenger);
  for (auto const* text : {&c.service, &c.from, &c.to, &c.place_class, &c.coach, &c.label}) {
    put_short(out, *text);
  }
  return out.take();
}

ticket_claims claims_in(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  auto out = ticket_claims{};
  out.ticket.order.high = in.get<std::uint64_t>();
  out.ticket.order.low = in.get<std::uint64_t>();
  out.ticket.index = in.get<std::uint8_t>();
  out.departure.service = service_id{in.get<std::uint32_t>()};
  out.departure.day.days = in.get<std::int32_t>();
  out.departs_at = instant{std::chrono::minutes{in.get<std::uint32_t>()}};
  out.passenger = in.get<std::uint8_t>();
  for (auto* text : {&out.service, &out.from, &out.to, &out.place_class, &out.coach, &out.label}) {
    *text = get_short(in);
  }
  if (!in.at_end()) {
    throw corrupt_bytes{"ticket: more than a ticket says"};
  }
  return out;
}

std::vector<std::byte> order_bytes(order_barcode kind, order_id id) {
  auto out = byte_writer{};
  out.put(id.high);
  out.put(id.low);
  out.put(kind);
  return out.take();
}

std::optional<order_id> order_in(order_barcode kind, std::span<std::byte const> bytes) {
  if (bytes.size() != kOrderBarcodeBytes || bytes.back() != static_cast<std::byte>(kind)) {
    return std::nullopt;
  }
  auto in = byte_reader{bytes};
  return order_id{.high = in.get<std::uint64_t>(), .low = in.get<std::uint64_t>()};
}

}  // namespace chepiao
