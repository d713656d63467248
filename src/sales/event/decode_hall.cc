#include "sales/event/decode_parts.h"
#include "sales/event/wire.h"
#include "sales/event/wire_read.h"

// Sales with a waiting room.

namespace chepiao {

hall_admission take_admission(std::string_view bytes) {
  using w = wire::Admission;
  auto out = hall_admission{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case fixed64_tag<w::kSaleFieldNumber>:
        out.sale = in.fixed64();
        break;
      case varint_tag<w::kNumberFieldNumber>:
        out.number = in.uint32();
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  return out;
}

namespace {

service_id take_service(std::string_view bytes) {
  auto number = std::uint32_t{0};
  for (auto in = wire_reader{bytes}; in.more();) {
    if (in.tag() != varint_tag<wire::ServiceId::kNumberFieldNumber>) {
      wire_reader::refuse_field();
    }
    number = in.uint32();
  }
  return service_id{number};
}

hall_opened take_opened(std::string_view bytes) {
  using w = wire::HallOpened;
  auto out = hall_opened{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case varint_tag<w::kFirstDayFieldNumber>:
        out.first_day = service_day{in.sint32()};
        break;
      case varint_tag<w::kLastDayFieldNumber>:
        out.last_day = service_day{in.sint32()};
        break;
      case length_tag<w::kServicesFieldNumber>:
        out.services.push_back(take_service(in.bytes()));
        break;
      case varint_tag<w::kEndsAtMsFieldNumber>:
        out.ends_at = from_ms(in.int64());
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  return out;
}

}  // namespace

event take_hall_changed(std::string_view bytes) {
  using w = wire::HallChanged;
  auto sale = std::uint64_t{0};
  auto out = std::optional<event>{};
  for (auto in = wire_reader{bytes}; in.more();) {
    switch (in.tag()) {
      case fixed64_tag<w::kSaleFieldNumber>:
        sale = in.fixed64();
        break;
      case length_tag<w::kOpenedFieldNumber>:
        put_once(out, event{take_opened(in.bytes())});
        break;
      case length_tag<w::kClosedFieldNumber>:
        require(in.bytes().empty(), "event: a field that this release does not know");
        put_once(out, event{hall_closed{}});
        break;
      default:
        wire_reader::refuse_field();
    }
  }
  require(out.has_value(), "event: a kind that this release does not know");
  if (auto* const opened = std::get_if<hall_opened>(&*out)) {
    opened->sale = sale;
  } else {
    std::get<hall_closed>(*out).sale = sale;
  }
  return *std::move(out);
}

}  // namespace chepiao
