#pragma once

#include "agency/directory/api_config.h"
#include "platform/crypto/cipher.h"
#include "platform/db/sql.h"

// Storage of the API keys' default callback URLs in agency.db. They are encrypted, because a URL
// often carries a token. Throws sql::error, corrupt_bytes.

namespace chepiao::offices {

config_book with_default_callbacks(sql::connection&, cipher const&, config_book);
void store_default_callback(sql::connection&, cipher const&, api_config const&);

inline constexpr auto kKeyCallbackTable = R"sql(
CREATE TABLE api_config_callbacks (
  config  INTEGER PRIMARY KEY REFERENCES api_configs ON DELETE CASCADE,
  url     BLOB    NOT NULL
) STRICT;
)sql";

}  // namespace chepiao::offices
