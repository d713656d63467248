#include <fmt/format.h>

#include "back_office/reporting/reporting_file.h"
#include "platform/base/io.h"
#include "platform/db/remove_with_wal.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/open_journal.h"
#include "sales/event/record.h"
#include "sales/read_model/order_store.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/archive_check.h"
#include "server/storage/data_folder.h"
#include "server/storage/node_folder.h"
#include "server/storage/store_check.h"

namespace chepiao::app {
namespace {

void erase_read_models(std::filesystem::path const& folder) {
  order_store::erase_files(folder);
  remove_with_wal(folder / kReportingFile);
  remove_with_wal(folder / kSumsFile);
}

// A file that is missing would be taken from a base, which may have the same fault.
void empty_read_models(std::filesystem::path const& folder) {
  erase_read_models(folder);
  if (!journal::base_folder{folder / journal::kArchiveFolder}.is_empty()) {
    system_io{}.write_atomic(folder / "store.db", {});
    system_io{}.write_atomic(folder / kReportingFile, {});
    system_io{}.write_atomic(folder / kSumsFile, {});
  }
}

// Returns the number of records.
std::uint64_t fold_orders(journal::log& log, std::filesystem::path const& folder) {
  auto orders = order_store{folder};
  auto batches = std::vector<order_store::batch>{};
  auto records = std::uint64_t{0};
  constexpr auto kBatchesPerTransaction = std::size_t{256};
  auto const flush = [&] {
    orders.apply(batches);
    batches.clear();
  };
  log.read_after(0, [&](journal::row const& row) {
    auto decoded =
        row.kind == journal::row_kind::data ? decode(row.payload) : std::vector<record>{};
    records += decoded.size();
    batches.push_back({.seq = row.seq,
                       .records = std::make_shared<std::vector<record> const>(std::move(decoded))});
    if (batches.size() == kBatchesPerTransaction) {
      flush();
    }
  });
  flush();
  return records;
}

}  // namespace

int rebuild(rebuild_arguments const& arguments) {
  auto const folder = data_folder{arguments.data};
  if (is_node_folder(folder.path())) {
    empty_read_models(folder.path());
    fmt::print("the read models are removed; the node rebuilds them when it starts\n");
    return kDone;
  }
  require_stores(folder.path());
  if (!std::filesystem::exists(folder.journal())) {
    fmt::print("there is no journal, and nothing to rebuild\n");
    return kDone;
  }
  auto const opened = journal::open_journal(folder.path());
  auto& log = *opened;
  require_segments(log, "Nothing was changed");
  empty_read_models(folder.path());  // the next start rebuilds the reports
  auto records = std::uint64_t{0};
  try {
    records = fold_orders(log, folder.path());
  } catch (...) {  // so that the next start can take them from a base
    erase_read_models(folder.path());
    throw;
  }
  fmt::print("rebuilt the order store from {} rows with {} records\n", log.end().seq, records);
  return kDone;
}

}  // namespace chepiao::app
