#include "agency/host/notice_queues.h"

#include <algorithm>
#include <array>
#include <limits>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "agency/host/pnr_records.h"
#include "agency/host/queue_records.h"
#include "platform/base/enum_table.h"
#include "platform/text/amount_text.h"
#include "sales/read_model/order_store.h"

namespace chepiao::host {
namespace {

struct queue_of_notice {
  notice_kind kind;
  std::string_view queue;
  std::string_view why;
};

constexpr auto kNoticeQueues = std::to_array<queue_of_notice>({
    {notice_kind::moved, "SC", "MOVED TO ANOTHER TRAIN"},
    {notice_kind::refunded, "SC", "TRAIN CANCELLED, REFUNDED"},
    {notice_kind::hold_ended, "SC", "TRAIN CANCELLED, SEATS RELEASED"},
    {notice_kind::waitlist_granted, "KK", "WAITLIST CONFIRMED"},
    {notice_kind::waitlist_ended, "TC", "WAITLIST ENDED WITHOUT SEATS"},
    {notice_kind::reseated, "SC", "OTHER SEATS"},
    {notice_kind::waived, "RE", "REFUNDED BY STAFF"},
    {notice_kind::schedule_changed, "SC", "SCHEDULE CHANGED"},
    {notice_kind::delayed, "SC", "TRAIN DELAYED"},
    {notice_kind::platform_changed, "SC", "PLATFORM CHANGED"},
    {notice_kind::connection_missed, "SC", "CONNECTION MISSED"},
    {notice_kind::not_running, "SC", "TRAIN OR STOP CANCELLED"},
    {notice_kind::running_again, "SC", "TRAIN RUNNING AGAIN"},
});
static_assert(covers_enum(kNoticeQueues, &queue_of_notice::kind));

constexpr auto kNoticesAtOnce = std::size_t{100};

// Newest first. The queues could not hold older ones.
std::vector<notice> unqueued_notices(order_store& orders, account_id account, std::int64_t heard) {
  auto out = std::vector<notice>{};
  auto before = std::numeric_limits<std::int64_t>::max();
  while (out.size() < queue_records::kQueueMax) {
    auto const some = orders.notices_of(account, before, kNoticesAtOnce);
    std::ranges::copy_if(some, std::back_inserter(out),
                         [&](notice const& each) { return each.number > heard; });
    if (some.size() < kNoticesAtOnce || some.back().number <= heard) break;
    before = some.back().number;
  }
  return out;
}

std::string queue_reason(notice const& what) {
  auto why = std::string{enum_entry(kNoticeQueues, what.kind).why};
  if (what.kind == notice_kind::waived && what.amount > minor_units{}) {
    return fmt::format("{}  {} {}", why, what.money.text(), amount_text(what.amount, what.money));
  }
  if (what.kind != notice_kind::delayed || what.delay > seconds{0}) return why;
  return what.delay < seconds{0} ? "TRAIN LEAVES EARLY" : "TRAIN ON TIME AGAIN";
}

// The passengers whom a notice is about: those in the new order of a move, those of the refunded
// tickets, or else those who still travel.
std::vector<passenger_id> concerned_passengers(order_store& orders, notice const& what) {
  auto const is_move = what.kind == notice_kind::moved && what.other;
  auto const order = orders.find(is_move ? *what.other : what.order).value_or(stored_order{});
  auto const named = what.tickets.any() ? what.tickets : ~order.refunded;
  auto out = std::vector<passenger_id>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (is_move || named.has(i)) out.push_back(order.tickets[i].passenger);
  }
  return out;
}

// All of the booking's PNRs if the notice does not show whom it is about.
std::vector<pnr> concerned_pnrs(order_store& orders, pnr_records& records, notice const& what) {
  auto const order = orders.find(what.order);
  auto out = records.of_order(order ? order->booking : what.order);
  if (out.size() < 2) return out;
  auto const passengers = concerned_passengers(orders, what);
  std::erase_if(out, [&](pnr const& each) {
    return !passengers.empty() && std::ranges::none_of(each.text.people, [&](person const& who) {
      return std::ranges::count(passengers, who.id) > 0;
    });
  });
  return out;
}

}  // namespace

void queue_notices(order_store& orders,
                   pnr_records& records,
                   queue_records& queues,
                   account_id account) {
  auto const fresh = unqueued_notices(orders, account, queues.heard(account));
  if (fresh.empty()) return;
  auto items = std::vector<queued_notice>{};
  for (auto const& each : fresh | std::views::reverse) {
    for (auto const& affected : concerned_pnrs(orders, records, each)) {
      items.push_back({.notice = each.number,
                       .office = affected.office,
                       .item = {.queue = std::string{enum_entry(kNoticeQueues, each.kind).queue},
                                .pnr = affected.number,
                                .at = each.at,
                                .why = queue_reason(each)}});
    }
  }
  queues.hear(account, fresh.front().number, items);
}

}  // namespace chepiao::host
