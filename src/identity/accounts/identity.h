#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/refusals.h"
#include "notify/outbox/letter.h"
#include "platform/base/clock.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/crypto/keyed_hash.h"
#include "sales/event/event.h"

// Who buys, who travels and who works here. Accounts, sessions and passengers live in
// DIR/identity.db, durable before they are acknowledged; names, document numbers and e-mail
// addresses are encrypted with the key in DIR/identity.key. Nothing of them reaches the journal,
// logs or metrics.

namespace chepiao {

class access_control;
class api_clients;
struct linked_session;
struct vouched;

enum class document_type : std::uint8_t {
  resident_id,
  passport,
  hk_macau_permit,
  taiwan_permit,
  foreigner_residence,
  none,  // where the operator makes documents optional; the number is empty
  national_id,  // of any country
};

struct new_account {
  std::string username;  // 3..64 of letters, digits, . _ - (compared without case)
  std::string password;  // 8..128 characters
  std::string email;
  outbound::language speaks = outbound::language::zh;  // in letters
};

// From where somebody comes, as far as can be seen.
struct visitor {
  std::string peer;         // address
  std::string device = {};  // what it says of itself
};

struct session {
  std::string token;  // opaque, 256 random bits, base64url; stored only as a hash
  account_id account{};
  instant expires_at{};            // of the token
  std::string refresh_token = {};  // for the next one; empty: the session ends with this token
};

struct credentials {
  std::string username;
  std::string password;
  std::string code = {};  // of the second factor, where there is one
};

struct traveller {
  std::string name;
  document_type document{};
  std::string document_number;
  passenger_type type{};
  std::string category{};  // the code of one of the operator's own types; then `type` is adult
  bool is_nameless = false;  // lets `name` be empty, for a ticket that staff sell; not stored
};

struct known_traveller {
  passenger_id passenger{};
  document_hash document_key{};  // 0 without a document
};

// What may be shown of a traveller: the name, and the document number with all but its ends masked.
struct masked_traveller {
  std::string name;
  document_type document{};
  std::string masked_number;
  passenger_type type{};
  std::string category{};  // as in traveller; only of a saved one
};

struct identity_options {
  seconds session_lifetime{12 * 3600};  // of one that is not renewed
  // Of one that is: each token, until it must be refreshed, and however often it is.
  seconds token_lifetime{15 * 60};
  seconds idle_lifetime{30 * 24 * 3600};
  seconds renewed_lifetime_max{180 * 24 * 3600};
  int hashing_threads = 1;  // argon2id runs here and nowhere else
  std::size_t hashing_queue_max = 64;
  std::uint32_t argon2_memory_kib = 19'456;
  std::uint32_t argon2_passes = 2;
  int retention_years = kDefaultRetentionYears;  // of invoices
  instant restored_at{};  // of the latest restore, which moves invoice numbers on; 1970: none
};

class invoice_book;
class key_keeper;
class notification_book;
class personal_data;

struct identity_figures {
  std::uint64_t sessions_cached = 0;
  std::uint64_t hashes_waiting = 0;
};

class account_desk;
class customer_directory;
class customer_search;
class device_sign_ins;
class first_administrator;
class guest_accounts;
class guest_checkouts;
class imported_records;
class name_corrections;
class phone_accounts;
class second_factors;
class session_book;
class staff_invitations;

// All calls from any thread. Calls with a callback never block. The callback runs exactly once: on
// a thread of identity, or within the call when there is nothing to wait for; it must not block or
// throw. When the disk takes no more, the refusal is storage_full. Calls without a callback throw
// sql::error then.
class identity {
 public:
  // Creates key and database in an empty folder. Throws std::runtime_error when identity.key is
  // missing or not the one that identity.db was written with, unusable_database, std::system_error.
  identity(std::filesystem::path const& data_folder, io&, clock&, rng&, identity_options);
  ~identity();  // stop()

  // Takes no more work (refusal stopping), finishes what is queued, gives all answers, then ends
  // its threads. Idempotent; not from a callback. What is asked without a callback goes on.
  void stop();

