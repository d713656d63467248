#pragma once

#include <cstdint>
#include <utility>

#include "sales/event/agency_payment.h"

// Ids of billing accounts: schools and firms that pay later, against a monthly invoice. Such an
// account pays as a reseller does (agency_payment.h), but nobody can sign in to it. The upper half
// of its id is a mark, so the journal alone tells its payments from prepaid ones.

namespace chepiao {

inline constexpr auto kBillingAccountMark = std::uint64_t{0x0B11'1ED0};

constexpr account_id billing_account_id(std::uint32_t number) {
  return account_id{kBillingAccountMark << 32U | number};
}

// The customer number that staff and the API use.
constexpr std::uint32_t billing_number_of(account_id id) {
  return static_cast<std::uint32_t>(std::to_underlying(id));
}

constexpr bool is_billing_account(account_id id) {
  return std::to_underlying(id) >> 32U == kBillingAccountMark;
}

constexpr bool is_billed_payment(payment_id id) {
  return is_billing_account(account_id{id.high}) && is_agency_payment(payment_method::counter, id);
}

}  // namespace chepiao
