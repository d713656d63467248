#pragma once

#include <optional>
#include <string>

#include "catalog/timetable/timetable.h"
#include "retail/payment/provider.h"
#include "sales/command/reply.h"

namespace chepiao::api {

// A payment as its buyer sees it; with the way to pay where one was just opened.
std::string payment_text(timetable const&,
                         payment_view const&,
                         std::optional<payment::way_to_pay> const& = std::nullopt);

}  // namespace chepiao::api
