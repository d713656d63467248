#pragma once

#include <optional>
#include <string>

#include "catalog/timetable/timetable.h"
#include "retail/payment/provider.h"
#include "sales/command/reply.h"
#include "server/common/json_body.h"

namespace chepiao::api {

// A payment as its buyer sees it; with the way to pay where one was just opened.
std::string payment_text(timetable const&,
                         payment_view const&,
                         std::optional<payment::way_to_pay> const& = std::nullopt);

// The JSON object that says where to pay: a page to open, or a QR code.
std::string way_text(payment::way_to_pay const&);

// The optional field `device` of a request to pay.
result<payment::buyer::device> read_payer_device(json_fields const&);

}  // namespace chepiao::api
