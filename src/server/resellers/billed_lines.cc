#include "server/resellers/billed_lines.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "agency/service/cloud.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/base/order_reference.h"
#include "retail/documents/other_tenders.h"
#include "sales/read_model/order_view.h"
#include "server/common/earlier_orders.h"
#include "server/v1/invoice_lines.h"

namespace chepiao::api::resellers {
namespace {

using offices::sale_posting;

// A booking with the timelines of its orders, so that it can be seen as it was at any time.
class booking_past {
 public:
  booking_past(request_context const& c, order_id booking)
      : c_{c}, booking_{c.orders.find_booking(booking).value_or(stored_booking{})} {
    constexpr auto kEntriesMax = std::size_t{5'000};
    c.reporting.read([&](sql::connection& db) {
      for (auto const& each : booking_.orders) {
        auto const found = find_indexed_order(db, each.order);
        timelines_[each.order] =
            found ? timeline_of(db, found->number, kEntriesMax) : std::vector<timeline_entry>{};
      }
    });
  }

  // A charge is stored just before its order is paid, and a refund some time after it was decided.
  instant time_of(sale_posting const& posting) const {
    auto const known = timelines_.find(posting.order);
    if (!posting.payout.empty() || known == timelines_.end()) return posting.at;
    auto const paid = std::ranges::find(known->second, timeline_kind::paid, &timeline_entry::kind);
    return paid == known->second.end() ? posting.at : paid->at;
  }

  std::vector<invoice_line> lines_at(instant at, language in) const {
    auto out = std::vector<invoice_line>{};
    for (auto const& each : booking_.orders) {
      if (auto const order = order_at(each, at)) {
        std::ranges::move(v1::lines_of(*order, c_.schedule, in), std::back_inserter(out));
      }
    }
    return out;
  }

 private:
  // Nothing if it had no tickets yet.
  std::optional<order_view> order_at(stored_order const& stored, instant at) const {
    auto order = with_earlier_tax(view_of(stored), c_.earlier_rates, c_.schedule);
    for (auto const& each : timelines_.at(stored.order)) {
      if (each.at <= at) continue;
      using enum timeline_kind;
      if (each.kind == paid || each.kind == granted || each.kind == change_completed ||
          each.kind == extras_completed) {
        return std::nullopt;
      }
      if (each.kind == refunded || each.kind == changed || each.kind == extras_changed ||
          each.kind == infant_added) {
        order.refunded &= ~each.tickets;
        order.changed &= ~each.tickets;
      } else if (each.kind == card_refunded) {
        order.status = order_status::ticketed;
      } else if (each.kind == compensated) {
        std::erase_if(order.compensated,
                      [&](auto const& part) { return each.tickets.has(part.ticket); });
      }
    }
    for (auto const& line : booking_.money) {
      if (line.order == order.order && line.what == money_move::returned && line.at > at) {
        order.returned = order.returned - line.amount;
      }
    }
    return order;
  }

  request_context const& c_;
  stored_booking booking_;
  std::map<order_id, std::vector<timeline_entry>> timelines_;
};

std::vector<invoice_line> lines_added(std::vector<invoice_line> after,
                                      std::span<invoice_line const> before) {
  auto gone = std::vector<invoice_line>{};
  for (auto const& each : before) {
    if (auto const same = std::ranges::find(after, each); same != after.end()) {
      after.erase(same);
    } else {
      gone.push_back(each);
    }
  }
  for (auto& each : gone) {
    each.gross = minor_units{} - each.gross;
    each.net = minor_units{} - each.net;
    auto const changed = std::ranges::find_if(after, [&](invoice_line const& other) {
      return std::tie(other.text, other.country, other.own_permille) ==
             std::tie(each.text, each.country, each.own_permille);
    });
    if (changed == after.end()) continue;
    each.gross += changed->gross;
    each.net += changed->net;
    after.erase(changed);
  }
  std::ranges::move(after, std::back_inserter(gone));
  return gone;
}

invoice_line other_tender_line(minor_units amount, language in) {
  auto const is_deduction = amount < minor_units{};
  return {.text = invoice_text(
              is_deduction ? "invoice.paid_otherwise" : "invoice.refunded_otherwise", in),
          .gross = amount,
          .net = amount,
          .own_permille = 0,
          .product = std::string{kOtherTenderProduct}};
}

// `first` is the booking's first posting of the month, and `last` the month's last of any booking.
std::vector<invoice_line> billed_lines_of_booking(request_context const& c,
                                                  sale_posting const& first,
                                                  sale_posting const& last,
                                                  language in) {
  auto const past = booking_past{c, first.booking};
  auto const postings = c.agencies->back.file.read([&](sql::connection& db) {
    return offices::postings_of(db, first.customer, offices::payer_kind::billing_account);
  });
  auto begin = std::optional<instant>{};
  auto end = past.time_of(first);
  auto unexplained = minor_units{};
  for (auto const& each : postings) {
    if (each.user != first.user || each.booking != first.booking) continue;
    if (std::tie(each.at, each.number) < std::tie(first.at, first.number)) {
      begin = past.time_of(each);
    } else if (each.at <= last.at) {
      end = past.time_of(each);
      unexplained += each.amount;
    }
  }
  auto const before = past.lines_at(begin.value_or(past.time_of(first) - milliseconds{1}), in);
  auto out = lines_added(past.lines_at(end, in), before);
  for (auto const& each : out) unexplained = unexplained - each.gross;
  if (unexplained != minor_units{}) out.push_back(other_tender_line(unexplained, in));
  for (auto& each : out) each.booking = to_text(reference_of(first.booking));
  return out;
}

}  // namespace

std::vector<invoice_line> billed_lines(request_context const& c,
                                       std::span<sale_posting const> postings,
                                       language in) {
  auto out = std::vector<invoice_line>{};
  auto seen = std::set<order_id>{};
  for (auto const& each : postings) {
    if (!seen.insert(each.booking).second) continue;
    std::ranges::move(billed_lines_of_booking(c, each, postings.back(), in),
                      std::back_inserter(out));
  }
  return out;
}

}  // namespace chepiao::api::resellers
