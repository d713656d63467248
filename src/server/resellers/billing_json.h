#pragma once

#include <string_view>

#include "agency/directory/billing_rows.h"
#include "contract/billing_accounts.h"
#include "server/endpoint/context.h"

// Billing accounts as the API names and shows them. Every function blocks.

namespace chepiao::api::resellers {

// Refusal: not_found, with this field.
result<offices::billing_account> billing_account_numbered(request_context const&,
                                                          std::string_view number,
                                                          std::string_view field);

std::string billing_number_text(account_id);

result<contract::BillingAccountDetails> billing_details_json(request_context const&,
                                                             offices::billing_account const&);

}  // namespace chepiao::api::resellers
