#pragma once

#include <filesystem>
#include <memory>

#include "back_office/reports/report_builder.h"
#include "back_office/reports/report_mailer.h"
#include "back_office/reports/schedule_store.h"

namespace chepiao {
class identity;
}

namespace chepiao::reports {

// The reports and their mail schedules, wired to the server's stores. The arguments outlive it.
struct report_service {
  report_service(reporting_store& sums,
                 reporting_store& board,
                 back_office_db&,
                 identity const&,
                 live_catalog&,
                 outbound::letter_box* mail,
                 clock const&,
                 rng&,
                 std::filesystem::path scratch_folder);

  std::filesystem::path const scratch;
  report_builder builder;
  schedule_store schedules;
  report_mailer mailer;
  std::shared_ptr<void> const catalog_changes;  // records past departures before each
};

}  // namespace chepiao::reports
