#include "agency/tasks/screenshot_requests.h"

#include "platform/db/values.h"

namespace chepiao::bureau {

std::vector<agency::terminal_id> load_screenshot_requests(sql::connection& db) {
  auto out = std::vector<agency::terminal_id>{};
  for (auto rows = db.prepare("SELECT terminal FROM screenshot_requests"); rows.step();) {
    out.push_back(value_at<agency::terminal_id>(rows, 0));
  }
  return out;
}

void store_screenshot_request(sql::connection& db, agency::terminal_id terminal) {
  run_once(db, "INSERT OR IGNORE INTO screenshot_requests VALUES (?)", terminal);
}

void erase_screenshot_request(sql::connection& db, agency::terminal_id terminal) {
  run_once(db, "DELETE FROM screenshot_requests WHERE terminal = ?", terminal);
}

}  // namespace chepiao::bureau
