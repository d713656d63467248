#include "agency/service/audit.h"

#include "agency/dispatch/codec.h"
#include "agency/dispatch/dispatcher.h"
#include "platform/base/bytes.h"
#include "platform/journal/sqlite_log.h"

namespace chepiao::api {

std::optional<std::string> flaw_of_agencies(std::filesystem::path const& data_folder) {
  auto const folder = data_folder / "agency";
  if (!std::filesystem::exists(folder / "journal.db")) {
    return std::nullopt;
  }
  try {
    auto log = journal::sqlite_log{folder};
    log.check_file();
    auto state = agency::dispatcher{};
    log.read_after(0, [&](journal::row const& row) {
      if (row.kind != journal::row_kind::data) {
        return;
      }
      for (auto const& record : agency::decode(row.payload)) {
        for (auto const& event : record.events) {
          state.apply(event, record.at);
        }
      }
    });
    return state.flaw();
  } catch (journal::corrupt_journal const& e) {
    return e.what();
  } catch (corrupt_bytes const& e) {
    return e.what();
  }
}

}  // namespace chepiao::api
