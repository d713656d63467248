#include "server/v1/after_sale_text.h"

#include <bit>

#include "platform/base/ids.h"
#include "platform/text/json_text.h"

namespace chepiao::api::v1 {
namespace {

void append_tickets(std::string& out, order_id order, std::uint64_t tickets) {
  out += "\"ticket_ids\":[";
  for (auto left = tickets; left != 0; left &= left - 1) {
    out += left == tickets ? "\"" : ",\"";
    append_text(
        out, ticket_id{.order = order, .index = static_cast<std::uint8_t>(std::countr_zero(left))});
    out += '"';
  }
  out += ']';
}

void append_line(std::string& out, quote_view const& quote, quote_view::line const& line) {
  auto const field = [&](std::string_view name, minor_units amount) {
    out += name;
    append_money(out, amount, quote.money);
  };
  out += '{';
  append_tickets(out, quote.order, line.tickets);
  field(",\"price\":", line.price);
  if (quote.tickets.empty()) {
    out += ",\"new_price\":null";
  } else {
    field(",\"new_price\":", line.new_price);
  }
  field(",\"fee\":", line.fee);
  field(",\"difference_fee\":", line.difference_fee);
  out += '}';
}

}  // namespace

std::string quote_text(quote_view const& quote, std::string_view token, instant valid_until) {
  auto out = std::string{"{\"order_id\":\""};
  append_text(out, quote.order);
  out += "\",\"quote\":\"";
  out += token;
  out += "\",\"valid_until\":";
  append_time(out, valid_until, seconds{0});
  out += ",\"fee\":";
  append_money(out, quote.fee, quote.money);
  out += ",\"to_pay\":";
  append_money(out, quote.to_pay, quote.money);
  out += ",\"to_return\":";
  append_money(out, quote.to_return, quote.money);
  out += ",\"tickets\":[";
  for (auto i = std::size_t{0}; i < quote.lines.size(); ++i) {
    out += i == 0 ? "" : ",";
    append_line(out, quote, quote.lines[i]);
  }
  out += "]}";
  return out;
}

}  // namespace chepiao::api::v1
