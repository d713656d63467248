#pragma once

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/offer/rules.h"
#include "sales/inventory/admission.h"

namespace chepiao {

// Whether quotas let somebody have free seats of a departure.
struct quota_question {
  admission_policy const* policy = nullptr;  // null: whoever comes has what is free
  sale_request sale{};                       // but for the stretch
};
quota_question quota_for(
    selling_rules const&, service const&, departure_id, sales_channel, instant now);

}  // namespace chepiao
