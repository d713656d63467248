#pragma once

#include <string>

#include "platform/base/money.h"

namespace chepiao {

// A way to pay staff, such as cash, the operator's card terminal or a meal voucher.
struct counter_tender {
  std::string code{};  // empty: cash
  std::string name{};  // as the operator wrote it; empty for cash and card

  bool is_cash() const { return code.empty(); }
  friend bool operator==(counter_tender const&, counter_tender const&) = default;
};

// An amount of one tender.
struct tender_share {
  counter_tender tender;
  minor_units amount{};
  friend bool operator==(tender_share const&, tender_share const&) = default;
};

}  // namespace chepiao
