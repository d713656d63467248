#include "server/common/payment_text.h"

#include <string_view>
#include <utility>

#include "platform/render/qr_code.h"
#include "platform/text/json_text.h"
#include "server/common/payment_names.h"

namespace chepiao::api {
namespace {

constexpr auto kCodeSide = 240;
constexpr auto kDeviceNameMax = std::size_t{64};

std::string_view text_of(payment_outcome outcome) {
  switch (outcome) {
    case payment_outcome::open:
      return "open";
    case payment_outcome::paid:
      return "paid";
    case payment_outcome::returned:
      return "returned";
    case payment_outcome::ended:
      return "ended";
  }
  std::unreachable();
}

}  // namespace

std::string way_text(payment::way_to_pay const& way) {
  auto out = std::string{};
  auto const is_page = way.is == payment::way_to_pay::form::page;
  out += is_page ? R"({"kind":"page","text":)" : R"({"kind":"qr","text":)";
  append_quoted(out, way.text);
  out += ",\"svg\":";
  if (is_page) {
    out += "null";
  } else {
    append_quoted(out, qr_svg(way.text, kCodeSide));
  }
  out += '}';
  return out;
}

result<payment::buyer::device> read_payer_device(json_fields const& fields) {
  if (!fields.has("device")) return payment::buyer::device::computer;
  auto const text = TRY(fields.text("device", kDeviceNameMax));
  if (text == "phone") return payment::buyer::device::phone;
  if (text == "computer") return payment::buyer::device::computer;
  return refuse(refusal_code::invalid_field, "device");
}

std::string payment_text(timetable const& schedule,
                         payment_view const& p,
                         std::optional<payment::way_to_pay> const& way) {
  auto out = std::string{"{\"payment_id\":\""} + to_text(p.payment) + "\",\"order_id\":\"";
  append_text(out, p.order);
  out += "\",\"method\":\"";
  out += name_of(p.method);
  out += "\",\"status\":\"";
  out += text_of(p.outcome);
  out += "\",\"total\":";
  append_money(out, p.amount, p.money);
  out += ",\"due_back\":";
  append_money(out, p.due_back, p.money);
  out += ",\"payable_until\":";
  if (p.outcome == payment_outcome::open && p.payable_until != instant{}) {
    append_time(out, p.payable_until, schedule.operator_offset(p.payable_until));
  } else {
    out += "null";
  }
  out += ",\"way\":";
  if (way) {
    out += way_text(*way);
  } else {
    out += "null";
  }
  out += '}';
  return out;
}

}  // namespace chepiao::api
