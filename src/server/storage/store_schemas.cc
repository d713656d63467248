#include "server/storage/store_schemas.h"

#include <span>

#include "agency/directory/record_file.h"
#include "agency/host/host_file.h"
#include "agency/service/trace_file.h"
#include "agency/tasks/schema.h"
#include "back_office/records/back_office_db.h"
#include "identity/accounts/identity_db.h"
#include "identity/audit_log/logbook.h"
#include "notify/outbox/letter_rows.h"
#include "platform/base/clock.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "retail/waiting_room/hall_records.h"
#include "retail/watch/watch_records.h"
#include "server/event_relay/cursor_store.h"

namespace chepiao::app {
namespace {

template <typename Store, typename... Arguments>
void open_and_close(Arguments&&... arguments) {
  [[maybe_unused]] auto const store = Store{std::forward<Arguments>(arguments)...};
}

}  // namespace

// A store that is missing here makes a copy fail, because only one side then has its tables.
void upgrade_databases(std::filesystem::path const& folder, key_ring const& keys) {
  auto time = system_clock{};
  auto random = system_rng{};
  auto const agency = folder / "agency";
  create_directories(agency);
  open_identity_writer(folder / "identity.db", keys.fingerprint);
  outbound::open_letter_writer(folder / "outbox.db");
  bureau::open_bureau(agency / "bureau.db", false);
  open_and_close<logbook>(folder, keys.logbook);
  open_and_close<hall_database>(folder);
  open_and_close<watch_records>(folder);
  open_and_close<back_office_db>(folder);
  open_and_close<event_stream::cursor_store>(folder);
  open_and_close<offices::record_file>(folder, hmac_sha256(keys.agency, bytes_of("offices")), time,
                                       random,
                                       std::span{keys.ciphers}.first(keys.ciphers.size() - 1));
  open_and_close<api::cloud::trace_file>(agency, cipher{keys.agency, random});  // reads no value
  open_and_close<host::host_file>(folder);
}

}  // namespace chepiao::app
