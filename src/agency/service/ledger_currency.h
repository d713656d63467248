#pragma once

#include "agency/dispatch/ids.h"
#include "platform/base/money.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

// The currency of all agency money: balances, credit limits, prices and tasks' fares. It is the
// setting money.currency, which is recorded when money first moves and is the catalog's until then.
// Nothing is ever exchanged.

namespace chepiao::agency {

// Any thread; does not block.
currency ledger_currency(api::agency_cloud const&);

// Refusal: currency_mismatch, with a text that names both currencies. Recognise it with
// is_currency_mismatch.
result<void> check_ledger_currency(api::agency_cloud const&, currency);
// The same for the tickets that this server sells, if it sells any.
result<void> check_catalog_currency(api::agency_cloud const&);
// The refusal for a payment method that does not take the ledger's currency.
refusal_id payment_currency_mismatch(currency ledger, currency accepted);
bool is_currency_mismatch(refusal const&);

// An amount of the sales engine as agency money. Refusals: as check_ledger_currency; invalid_field
// (fare: too large).
result<fine_units> to_agency_units(api::agency_cloud const&, minor_units, currency);

// To be called before funds or credit enter the ledger. May block. Refusals: storage_full,
// overloaded.
result<void> record_ledger_currency(api::agency_cloud&);

// At start-up. Money without a recorded currency is from an earlier release, and therefore CNY.
result<void> record_currency_of_old_ledger(api::agency_cloud&);

}  // namespace chepiao::agency
