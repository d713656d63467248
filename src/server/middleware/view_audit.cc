#include "server/middleware/view_audit.h"

#include <cstddef>
#include <utility>

namespace chepiao::api {
namespace {

// Beyond it views are logged each time.
constexpr auto kViewersMax = std::size_t{1024};

}  // namespace

void view_audit::record(logbook_entry const& entry, catalog_version version) {
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(logged_at_, [&](auto const& each) { return each.second + kInterval <= entry.at; });
  auto key = viewer{entry.who, entry.peer, entry.what, entry.outcome, version};
  if (logged_at_.contains(key)) {
    return;
  }
  log_.write(entry);
  if (logged_at_.size() < kViewersMax) {
    logged_at_.emplace(std::move(key), entry.at);
  }
}

}  // namespace chepiao::api
