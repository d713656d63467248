#pragma once

#include <string>

#include "back_office/reports/report.h"

namespace chepiao::api::admin {

// The schema Report of the API.
std::string report_json(reports::report_request const&, reports::report const&, bool up_to_date);

}  // namespace chepiao::api::admin
