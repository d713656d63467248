#include <mutex>
#include <utility>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "platform/text/typed_text.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/counter/handlers.h"
#include "server/console/counter/shift_view.h"

// Opening and closing cash shifts.

namespace chepiao::api::counter {
namespace {

constexpr auto kDrawerAmountMax = std::int64_t{1'000'000'000'000};
constexpr auto kNoteCharactersMax = std::size_t{500};

result<std::string> read_note(boost::json::object const& body) {
  auto const* const value = body.if_contains("note");
  if (value == nullptr) {
    return std::string{};
  }
  auto const* const text = value->if_string();
  if (text == nullptr || text->find('\0') != boost::json::string::npos ||
      character_count(*text) > kNoteCharactersMax) {
    return refuse(refusal_code::invalid_field, "note");
  }
  return visible_text(*text);
}

handler_result close_shift(dependencies const& deps,
                           http::request const& request,
                           std::int64_t shift) {
  auto const caller = TRY(account_of(deps.accounts, request));
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"counted", "note"}));
  auto const counted = TRY(fields.number("counted", 0, kDrawerAmountMax));
  auto note = TRY(read_note(body));
  // Nobody signs a difference that is computed from a part of the shift.
  if (!deps.services.reporting.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto no_cash_moves = std::unique_lock{deps.services.drawers};
  auto const seq = deps.sales.figures().durable_seq;
  auto closed = TRY(deps.services.shifts.close(shift,
                                               {.at = deps.time.now(),
                                                .seq = seq,
                                                .by = caller,
                                                .counted = minor_units{counted},
                                                .note = std::move(note)},
                                               key));
  no_cash_moves.unlock();
  return private_json(200, shift_json(deps, with_totals(deps, std::move(closed)), caller));
}

}  // namespace

handler_result open_shift(dependencies const& deps, http::request const& request) {
  auto const clerk = TRY(account_of(deps.accounts, request));
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"opening_float"}));
  auto const opening_float = TRY(fields.number("opening_float", 0, kDrawerAmountMax));
  auto shift = TRY(deps.services.shifts.open({.clerk = clerk,
                                              .money = deps.schedule.money,
                                              .opening_float = minor_units{opening_float},
                                              .opened_at = deps.time.now(),
                                              .opened_seq = deps.sales.figures().durable_seq,
                                              .closed = {}},
                                             key));
  return private_json(201, shift_json(deps, with_totals(deps, std::move(shift)), clerk));
}

handler_result close_own_shift(dependencies const& deps, http::request const& request) {
  auto const caller = TRY(account_of(deps.accounts, request));
  auto const shift = TRY(any_shift_in(deps, request));
  if (shift.clerk != caller) return refuse(refusal_code::unknown_shift);
  return close_shift(deps, request, shift.id);
}

handler_result close_any_shift(dependencies const& deps, http::request const& request) {
  auto const shift = TRY(any_shift_in(deps, request));
  return close_shift(deps, request, shift.id);
}

}  // namespace chepiao::api::counter
