#pragma once

#include <string>
#include <string_view>

#include "retail/payment/chinese.h"
#include "retail/payment/provider.h"

namespace chepiao::payment {

// The report of a refund that staff have made on Alipay's or WeChat Pay's merchant platform.
// `transaction` and `refund` are the provider's numbers of the payment and the refund.
inline reversal_report platform_refund(payment_id payment,
                                       std::string_view transaction,
                                       std::string_view refund,
                                       minor_units amount) {
  return {.payment_reference = std::string{transaction},
          .payment = payment,
          .money = kYuan,
          .what = {.kind = reversal_kind::external_refund,
                   .state = reversal_state::completed,
                   .reference = std::string{refund.empty() ? transaction : refund},
                   .amount = amount}};
}

}  // namespace chepiao::payment
