#pragma once

#include "sales/event/ledger_account.h"
#include "sales/event/payment_row.h"

namespace chepiao {

// The account that money of a payment comes from, and goes back to.
constexpr ledger_account source_of(payment_method method) {
  switch (method) {
    case payment_method::sandbox:
      return ledger_account::sandbox;
    case payment_method::alipay:
      return ledger_account::alipay;
    case payment_method::wechat_pay:
      return ledger_account::wechat_pay;
    case payment_method::stripe:
      return ledger_account::stripe;
    case payment_method::counter:
      return ledger_account::counter;
    case payment_method::balance:
      return ledger_account::balances;
    case payment_method::voucher:
      return ledger_account::vouchers;
  }
  return ledger_account::sandbox;
}

}  // namespace chepiao
