#include "server/v1/credit_note_job.h"

#include <cstddef>
#include <cstdint>
#include <limits>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/failure.h"
#include "sales/read_model/order_view.h"

namespace chepiao::api::v1 {
namespace {

// False if nothing of its order was refunded or changed.
bool correct_invoice(invoice_issuer const& issuer,
                     order_store& store,
                     paper_invoice const& invoice) {
  auto const order = store.find(parse_order_id(invoice.order).value_or(order_id{}));
  if (!order || (order->refunded.empty() && order->returned == minor_units{})) return false;
  auto booking = store.find_booking(order->order).value_or(stored_booking{});
  auto orders = std::vector<order_view>{};
  for (auto& each : booking.orders) {
    // The store may lag, and the invoice of an order that it shows as unpaid must stay.
    if (was_ticketed(each.status)) orders.push_back(view_of(std::move(each)));
  }
  // `not_allowed`: a change that is older than the retention period gets no first invoice.
  if (auto const done = issuer.settle(orders, std::nullopt);
      !done && done.error().code != refusal_code::not_allowed) {
    throw std::runtime_error{std::string{row_of(done.error().code).wire_code}};
  }
  return true;
}

}  // namespace

std::string issue_credit_notes(invoice_issuer const& issuer,
                               order_store& store,
                               std::stop_token const& stop) {
  constexpr auto kBatch = std::size_t{200};
  auto const oldest =
      (std::stoi(to_text(issuer.schedule.today(issuer.now))) - 1) * kInvoicesPerYear;
  auto checked = std::size_t{0};
  auto failed = std::size_t{0};
  for (auto before = std::numeric_limits<std::int64_t>::max(); !stop.stop_requested();) {
    auto batch = issuer.stored.latest(before, kBatch);
    std::erase_if(batch, [&](kept_invoice const& each) { return each.position < oldest; });
    if (batch.empty()) break;
    before = batch.back().position;
    for (auto const& kept : batch) {
      try {
        auto const each = read_kept({kept}).front();
        if (each.what == paper_invoice::kind::invoice && correct_invoice(issuer, store, each)) {
          ++checked;
        }
      } catch (std::exception const& e) {
        report_failure("correcting invoice " + kept.number, e);
        ++failed;
      }
    }
  }
  if (failed > 0) {
    throw std::runtime_error{fmt::format("invoices that could not be corrected: {}", failed)};
  }
  return fmt::format("invoices with refunds or changes: {}", checked);
}

}  // namespace chepiao::api::v1
