// Staff read the audit log, and create checkpoints of it.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string_view>

#include "contract/maintenance.h"
#include "identity/audit_log/audit_search.h"
#include "identity/audit_log/checkpoint.h"
#include "identity/audit_log/logbook.h"
#include "platform/text/hex.h"
#include "platform/text/text.h"
#include "sales/command/refusals.h"
#include "server/console/audit/audit_action.h"
#include "server/console/endpoints.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api::console {
namespace {

contract::LogbookEntry stored_entry_json(request_context const& c, logbook_entry const& entry) {
  return {.number = entry.number,
          .at = c.local(entry.at),
          .who = c.accounts.username_of(entry.who).value_or(""),
          .peer = entry.peer,
          .what = entry.what,
          .asked = entry.asked,
          .status = entry.status,
          .outcome = entry.outcome};
}

contract::LogbookPage stored_entries(request_context const& c,
                                     contract::GetLogbookQuery const& query) {
  auto const before = query.cursor.value_or(std::numeric_limits<std::int64_t>::max());
  auto const limit = query.limit.as<std::size_t>();
  auto out = contract::LogbookPage{};
  for (auto const& each : c.audit_log.read(before.as<std::uint64_t>(), limit)) {
    out.entries.push_back(stored_entry_json(c, each));
  }
  if (out.entries.size() == limit) out.next_cursor = out.entries.back().number;
  return out;
}

// Narrows the search to all orders of a booking. False if there is no such booking.
result<bool> filter_by_booking(request_context const& c, std::string_view named, audit_query& out) {
  auto const id = booking_order_named(c, named, std::nullopt);
  if (!id && id.error().code == refusal_code::unknown_order) return false;
  auto const booking = c.orders.find_booking(TRY(id));
  if (!booking) return false;
  for (auto const& each : booking->orders) {
    out.mentions.push_back(to_text(each.order));
    out.mentions.push_back(to_text(reference_of(each.order)));
  }
  // The request that made the booking began a little earlier.
  out.from = booking->orders.front().created_at - std::chrono::hours{1};
  return true;
}

result<contract::LogbookPage> read_audit_log(request_context const& c,
                                             contract::GetLogbookQuery const& query) {
  if (!query.view && !query.user && !query.order && !query.day) return stored_entries(c, query);
  TRY(order_history(c).catch_up_to_show());
  auto const has_reads = query.view && *query.view == "all";
  auto search = audit_query{.before = query.cursor.value_or(0).as<std::uint64_t>(),
                            .limit = query.limit.as<std::size_t>(),
                            .accepts =
                                [&](logbook_entry const& each) {
                                  return has_reads || !audit_action{c, each}.is_routine();
                                },
                            .joins_entries = true};
  auto out = contract::LogbookPage{};
  if (query.user) {
    search.who = c.accounts.account_named(trimmed(*query.user));
    if (!search.who) return out;
  }
  if (query.order) {
    auto const exists = TRY(filter_by_booking(c, trimmed(*query.order), search));
    if (!exists) return out;
  }
  if (query.day) {
    search.from = c.schedule.day_start(*query.day);
    search.until = c.schedule.day_start(*query.day + 1);
  }
  auto found = search_audit_log(c.data_folder, search);
  for (auto const& each : found.entries) {
    auto const& before = found.snapshots[each.number];
    auto const action = audit_action{c, each, before};
    auto& shown = out.entries.emplace_back(stored_entry_json(c, each));
    shown.text_zh = action.sentence(language::zh);
    shown.text_en = action.sentence(language::en);
    shown.before = contract::unless_empty(before);
    shown.booking = action.booking_reference();
  }
  if (found.next > 0) out.next_cursor = found.next;
  return out;
}

result<contract::LogbookCheckpoint> get_audit_checkpoint(request_context const& c) {
  return contract::LogbookCheckpoint{
      .checkpoint = c.audit_log.checkpoint(),
      .public_key = to_hex(checkpoint_key(c.accounts.logbook_key()))};
}

}  // namespace

void add_audit_log_endpoints(endpoint_table& table) {
  table.add<op::getLogbook>(read_audit_log);
  table.add<op::getLogbookCheckpoint>(get_audit_checkpoint);
}

}  // namespace chepiao::api::console
