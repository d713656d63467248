#include <charconv>
#include <string>
#include <utility>

#include "back_office/order_notes/refusals.h"
#include "platform/text/json_text.h"
#include "platform/text/typed_text.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/orders/order_console.h"
#include "server/console/orders/staff_order_text.h"

namespace chepiao::api::admin::order_console {
namespace {

void append_note(std::string& out, context const& with, order_note const& note) {
  out += "{\"note_id\":";
  append_number(out, note.id);
  out += ",\"at\":";
  append_time(out, note.at, with.text.schedule.operator_offset(note.at));
  out += ",\"staff\":";
  append_staff(out, with.text.people, note.staff);
  out += ",\"text\":";
  append_quoted(out, note.text);
  out += '}';
}

result<std::string> read_note_text(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text"}));
  auto text = visible_text(TRY(fields.text("text", kBodyBytesMax)));
  if (text.empty() || character_count(text) > order_notes::kCharactersMax) {
    return refuse(refusal_code::invalid_field, "text");
  }
  return text;
}

}  // namespace

outcome list_notes(context& with, http::request const& request) {
  auto const order = TRY(with.order_in(request));
  auto out = std::string{"{\"notes\":["};
  for (auto const& note : with.notes.of_order(order.order)) {
    out += out.back() == '[' ? "" : ",";
    append_note(out, with, note);
  }
  return private_json(200, out + "]}");
}

outcome add_note(context& with, http::request const& request) {
  auto const staff = TRY(account_of(with.text.people, request));
  auto const order = TRY(with.order_in(request));
  auto const key = TRY(idempotency_key(request));
  auto text = TRY(read_note_text(request));
  auto const note = TRY(with.notes.add(
      {.order = order.order, .staff = staff, .at = with.time.now(), .text = std::move(text)},
      order.account, key));
  auto out = std::string{};
  append_note(out, with, note);
  return private_json(201, std::move(out));
}

outcome delete_note(context& with, http::request const& request) {
  auto const order = TRY(with.order_in(request));
  auto const text = std::string_view{request.captures.at(1)};
  auto id = std::int64_t{0};
  if (std::from_chars(text.begin(), text.end(), id).ptr != text.end()) {
    return refuse(refusal_code::unknown_note);
  }
  TRY(with.notes.remove(order.order, id));
  return no_content();
}

}  // namespace chepiao::api::admin::order_console
