#pragma once

#include "back_office/reporting/reporting_fold.h"

namespace chepiao {

// The fold that keeps the tables of departure_rows.h.
fold_definition departure_fold_definition();

}  // namespace chepiao
