#pragma once

namespace chepiao {
class back_office_db;
class identity;
}  // namespace chepiao

namespace chepiao::reports {

// What the staff report needs beside the sums. Without them it has only what the journal itself
// attributes to staff, and shows account ids. The load report reads past_departures from `records`.
struct staff_sources {
  back_office_db* records = nullptr;
  identity const* accounts = nullptr;
};

}  // namespace chepiao::reports
