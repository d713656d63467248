#pragma once

#include <string>
#include <string_view>

#include "catalog/feed/import_report.h"

// The report of an import in the forms that `chepiao import` writes.

namespace chepiao::app {

// Counts, the first findings and notes, and the remedy for each reason.
std::string summary_text(import_report const&, int presale_days);

// The content of import-report.csv: rejected and repaired rows, then notes, then ignored rows.
std::string findings_csv(import_report const&);

// Names the neutral preset that a first import chose, and the flag for China Railway's.
std::string preset_notice(std::string_view preset);

}  // namespace chepiao::app
