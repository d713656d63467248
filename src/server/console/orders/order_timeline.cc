#include <algorithm>
#include <bit>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "back_office/order_index/timeline.h"
#include "back_office/order_notes/staff_commands.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/text/json_text.h"
#include "server/common/payment_names.h"
#include "server/common/waiver_names.h"
#include "server/console/orders/order_console.h"
#include "server/console/orders/staff_order_text.h"

namespace chepiao::api::admin::order_console {
namespace {

constexpr auto kTimelineEntriesMax = std::size_t{500};

// The staff member who did for the customer what the customer could have done alone.
account_id acting_staff(back_office_db& records, order_id order, timeline_entry const& e) {
  using enum timeline_kind;
  if (e.kind != held && e.kind != cancelled && e.kind != refunded && e.kind != changed &&
      e.kind != change_completed) {
    return {};
  }
  auto const commanded = e.kind == changed ? e.other.value_or(order) : order;
  return staff_of_command(records, commanded, e.seq).value_or(account_id{});
}

void append_ticket_ids(std::string& out, order_id order, std::uint64_t tickets) {
  out += ",\"ticket_ids\":[";
  for (auto left = tickets; left != 0; left &= left - 1) {
    out += left == tickets ? "" : ",";
    auto const index = static_cast<std::uint8_t>(std::countr_zero(left));
    append_quoted(out, to_text(ticket_id{.order = order, .index = index}));
  }
  out += ']';
}

void append_entry(std::string& out,
                  context const& with,
                  stored_order const& order,
                  timeline_entry const& e) {
  out += "{\"at\":";
  append_time(out, e.at, with.text.schedule.operator_offset(e.at));
  out += ",\"kind\":";
  append_quoted(out, name_of(e.kind));
  out += ",\"staff\":";
  append_staff(out, with.text.people,
               e.staff != account_id{} ? e.staff : acting_staff(with.records, order.order, e));
  for (auto const& [name, amount] : {std::pair{",\"amount\":", e.amount}, {",\"fee\":", e.fee}}) {
    if (amount != minor_units{}) {
      out += name;
      append_money(out, amount, order.money);
    }
  }
  if (e.method) {
    out += ",\"method\":";
    append_quoted(out, name_of(*e.method));
  }
  if (e.other) {
    out += R"(,"other_order":{"order_id":)";
    append_quoted(out, to_text(*e.other));
    out += ",\"reference\":";
    append_quoted(out, to_text(reference_of(*e.other)));
    out += '}';
  }
  if (e.tickets != 0) {
    append_ticket_ids(out, order.order, e.tickets);
  }
  if (e.cause != refund_cause::asked) {
    out += e.cause == refund_cause::waived ? R"(,"cause":"waived")" : R"(,"cause":"disruption")";
  }
  if (e.reason != waiver_reason::none) {
    out += ",\"reason\":";
    append_quoted(out, name_of(e.reason));
  }
  if (e.delay != seconds{0}) {
    out += ",\"delay_seconds\":";
    append_number(out, e.delay.count());
  }
  out += '}';
}

}  // namespace

outcome timeline(context& with, http::request const& request) {
  auto const order = TRY(with.order_in(request));
  auto const is_current = with.reporting.catch_up();
  auto entries = std::vector<timeline_entry>{};
  auto const indexed = with.reporting.read([&](sql::connection& db) {
    auto const found = find_indexed_order(db, order.order);
    if (found) {
      entries = timeline_of(db, found->number, kTimelineEntriesMax);
    }
    return found;
  });
  for (auto const& each : with.resends.of_order(order.order)) {
    entries.push_back(
        {.at = each.at, .kind = timeline_kind::confirmation_resent, .staff = each.staff});
  }
  std::ranges::stable_sort(entries, {}, &timeline_entry::at);

  auto out = std::string{"{\"channel\":"};
  if (indexed) {
    append_quoted(out, kChannelNames.at(std::to_underlying(indexed->channel)));
  } else {
    out += "null";
  }
  out += ",\"customer\":";
  append_customer(out, with.text.people, order.account);
  out += ",\"entries\":[";
  for (auto const& each : entries) {
    out += out.back() == '[' ? "" : ",";
    append_entry(out, with, order, each);
  }
  out += "],\"up_to_date\":";
  out += json_bool(is_current);
  return private_json(200, out + '}');
}

}  // namespace chepiao::api::admin::order_console
