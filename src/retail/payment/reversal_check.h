#pragma once

#include <string>

#include "platform/base/instant.h"
#include "retail/payment/provider.h"
#include "retail/payment/top_up_book.h"
#include "sales/read_model/order_store.h"

namespace chepiao::payment {

struct reversal_summary {
  bool agrees = true;
  std::string text;  // empty if there is nothing to report
};

// The reversals' part of the daily reconciliation. Lists those that the provider has and the ledger
// lacks, and those recorded since `since`. Those of top-ups are booked, if they are not yet. Waits
// for the provider.
reversal_summary check_reversals(provider&, brand, order_store&, top_up_book*, instant since);

}  // namespace chepiao::payment
