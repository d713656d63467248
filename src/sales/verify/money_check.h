#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "sales/event/record.h"
#include "sales/verify/findings.h"
#include "sales/verify/voucher_check.h"

namespace chepiao {

// Each payment is received once, pays for one order in the same record or goes back whole, and no
// more of it goes back than came.
class money_check {
 public:
  void begun(payment_begun const&, findings&);
  void received(payment_received const&, findings&);
  void captured(payment_captured const&, findings&);
  void redeemed(voucher_redeemed const&, findings&);
  void ended(payment_ended const&, findings&);
  void paid_out(payout_settled const&, findings&);
  void reversed(reversal_recorded const&, findings&);
  void forgotten(payments_forgotten const&, instant at, findings&);
  // Both also check that the event has the payment's state as its history gives it.
  void archived(payments_archived const&, findings&);
  // A recalled order's payment is restored however old it is.
  void restored(payment_restored const&, instant at, bool is_recalled, findings&);
  void recalled(order_recalled const&, findings&);
  // It moves no more than its counter payments have left. Without any, it is taken on trust.
  void corrected(tender_corrected const&, findings&);
  // Each part goes to the payment that it names, which gets back at most what it brought. Only a
  // void voucher's part may go to another voucher.
  void routed(refund_route const&, bool is_recalled, voucher_check const&, findings&);
  // The books add up, and nobody is owed less than nothing.
  void closed(day_closed const&, findings&);
  void reopen_days() { last_closed_.reset(); }
  void record_ends(findings&);
  void sweep(instant now);  // drops forgotten payments

  static auto members(auto& self) {
    auto& [payments, last_closed, expected_capture] = self;
    return std::tie(payments, last_closed, expected_capture);
  }

 private:
  enum class state : std::uint8_t { open, received, ended, forgotten };
  struct payment {
    payment_method method{};
    std::int64_t amount = 0;
    std::int64_t paid_out = 0;
    // Settled payouts, with what the provider sent of each.
    std::map<std::uint16_t, std::int64_t> payouts;
    // Reversals by reference, with what the buyer has of each.
    std::map<std::string, std::int64_t> reversals{};
    bool was_covered = false;  // a payout was reduced because of reversals
    state is = state::open;
    bool goes_back = false;
    instant forgotten_at{};  // of an archived one: when it will be
    bool is_archived = false;
    std::int64_t routed = 0;  // by refunds with a route, and as excess
    voucher_id voucher{};
  };
  struct expected {
    order_id order;
    payment_method method{};
    std::int64_t amount = 0;
    bool is_opening = false;
  };
  payment* find(payment_id, findings&);
  static payment from_copy(archived_payment const&);
  static bool is_over(payment const&);
  static bool matches(payment const&, payment_row const&);

  std::map<payment_id, payment> payments_;
  std::optional<service_day> last_closed_;
  std::optional<expected> expected_;  // what was received has to pay for this
};

}  // namespace chepiao
