#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "identity/audit_log/logbook_chain.h"
#include "platform/crypto/ed25519.h"

namespace chepiao {

// A signed line that says where a logbook ended. Each seal covers all entries before it, so whoever
// keeps the line can show later that one of them was changed or cut off, whatever else was made
// anew. "CL1-17-SEAL-SIGNATURE", both in hex.
std::string checkpoint_of(digest256 const& logbook_key, book_end const&);
// Nothing for anything else than a line signed by that logbook. Spaces around it do not matter.
std::optional<book_end> read_checkpoint(ed25519::public_key const&, std::string_view line);
ed25519::public_key checkpoint_key(digest256 const& logbook_key);

}  // namespace chepiao
