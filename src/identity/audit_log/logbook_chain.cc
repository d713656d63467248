#include "identity/audit_log/logbook_chain.h"

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao {

digest256 seal_of(digest256 const& key, digest256 const& before, logbook_entry const& e) {
  auto text = byte_writer{};
  text.put_bytes(before);
  text.put(e.number);
  text.put(std::int64_t{e.at.time_since_epoch().count()});
  text.put(e.who);
  text.put_text(e.peer);
  text.put_text(e.what);
  text.put_text(e.asked);
  text.put(std::int32_t{e.status});
  text.put_text(e.outcome);
  return hmac_sha256(key, text.bytes());
}

}  // namespace chepiao
