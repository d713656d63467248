#include "server/cluster/followed_wording.h"

#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "back_office/records/back_office_db.h"
#include "back_office/shop/wording_store.h"
#include "platform/db/open_database.h"

namespace chepiao::app {

followed_wording::followed_wording(std::filesystem::path const& data_folder)
    : store_{data_folder / back_office_store().name} {
  refresh();
}

void followed_wording::refresh() {
  try {
    auto db = open_reader(store_);
    if (auto const stored = wording_revision(db); stored != revision_) {
      load_wording(db);
      revision_ = stored;
    }
    is_failing_ = false;
  } catch (std::exception const& e) {  // also while a leader of an older release lacks the tables
    if (!std::exchange(is_failing_, true)) {
      spdlog::warn("the operator's languages and texts cannot be read: {}", e.what());
    }
  }
}

}  // namespace chepiao::app
