#include "back_office/reports/report_service.h"

#include <utility>

#include <spdlog/spdlog.h>

#include "back_office/order_notes/staff_note_keys.h"
#include "back_office/reports/past_departures.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/identity.h"

namespace chepiao::reports {
namespace {

// A failure does not hold up the new catalog, which passengers may depend on.
std::shared_ptr<void> record_past_departures(live_catalog& catalog,
                                             back_office_db& records,
                                             reporting_store& board,
                                             clock const& time) {
  return catalog.on_change([&](shared_catalog const& next) -> live_catalog::switch_over {
    try {
      // A start goes back from an import that waits to the version that was last in force.
      if (auto const replaced = catalog.current(); replaced->version < next->version) {
        past_departures{records}.record(board, replaced->schedule(), time.now());
      }
    } catch (sql::error const& e) {
      spdlog::error("past load was not recorded, and will follow the new timetable: {}", e.what());
    }
    return [] {};
  });
}

}  // namespace

report_service::report_service(reporting_store& sums,
                               reporting_store& board,
                               back_office_db& records,
                               identity const& accounts,
                               live_catalog& catalog,
                               outbound::letter_box* mail,
                               clock const& time,
                               rng& random,
                               std::filesystem::path scratch_folder)
    : scratch{std::move(scratch_folder)},
      builder{sums, board, {&records, &accounts}},
      schedules{records, staff_note_keys(accounts), random},
      mailer{{.store = schedules,
              .builder = builder,
              .catalog = catalog,
              .time = time,
              .mail = mail,
              .may =
                  [&accounts](account_id who, std::string_view permission) {
                    return accounts.access().may(who, permission_of(permission)) &&
                           !accounts.customers().is_disabled(who);
                  },
              .scratch = scratch}},
      catalog_changes{record_past_departures(catalog, records, board, time)} {}

}  // namespace chepiao::reports
