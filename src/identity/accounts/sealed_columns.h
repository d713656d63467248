#pragma once

#include <array>
#include <string_view>

namespace chepiao {

// A column of sealed values: each is sealed for {"table.column", key}.
struct sealed_column {
  std::string_view table;
  std::string_view key;  // an integer that names the row
  std::string_view column;
  std::string_view cell;  // "table.column"
  std::string_view cell_key = key;  // the column with the key that it is sealed for
};

// All there are: these are sealed anew when the keys are exchanged. What is missing here stays
// readable, but with the old key.
inline constexpr auto kSealedColumns = std::to_array<sealed_column>({
    {"accounts", "id", "email", "accounts.email"},
    // Before `travellers`, into which these rows move at any time.
    {"pending_travellers", "row_no", "name", "travellers.name", "passenger"},
    {"pending_travellers", "row_no", "number", "travellers.number", "passenger"},
    {"travellers", "passenger", "name", "travellers.name"},
    {"travellers", "passenger", "number", "travellers.number"},
    {"proofs", "number", "email", "proofs.email"},
    {"invitations", "number", "email", "invitations.email"},
    {"factors", "account", "secret", "factors.secret"},
    {"sessions", "id", "visitor", "sessions.visitor"},
    {"last_sign_ins", "account", "address", "last_sign_ins.address"},
    {"phones", "account", "number", "phones.number"},
    {"invoices", "number", "content", "invoices.content"},
    {"notification_channels", "id", "settings", "notification_channels.settings"},
});

// The other BLOB columns.
inline constexpr auto kUnsealedBlobs = std::to_array<std::string_view>(
    {"accounts.email_key", "accounts.hash", "accounts.salt", "clients.secret", "factor_codes.code",
     "linked_accounts.who", "proofs.code", "proofs.id", "proofs.link", "sessions.refresh",
     "tokens.token", "invitations.email_key", "invitations.token"});

}  // namespace chepiao
