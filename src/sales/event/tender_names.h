#pragma once

#include <string_view>

#include "sales/event/tender.h"

// The codes and names of the built-in tenders.

namespace chepiao {

constexpr auto kCashCode = std::string_view{"cash"};
constexpr auto kCardCode = std::string_view{"card"};
// Names an agency's funds where a refund is shown. No payment records it, and no operator's tender
// can have it.
constexpr auto kAgencyFundsCode = std::string_view{"agency.funds"};
// Likewise, for a billing account.
constexpr auto kOnAccountCode = std::string_view{"billing.account"};

constexpr bool is_account_tender(std::string_view code) {
  return code == kAgencyFundsCode || code == kOnAccountCode;
}

// Whether the operator has named the tender with this stored code.
constexpr bool is_operator_tender(std::string_view code) {
  return !code.empty() && code != kCardCode;
}

// The code in the API, where cash has one too.
inline std::string_view public_code(counter_tender const& tender) {
  return tender.is_cash() ? kCashCode : std::string_view{tender.code};
}

inline std::string_view tender_title(counter_tender const& tender, bool is_chinese) {
  if (tender.is_cash()) return is_chinese ? "现金" : "Cash";
  if (tender.code == kCardCode) return is_chinese ? "银行卡" : "Card";
  if (tender.code == kAgencyFundsCode) return is_chinese ? "代理账户余额" : "Agency account";
  if (tender.code == kOnAccountCode) return is_chinese ? "挂账" : "On account";
  return tender.name.empty() ? tender.code : tender.name;
}

}  // namespace chepiao
