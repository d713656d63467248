#pragma once

#include <optional>
#include <vector>

#include "back_office/compensation/claim_service.h"
#include "contract/compensation.h"
#include "server/endpoint/endpoint_table.h"

// A booking's compensation and delay certificates, for its buyer and for staff, who give no
// `owner`. All functions block.

namespace chepiao::api::v1 {

// The booking in the path, with all that was acknowledged. Refusals: as booking_in_path().
result<compensation::assessed_booking> assessed_in_path(request_context const&,
                                                        compensation::claim_service const&,
                                                        std::optional<account_id> owner);

// Passengers who share a journey and its outcome are listed together.
contract::Compensation compensation_json(request_context const&,
                                         compensation::assessed_booking const&);

result<contract::Compensation> claim_compensation(request_context const&,
                                                  compensation::claim_service&,
                                                  std::optional<account_id> owner,
                                                  contract::CompensationClaim const&);

// Of the journey that the route's second placeholder names. Refusal: no_late_journey.
async_result<http::response> delay_certificate(request_context const&,
                                               compensation::claim_service const&,
                                               std::optional<account_id> owner,
                                               contract::DelayCertificateQuery const&);

void add_compensation_endpoints(endpoint_table&, compensation::claim_service&);

}  // namespace chepiao::api::v1