  // Refusals: invalid_field, weak_password, username_taken, overloaded.
  void create_account(new_account, std::move_only_function<void(result<account_id>)>);
  // The same for somebody out there, who may do so only so often. Refusal: too_many_attempts.
  void create_account(new_account,
                      std::string const& peer,
                      std::move_only_function<void(result<account_id>)>);
  // With tokens that are renewed, or one for half a day. Refusals: wrong_credentials (also for an
  // unknown user, after the same work), second_factor_required, code_invalid, too_many_attempts,
  // overloaded.
  void sign_in(credentials, visitor, bool renewed, std::move_only_function<void(result<session>)>);
  void sign_in(std::string username,
               std::string password,
               std::string peer,
               std::move_only_function<void(result<session>)>);
  // Of somebody for whom an identity provider vouches: identity/linked_accounts.h. The session is
  // renewed. Refusals: not_allowed when they are not known here and may not sign up that way;
  // overloaded.
  void sign_in(vouched,
               visitor,
               bool may_sign_up,
               std::move_only_function<void(result<linked_session>)>);
  // The session's tokens are worthless once the callback runs, also after a restart. An unknown
  // token is no refusal. Refusal: overloaded.
  void sign_out(
      std::string_view token,
      std::move_only_function<void(result<void>)> = [](result<void> const&) {});
  // The account of a token that has not expired.
  std::optional<account_id> account_of(std::string_view token) const;
  // Who is signed in where: identity/session_book.h.
  session_book& sessions() const;
  // What people do about their own account: identity/account_desk.h.
  account_desk& accounts() const;
  // identity/second_factors.h
  second_factors& factors() const;
  // Signing in by another device: identity/device_sign_ins.h.
  device_sign_ins& devices() const;
  // For staff; each is in the header of its name.
  customer_directory& customers() const;
  customer_search const& search() const;
  name_corrections& corrections() const;
  guest_accounts& guests() const;
  guest_checkouts& checkouts() const;
  phone_accounts const& phones() const;
  imported_records& imports() const;
  first_administrator& first_run() const;
  staff_invitations& invitations() const;

  // Nothing for an account that is not there. Reads the database.
  std::optional<std::string> username_of(account_id) const;
  // When the account was made; nothing for one that is not there. Reads the database.
  std::optional<instant> joined_at(account_id) const;
  // Whatever its case. Reads the database.
  std::optional<account_id> account_named(std::string_view username) const;
  // Roles and permissions.
  access_control& access() const;
  // Programs that sign in: identity/api_clients.h.
  api_clients& clients() const;

  // The shape of a traveller: name 1..64 characters, number fits the document type (GB 11643 check
  // character and birth date for resident_id). Refusal: invalid_field naming the field below
  // `prefix`.
  result<void> validate(traveller const&, std::string_view prefix) const;
  // The ids that travellers get or have, for one who only asks: nothing is kept. Refusals: as
  // validate (below "passengers[i]"), too_many_passengers.
  result<std::vector<known_traveller>> ids_of(account_id, std::vector<traveller> const&) const;
  // Ids for travellers, the same for the same account and data, in the given order. The callback
  // runs once their data is durable, at once for those who are known. Refusals: as validate (below
  // "passengers[i]"), overloaded.
  void remember(account_id,
                std::vector<traveller>,
                std::move_only_function<void(result<std::vector<known_traveller>>)>);
  // Missing when erased or never stored. Reads the database unless is_at_hand. Throws corrupt_bytes
  // when what is stored cannot be read.
  std::optional<masked_traveller> find(passenger_id) const;
  // As that booking shows the passenger, whose name staff may have corrected.
  std::optional<masked_traveller> find(passenger_id, order_id booking) const;
  bool is_at_hand(passenger_id, order_id booking = {}) const;

  // What was invoiced to whom; what is kept of a person; the keys of both.
  invoice_book& invoices() const;
  notification_book& notifications() const;
  personal_data& personal() const;
  key_keeper& keys() const;

  // Signs what this service tells and is told again later; the same after a restart. Any thread.
  keyed_hash const& signature() const;

  // A secret from which the key is made that signs barcodes; the same after a restart. Any thread.
  digest256 const& ticket_seed() const;
  // Likewise what seals the logbook of staff.
  digest256 const& logbook_key() const;
  // And what waiting rooms are secret about.
  digest256 const& hall_key() const;
  // And whence the agencies' rooms make theirs, each for its own purpose.
  digest256 const& agency_key() const;

  // A consistent copy of identity.db and its keys while everything goes on. The folder exists
  // and has neither. Throws sql::error, std::system_error.
  void backup_to(std::filesystem::path const& folder) const;

  identity_figures figures() const;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
