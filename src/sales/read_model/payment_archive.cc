#include "sales/read_model/payment_archive.h"

#include <exception>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "sales/command/payment_view.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

voucher_id voucher_of_booking(order_store& orders, std::optional<order_id> order) {
  auto const booking = order ? orders.find_booking(*order) : std::nullopt;
  if (!booking) return {};
  for (auto const& each : booking->orders) {
    if (each.vouchers.voucher != voucher_id{}) return each.vouchers.voucher;
  }
  return {};
}

// The engine's refusal was durable, so a store that has caught up has what it had archived by then.
template <typename Read>
result<std::invoke_result_t<Read>> read_current(payment_archive const& in, Read const& read) {
  constexpr auto kTimeout = milliseconds{2'000};
  if (!in.projected.wait_for(in.sales.figures().durable_seq, kTimeout)) {
    return refuse(in.projected.reason_for_lag());
  }
  try {
    return read();
  } catch (std::exception const& e) {
    return refuse(report_failure("reading an archived payment", e));
  }
}

result<std::optional<archive_entry>> look_up_archived(payment_archive const& in, auto const& key) {
  return read_current(in, [&] {
    auto found = in.orders.find_archived(key);
    if (found) found->voucher = voucher_of_booking(in.orders, found->what.row.pays_for);
    return found;
  });
}

// The engine refuses the copy if it has archived other payments since the lookup.
result<void> submit_archived(payment_archive const& to,
                             auto& command,
                             auto const& key,
                             refusal_id if_unknown) {
  constexpr auto kTries = 4;
  for (auto tries = 1;; ++tries) {
    auto found = TRY(look_up_archived(to, key));
    if (!found) return refuse(if_unknown);
    command.archived = std::make_shared<archive_entry const>(*std::move(found));
    auto done =
        await_result<void>([&](auto next) { to.sales.submit_operation(command, std::move(next)); });
    if (done || done.error().code != refusal_code::overloaded || tries == kTries) {
      return done;
    }
  }
}

}  // namespace

result<void> payment_archive::submit(take_payment command) const {
  return submit_archived(*this, command, command.payment, refusal_code::unknown_payment);
}

result<void> payment_archive::submit(settle_payout command) const {
  return submit_archived(*this, command, command.payment, refusal_code::unknown_payout);
}

result<void> payment_archive::submit(record_reversal command) const {
  auto const ask_engine = [&] {
    return await_result<void>([&](auto next) { sales.submit_operation(command, std::move(next)); });
  };
  if (auto const payment = command.payment) {
    command.sent_payouts = TRY(read_current(*this, [&] { return orders.sent_payouts(*payment); }));
  }
  auto done = ask_engine();
  if (auto const order = done ? std::nullopt : parse_order_id(done.error().field)) {
    command.stored_voucher =
        TRY(read_current(*this, [&] { return voucher_of_booking(orders, order); }));
    done = ask_engine();
  }
  if (done || done.error().code != refusal_code::unknown_payment) return done;
  return submit_archived(*this, command, std::string_view{command.payment_reference},
                         refusal_code::unknown_payment);
}

result<payment_view> payment_archive::find(payment_id id, account_id account, instant now) const {
  auto const found = TRY(look_up_archived(*this, id));
  if (!found || found->what.row.account != account || found->what.kept_until <= now) {
    return refuse(refusal_code::unknown_payment);
  }
  return view_of(id, found->what.row);
}

}  // namespace chepiao
