// The register of vouchers and passes. It never shows a code.

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "back_office/reporting/reporting_store.h"
#include "back_office/voucher_register/register_entry.h"
#include "contract/voucher_register.h"
#include "identity/accounts/imported_records.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/base/order_reference.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/scan.h"
#include "retail/trips/trip_list.h"
#include "sales/command/product_refusals.h"
#include "server/common/product_json.h"
#include "server/common/voucher_code.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/booking_json.h"
#include "server/v1/vouchers.h"

namespace chepiao::api::console {
namespace {

constexpr auto kRegisterPageSize = std::size_t{50};
constexpr auto kRegisterLinesMax = std::size_t{200};
// By register_kind and register_step.
constexpr auto kRegisterKinds =
    std::to_array<std::string_view>({"gift_card", "credit", "goodwill", "pass", "imported"});
constexpr auto kRegisterSteps = std::to_array<std::string_view>(
    {"issued", "credited", "redeemed", "returned", "refunded", "blocked", "unblocked", "voided"});

std::string register_id(std::int64_t number) {
  return "V-" + std::to_string(number);
}

// As typed: "V-12", "v12" or "12".
std::optional<std::int64_t> parse_register_id(std::string_view typed) {
  auto text = upper_case(half_width(typed));
  std::erase_if(text, [](char each) { return each == '-' || each == ' '; });
  return parse_integer<std::int64_t>(std::string_view{text}.substr(text.starts_with('V') ? 1 : 0));
}

result<std::vector<register_entry>> read_register(request_context const& c,
                                                  register_filter const& filter,
                                                  std::size_t limit) {
  if (!c.sums.catch_up()) return refuse(c.sums.reason_for_lag());
  return c.sums.read([&](sql::connection& db) { return find_in_register(db, filter, limit); });
}

std::string_view state_of_voucher(voucher_id id, voucher_view const& state) {
  if (state.is_void) return "void";
  if (state.balance == minor_units{}) return "ended";
  if (state.spendable() < state.balance) return "blocked";
  return is_test_voucher(id) ? "test" : "active";
}

std::string_view state_of_pass(request_context const& c,
                               register_entry const& entry,
                               std::optional<pass_view> const& open) {
  if (entry.was_voided) return "void";
  if (!open || !trips::is_usable_pass(open->order.card.value(), c.time.now())) return "ended";
  if (open->is_blocked) return "blocked";
  return open->order.is_test ? "test" : "active";
}

void add_order_facts(request_context const& c,
                     stored_order const& order,
                     contract::RegisterEntry& out) {
  out.order_id = to_text(order.order);
  out.booking_reference = to_text(reference_of(order.booking));
  out.owner = order_customer_json(c, order.account);
  if (!order.card || out.kind == std::string_view{"credit"}) return;
  auto const& terms = order.card->terms;
  out.product = product_name_json(terms.name);
  if (terms.kind == product_kind::pass) out.last_day = terms.last_day;
  if (terms.rides > 0) {
    out.rides_left = std::max(std::int64_t{terms.rides} - order.card->rides_used, std::int64_t{0});
  }
}

result<std::vector<contract::RegisterEntry>> entries_json(
    request_context const& c, std::vector<register_entry> const& entries) {
  auto const vouchers =
      TRY(v1::voucher_states(c, contract::list_of(entries, &register_entry::voucher)));
  auto const orders = contract::list_of(
      entries, [](register_entry const& each) { return each.order.value_or(order_id{}); });
  auto const passes = TRY(await_result<std::vector<std::optional<pass_view>>>(
      [&](auto done) { c.sales.find_open_passes(orders, std::move(done)); }));
  TRY(order_history(c).catch_up_to_show());
  auto out = std::vector<contract::RegisterEntry>(entries.size());
  for (auto i = std::size_t{0}; i < entries.size(); ++i) {
    auto const& entry = entries[i];
    auto& json = out[i];
    json.register_id = register_id(entry.number);
    json.kind = enum_entry(kRegisterKinds, entry.kind);
    json.issued_at = c.local(entry.issued_at);
    if (entry.issued_by != account_id{}) json.issued_by = c.accounts.username_of(entry.issued_by);
    if (entry.kind == register_kind::pass) {
      json.state = state_of_pass(c, entry, passes[i]);
    } else {
      auto const shown = v1::voucher_json(c, entry.voucher, vouchers[i]);
      json.state = state_of_voucher(entry.voucher, vouchers[i]);
      json.code_start = voucher_name(voucher_code(c.accounts.signature(), entry.voucher));
      json.balance = contract::money(vouchers[i].balance, c.schedule.money);
      json.blocked = shown.blocked;
    }
    if (auto const order = entry.order ? c.orders.find(*entry.order) : std::nullopt) {
      add_order_facts(c, *order, json);
    }
  }
  return out;
}

// One filter for each thing that the text can mean.
result<std::vector<register_filter>> filters_for(request_context const& c, std::string_view text) {
  if (auto const voucher = parse_voucher_code(c.accounts.signature(), text)) {
    return std::vector{register_filter{.voucher = voucher}};
  }
  auto out = std::vector<register_filter>{};
  if (auto const voucher = c.accounts.imports().find_voucher(text)) {
    out.push_back({.voucher = voucher});
  }
  if (auto const pass = c.accounts.imports().find_order(import_kind::passes, text)) {
    out.push_back({.order = pass});
  }
  if (auto const number = parse_register_id(text)) out.push_back({.number = number});
  auto const order = booking_order_named(c, text, std::nullopt);
  if (!order && order.error().code != refusal_code::unknown_order) {
    return std::unexpected{order.error()};
  }
  auto const booking = order ? c.orders.find_booking(*order) : std::nullopt;
  for (auto const& each : booking.value_or(stored_booking{}).orders) {
    out.push_back({.order = each.order});
  }
  return out;
}

result<contract::RegisterPage> search_register(request_context const& c,
                                               contract::RegisterSearch const& body) {
  auto const before = body.cursor ? parse_register_id(*body.cursor) : std::nullopt;
  if (body.cursor && !before) return refuse(refusal_code::invalid_field, "cursor");
  auto filters = std::vector<register_filter>(1);
  if (body.text) filters = TRY(filters_for(c, *body.text));
  auto found = std::vector<register_entry>{};
  for (auto& filter : filters) {
    filter.before = before;
    if (body.kind) {
      filter.kind = static_cast<register_kind>(
          std::ranges::find(kRegisterKinds, std::string_view{*body.kind}) - kRegisterKinds.begin());
    }
    std::ranges::copy(TRY(read_register(c, filter, kRegisterPageSize + 1)),
                      std::back_inserter(found));
  }
  std::ranges::sort(found, std::greater{}, &register_entry::number);
  found.erase(std::ranges::unique(found, {}, &register_entry::number).begin(), found.end());
  auto out = contract::RegisterPage{};
  if (found.size() > kRegisterPageSize) {
    found.resize(kRegisterPageSize);
    out.next_cursor = register_id(found.back().number);
  }
  out.entries = TRY(entries_json(c, found));
  return out;
}

result<register_entry> entry_in_path(request_context const& c) {
  auto const number = parse_register_id(c.path());
  if (!number) return refuse(refusal_code::not_found);
  auto const found = TRY(read_register(c, {.number = number}, 1));
  if (found.empty()) return refuse(refusal_code::not_found);
  return found.front();
}

contract::RegisterLine register_line_json(request_context const& c, register_line const& line) {
  auto out =
      contract::RegisterLine{.at = c.local(line.at), .step = enum_entry(kRegisterSteps, line.step)};
  if (line.amount > minor_units{}) out.amount = contract::money(line.amount, c.schedule.money);
  if (line.order) {
    out.order_id = to_text(*line.order);
    out.booking_reference = booking_reference_of(c, *line.order);
  }
  if (line.staff != account_id{}) out.staff = c.accounts.username_of(line.staff);
  return out;
}

result<contract::RegisterDetails> get_register_entry(request_context const& c) {
  auto const entry = TRY(entry_in_path(c));
  auto out = contract::RegisterDetails{};
  out.entry = TRY(entries_json(c, {entry})).front();
  auto const booking = entry.order ? c.orders.find_booking(*entry.order) : std::nullopt;
  for (auto const& line : booking.value_or(stored_booking{}).money) {
    if (line.what == money_move::paid) out.payments.push_back(v1::money_line_json(c, line));
  }
  for (auto const& line : c.sums.read([&](sql::connection& db) {
         return history_in_register(db, entry.number, kRegisterLinesMax);
       })) {
    out.history.push_back(register_line_json(c, line));
  }
  return out;
}

command_body void_command(register_entry const& entry, account_id staff) {
  if (entry.kind != register_kind::pass) return void_voucher{entry.voucher, staff};
  return refund_tickets{.order = entry.order.value(),
                        .account = {},
                        .tickets = {},
                        .waived = fee_waiver{.staff = staff, .amount = minor_units{}}};
}

result<contract::RegisterDetails> void_register_entry(request_context const& c,
                                                      contract::Empty const&) {
  auto const command = void_command(TRY(entry_in_path(c)), c.caller);
  auto const done =
      await_result<void>([&](auto next) { c.sales.submit_operation(command, std::move(next)); });
  if (!done && row_of(done.error().code).http_status < 500) {
    return refuse(refusal_code::already_void);
  }
  TRY(done);
  return get_register_entry(c);
}

}  // namespace

void add_voucher_register_endpoints(endpoint_table& table) {
  table.add<op::searchRegister>(search_register);
  table.add<op::getRegisterEntry>(get_register_entry);
  table.add<op::voidRegisterEntry>(void_register_entry);
}

}  // namespace chepiao::api::console
