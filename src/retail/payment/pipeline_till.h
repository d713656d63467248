#pragma once

#include <cstddef>

#include "retail/payment/till.h"
#include "sales/command/reply.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::api {

// A cashier's till that is the real engine. It outlives this.
class pipeline_till final : public payment::till {
 public:
  explicit pipeline_till(pipeline& sales) : sales_{sales} {}

  result<page> read(payment_id from) override;
  bool is_due(payment_id, std::uint32_t number) override;
  void take(payment_id, payment::money_seen const&, done) override;
  void end(payment_id, done) override;
  void settle(payment_id, std::uint32_t number, payment::payout_standing const&, done) override;
  void report(payment::brand, payment::reversal_report const&, done) override;

 private:
  result<money_under_way> ask(payment_id from, std::size_t max);

  pipeline& sales_;
};

payment::charge charge_of(open_payment_view const&);
payment::payout payout_of(payout_view);
settle_payout settlement_of(payment_id, std::uint32_t number, payment::payout_standing const&);
record_reversal reversal_command(payment::brand, payment::reversal_report const&);

}  // namespace chepiao::api
