#pragma once

#include <filesystem>
#include <memory>

#include "identity/accounts/access_rows.h"
#include "identity/accounts/account_rows.h"
#include "identity/accounts/client_rows.h"
#include "identity/accounts/contact_rows.h"
#include "identity/accounts/customer_rows.h"
#include "identity/accounts/factor_rows.h"
#include "identity/accounts/invoice_rows.h"
#include "identity/accounts/link_rows.h"
#include "identity/accounts/notification_rows.h"
#include "identity/accounts/person_rows.h"
#include "identity/accounts/proof_rows.h"
#include "identity/accounts/search_rows.h"
#include "identity/accounts/session_rows.h"
#include "identity/accounts/token_rows.h"
#include "identity/accounts/traveller_rows.h"
#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

namespace chepiao {

store_definition identity_store();

// One connection to identity.db with the statements of its tables. One thread at a time.
struct identity_db {
  explicit identity_db(sql::connection);

  sql::connection connection;
  access_rows access;
  account_rows accounts;
  contact_rows contacts;
  customer_rows customers;
  factor_rows factors;
  proof_rows proofs;
  invoice_rows invoices;
  person_rows persons;
  client_rows clients;
  link_rows links;
  notification_rows notifications;
  search_rows search;
  session_rows sessions;
  token_rows tokens;
  traveller_rows travellers;
};

// The connection that writes; each commit is durable. Creates the file for the owner of these keys.
// Throws std::runtime_error when the file belongs to other keys, unusable_database, sql::error.
std::unique_ptr<identity_db> open_identity_writer(std::filesystem::path const&,
                                                  digest256 const& key_fingerprint);
std::unique_ptr<identity_db> open_identity_reader(std::filesystem::path const&);

}  // namespace chepiao
