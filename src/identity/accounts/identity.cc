#include "identity/accounts/identity.h"

#include <algorithm>
#include <atomic>
#include <exception>
#include <mutex>
#include <new>
#include <stdexcept>
#include <utility>

#include "identity/accounts/access_control.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/address_lookup.h"
#include "identity/accounts/api_clients.h"
#include "identity/accounts/attempt_limit.h"
#include "identity/accounts/common_passwords.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/device_sign_ins.h"
#include "identity/accounts/document_keys.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/email_changes.h"
#include "identity/accounts/first_administrator.h"
#include "identity/accounts/form.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/hashing_pool.h"
#include "identity/accounts/identity_jobs.h"
#include "identity/accounts/imported_records.h"
#include "identity/accounts/invoice_book.h"
#include "identity/accounts/key_keeper.h"
#include "identity/accounts/linked_accounts.h"
#include "identity/accounts/name_corrections.h"
#include "identity/accounts/notification_book.h"
#include "identity/accounts/or_refusal.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/phone_accounts.h"
#include "identity/accounts/second_factors.h"
#include "identity/accounts/session_book.h"
#include "identity/accounts/staff_invitations.h"
#include "identity/accounts/token.h"
#include "identity/accounts/traveller_ids.h"
#include "platform/base/check.h"
#include "platform/db/open_database.h"
#include "platform/db/reader_pool.h"
#include "platform/db/sql.h"
#include "platform/text/ascii.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

constexpr auto kReaders = std::size_t{3};
constexpr auto kWritesMax = std::size_t{8192};
constexpr auto kRecentTravellersMax = std::size_t{65'536};
constexpr auto kTravellersMax = std::size_t{64};  // in one call

// Residents' birth dates are days in China.
constexpr auto kChinaOffset = std::chrono::hours{8};

std::filesystem::path database_in(std::filesystem::path const& folder) {
  return folder / "identity.db";
}
std::filesystem::path key_in(std::filesystem::path const& folder) {
  return folder / "identity.key";
}

// A new key beside an old database would make all of it unreadable for good.
key_ring keys_in(std::filesystem::path const& folder, io& files, rng& random) {
  files.create_folders(folder);
  auto const file = key_in(folder);
  if (files.read(file, 4096)) {
    return load_keys(files, file);
  }
  if (store_exists(database_in(folder))) {
    throw std::runtime_error{file.string() + " is missing: identity.db cannot be read without it"};
  }
  return create_keys(files, random, file);
}

struct sign_up_request {
  new_account account;
  answer_to<account_id> answer;
};

struct proven_account {
  account_secret secret;
  std::string username;
};

struct sign_in_request {
  credentials shown;  // the name in normal form
  visitor from;
  bool renewed = false;
  attempt_limit::pair_key attempt{};
  answer_to<session> answer;
};

// The name under which attempts to sign in count. All spellings of an email address share one,
// because they find the same accounts.
std::string counted_name(std::string const& username) {
  return lower_case(normal_email(username).value_or(username));
}

}  // namespace

struct identity::impl {
  impl(std::filesystem::path const& data_folder, io& f, clock& c, rng& r, identity_options o)
      : folder{data_folder},
        retention_years{o.retention_years},
        restored_at{o.restored_at},
        files{f},
        time{c},
        random{r},
        keys{keys_in(data_folder, f, r)},
        seals{keys.ciphers, r},
        hasher{keys.password, {o.argon2_memory_kib, o.argon2_passes}, r},
        attempts{attempt_limit::settings{}},
        writes{with_earlier_permits(
                   open_identity_writer(database_in(data_folder), keys.fingerprint), seals, keys),
               kWritesMax},
        readers{kReaders, [&] { return open_identity_reader(database_in(data_folder)); }},
        hashing{static_cast<std::size_t>(std::max(o.hashing_threads, 1)), o.hashing_queue_max},
        sessions{means,
                 {.plain = o.session_lifetime,
                  .token = o.token_lifetime,
                  .idle = o.idle_lifetime,
                  .longest = o.renewed_lifetime_max}} {}

  ~impl() { stop(); }

  // Hashing first: what is hashed is then written.
  void stop() {
    is_stopping = true;
    std::call_once(stopped, [&] {
      keeper.stop();
      hashing.stop();
      writes.stop();
    });
  }

  refusal_id why_not_hashed() const {
    return is_stopping ? refusal_code::stopping : refusal_code::overloaded;
  }

  std::chrono::sys_days today() const {
    return std::chrono::floor<std::chrono::days>(time.now() + kChinaOffset);
  }

  // On a hashing thread.
  void sign_up(sign_up_request&);
  void sign_in(sign_in_request&);
  void open_linked(linked_person, visitor, answer_to<linked_session>);
  result<stored_account> new_row(new_account const&);
  void copy_to(std::filesystem::path const& target) const;
  std::vector<account_secret> accounts_named(identity_db&, std::string const& name) const;
  result<proven_account> account_with(credentials const&);

  std::filesystem::path const folder;
  int const retention_years;
  instant const restored_at;
  io& files;
  clock& time;
  rng& random;
  key_ring const keys;
  cipher seals;
  password_hasher const hasher;
  attempt_limit attempts;
  recent_travellers recent{kRecentTravellersMax};
  write_queue writes;
  reader_pool<identity_db> readers;
  access_control access{readers.with([](identity_db& db) { return db.access.load(); }), writes,
                        time};
  document_keys const documents =
      readers.with([this](identity_db& db) { return document_keys{db, keys}; });
  hashing_pool hashing;
  identity_means const means{time, random, keys, seals, writes, readers, hasher, hashing, attempts};
  api_clients clients{means, access};
  linked_accounts links{means, access};
  session_book sessions;
  second_factors factors{means, sessions};
  phone_accounts phones{means, sessions, factors};
  device_sign_ins devices{means, sessions};
  invoice_book invoices{means, retention_years, restored_at};
  notification_book notifications{means};
  personal_data personal{means, recent, sessions};
  email_changes emails{means};
  customer_directory customers{means, access, sessions, emails};
  name_corrections corrections{means};
  guest_accounts guests{means};
  guest_checkouts checkouts{means, guests, emails};
  imported_records imports{means};
  first_administrator first_run{means, access};
  staff_invitations invitations{means, access};
  key_keeper keeper{key_in(folder), files, seals, means};
  // The last two: they go to work at once.
  customer_search search{means};
  account_desk accounts{means, sessions, emails};
  std::atomic<bool> is_stopping = false;
  std::once_flag stopped;
};

void identity::impl::sign_up(sign_up_request& request) {
  auto row = or_refusal([&] { return new_row(request.account); });
  if (!row) {
    request.answer(std::unexpected{std::move(row).error()});
    return;
  }
  writes.post(std::make_unique<store_account>(std::move(*row), std::move(request.answer)));
}

result<stored_account> identity::impl::new_row(new_account const& account) {
  auto row = stored_account{.id = new_account_id(random),
                            .username = normal_username(account.username),
                            .email = {},
                            .email_key = email_key(keys, account.email),
                            .speaks = account.speaks,
                            .password = {},
                            .created_at = time.now()};
  // Asked again by the writer; here it saves the hash.
  if (readers.with([&](identity_db& db) { return db.accounts.find(row.username); })) {
    return refuse(refusal_code::username_taken, "username");
  }
  row.email = seals.seal(account.email, {"accounts.email", std::to_underlying(row.id)});
  row.password = hasher.hash(account.password);
  return row;
}

void identity::impl::sign_in(sign_in_request& request) {
  auto const account = or_refusal([&] { return account_with(request.shown); });
  if (!account) {
    if (account.error().code == refusal_code::wrong_credentials) {
      attempts.failed(request.attempt, time.now());
    } else {
      attempts.withdrawn(request.attempt);
    }
    request.answer(std::unexpected{account.error()});
    return;
  }
  attempts.succeeded(request.attempt);
  // Guesses at codes count wherever they come from: whoever makes them knows the password.
  auto const guess = attempt_limit::key_of(account->username, "code");
  if (!attempts.admit(guess, time.now())) {
    request.answer(refuse(refusal_code::too_many_attempts));
    return;
  }
  sessions.open({.account = account->secret.id,
                 .from = std::move(request.from),
                 .renewed = request.renewed,
                 .still_proven = [this, proof = account->secret,
                                  is_common = is_common_password(request.shown.password,
                                                                 account->username),
                                  code = request.shown.code](identity_db& db) -> result<void> {
                   auto const now = db.accounts.find(proof.id);
                   if (!now || now->password.salt != proof.password.salt) {
                     return refuse(refusal_code::wrong_credentials);
                   }
                   // Noted for everybody, because a customer may be given a role later.
                   if (now->is_password_common != is_common) {
                     db.accounts.set_password(proof.id, now->password, is_common);
                   }
                   return factors.take(db, proof.id, code);
                 }},
                [this, guess, answer = std::move(request.answer)](result<session> opened) mutable {
                  if (opened) {
                    attempts.succeeded(guess);
                  } else if (opened.error().code == refusal_code::code_invalid) {
                    attempts.failed(guess, time.now());
                  } else {
                    attempts.withdrawn(guess);
                  }
                  answer(std::move(opened));
                });
}

// The provider has asked for what proves who they are.
void identity::impl::open_linked(linked_person who,
                                 visitor from,
                                 answer_to<linked_session> answer) {
  sessions.open(
      {.account = who.account,
       .from = std::move(from),
       .renewed = true,
       .is_by_provider = true,
       .still_proven = [account = who.account](identity_db& db) -> result<void> {
         return db.accounts.find(account) ? result<void>{} : refuse(refusal_code::not_allowed);
       }},
      [username = std::move(who.username),
       answer = std::move(answer)](result<session> opened) mutable {
        answer(opened ? result<linked_session>{linked_session{.opened = *std::move(opened),
                                                              .username = std::move(username)}}
                      : std::unexpected{opened.error()});
      });
}

// Several accounts may have verified one address. The password tells which is meant.
std::vector<account_secret> identity::impl::accounts_named(identity_db& db,
                                                           std::string const& name) const {
  if (auto named = db.accounts.find(name)) {
    return {*std::move(named)};
  }
  auto const email = normal_email(name);
  if (!email) {
    return {};
  }
  // An imported customer has chosen no username: the address of the import stands for one.
  auto ids = std::vector{imports.customer_for(*email)};
  for (auto const& each : contacts_with_address(db.contacts, keys, name)) {
    if (each.confirmed_at && each.account != ids.front()) {
      ids.push_back(each.account);
    }
  }
  auto out = std::vector<account_secret>{};
  for (auto const id : ids) {
    if (auto found = db.accounts.find(id)) {
      out.push_back(*std::move(found));
    }
  }
  return out;
}

result<proven_account> identity::impl::account_with(credentials const& shown) {
  auto const found =
      readers.with([&](identity_db& db) { return accounts_named(db, shown.username); });
  if (found.empty()) {
    // The same work as for a wrong password: the time it takes must not tell who has an account.
    hasher.work_for_nothing(shown.password);
  }
  for (auto const& each : found) {
    if (hasher.matches(shown.password, each.password)) {
      auto name = readers.with([&](identity_db& db) { return db.accounts.username_of(each.id); });
      return proven_account{.secret = each, .username = std::move(name).value_or("")};
    }
  }
  return refuse(refusal_code::wrong_credentials);
}

identity::identity(std::filesystem::path const& data_folder,
                   io& files,
                   clock& time,
                   rng& random,
                   identity_options options)
    : impl_{std::make_unique<impl>(data_folder, files, time, random, options)} {}

identity::~identity() = default;

void identity::stop() {
  impl_->stop();
}

void identity::create_account(new_account account, answer_to<account_id> answer) {
  if (auto const shape = check(account); !shape) {
    answer(std::unexpected{shape.error()});
    return;
  }
  account.email = *normal_email(account.email);
  auto request = std::make_shared<sign_up_request>(std::move(account), std::move(answer));
  if (!impl_->hashing.post(hashing_kind::sign_up, [this, request] { impl_->sign_up(*request); })) {
    request->answer(refuse(impl_->why_not_hashed()));
  }
}

void identity::create_account(new_account account,
                              std::string const& peer,
                              answer_to<account_id> answer) {
  // What is misspelt costs nothing and is not counted.
  if (check(account) && !impl_->accounts.admit_sign_up(peer)) {
    answer(refuse(refusal_code::too_many_attempts));
    return;
  }
  create_account(std::move(account), std::move(answer));
}

void identity::sign_in(credentials shown, visitor from, bool renewed, answer_to<session> answer) {
  shown.username = normal_username(shown.username);
  // No password is longer; what is will not match, but it does not hold the memory of a queue
  // either.
  shown.password.resize(std::min(shown.password.size(), kStoredPasswordBytesMax + 1));
  auto const attempt = attempt_limit::key_of(counted_name(shown.username), from.peer);
  auto request = std::make_shared<sign_in_request>(std::move(shown), std::move(from), renewed,
                                                   attempt, std::move(answer));
  if (!impl_->attempts.admit(request->attempt, impl_->time.now())) {
    request->answer(refuse(refusal_code::too_many_attempts));
  } else if (!impl_->hashing.post(hashing_kind::sign_in,
                                  [this, request] { impl_->sign_in(*request); })) {
    impl_->attempts.withdrawn(request->attempt);
    request->answer(refuse(impl_->why_not_hashed()));
  }
}

void identity::sign_in(std::string username,
                       std::string password,
                       std::string peer,
                       answer_to<session> answer) {
  sign_in({std::move(username), std::move(password)}, {.peer = std::move(peer)}, false,
          std::move(answer));
}

void identity::sign_in(vouched who,
                       visitor from,
                       bool may_sign_up,
                       answer_to<linked_session> answer) {
  impl_->links.find(std::move(who), may_sign_up,
                    [&with = *impl_, from = std::move(from),
                     answer = std::move(answer)](result<linked_person> known) mutable {
                      if (!known) {
                        return answer(std::unexpected{known.error()});
                      }
                      with.open_linked(*std::move(known), std::move(from), std::move(answer));
                    });
}

void identity::sign_out(std::string_view token, answer_to<void> answer) {
  impl_->sessions.end(token, std::move(answer));
}

std::optional<account_id> identity::account_of(std::string_view token) const {
  if (api_clients::is_token(token)) {
    auto const client = impl_->clients.account_of(token);
    return client && impl_->customers.is_disabled(*client) ? std::nullopt : client;
  }
  auto const found = impl_->sessions.find(token);
  return found ? std::optional{found->account} : std::nullopt;
}

account_desk& identity::accounts() const {
  return impl_->accounts;
}

second_factors& identity::factors() const {
  return impl_->factors;
}

device_sign_ins& identity::devices() const {
  return impl_->devices;
}

customer_directory& identity::customers() const {
  return impl_->customers;
}

customer_search const& identity::search() const {
  return impl_->search;
}

name_corrections& identity::corrections() const {
  return impl_->corrections;
}

guest_accounts& identity::guests() const {
  return impl_->guests;
}

phone_accounts const& identity::phones() const {
  return impl_->phones;
}

guest_checkouts& identity::checkouts() const {
  return impl_->checkouts;
}

imported_records& identity::imports() const {
  return impl_->imports;
}

staff_invitations& identity::invitations() const {
  return impl_->invitations;
}

first_administrator& identity::first_run() const {
  return impl_->first_run;
}

session_book& identity::sessions() const {
  return impl_->sessions;
}

access_control& identity::access() const {
  return impl_->access;
}

api_clients& identity::clients() const {
  return impl_->clients;
}

result<void> identity::validate(traveller const& t, std::string_view prefix) const {
  return check(t, prefix, impl_->today());
}

result<std::vector<known_traveller>> identity::ids_of(
    account_id account, std::vector<traveller> const& travellers) const {
  if (travellers.size() > kTravellersMax) {
    return refuse(refusal_code::too_many_passengers);
  }
  auto out = std::vector<known_traveller>{};
  for (auto const& given : travellers) {
    TRY(validate(given, "passengers[" + std::to_string(out.size()) + "]"));
    auto const t = normal_form(given);
    auto id = passenger_of(impl_->keys, account, t);
    // Without documents, equal names are different people.
    while (t.document == document_type::none &&
           std::ranges::find(out, id, &known_traveller::passenger) != out.end()) {
      id = namesake_of(impl_->keys, id);
    }
    out.push_back({.passenger = id, .document_key = impl_->documents.of(t)});
  }
  return out;
}

void identity::remember(account_id account,
                        std::vector<traveller> travellers,
                        answer_to<std::vector<known_traveller>> answer) {
  auto known = ids_of(account, travellers);
  if (!known) {
    answer(std::move(known));
    return;
  }
  auto const is_new = std::ranges::any_of(
      *known, [&](known_traveller const& t) { return !impl_->recent.contains(t.passenger); });
  if (!is_new) {
    answer(std::move(known));
    return;
  }
  for (auto& t : travellers) {
    t = normal_form(std::move(t));
  }
  impl_->writes.post(std::make_unique<store_travellers>(
      store_travellers::parts{.account = account,
                              .travellers = std::move(travellers),
                              .known = *std::move(known),
                              .now = impl_->time.now(),
                              .seals = impl_->seals,
                              .keys = impl_->keys,
                              .recent = impl_->recent,
                              .writes = impl_->writes,
                              .search = impl_->search,
                              .answer = std::move(answer)}));
}

std::optional<masked_traveller> identity::find(passenger_id id) const {
  if (auto known = impl_->recent.find(id)) {
    return known;
  }
  auto const stored =
      impl_->readers.with([&](identity_db& db) { return db.travellers.find(id, impl_->seals); });
  if (!stored) {
    return std::nullopt;
  }
  auto shown = masked(*stored);
  impl_->recent.insert(id, shown);
  return shown;
}

std::optional<masked_traveller> identity::find(passenger_id id, order_id booking) const {
  return find(impl_->corrections.shown(id, booking));
}

bool identity::is_at_hand(passenger_id id, order_id booking) const {
  return impl_->recent.contains(impl_->corrections.shown(id, booking));
}

identity_figures identity::figures() const {
  return {.sessions_cached = impl_->sessions.cached(), .hashes_waiting = impl_->hashing.waiting()};
}

void identity::backup_to(std::filesystem::path const& folder) const {
  impl_->keeper.while_still([&] { impl_->copy_to(folder); });
}

void identity::impl::copy_to(std::filesystem::path const& target) const {
  auto source = open_reader(database_in(folder));
  sql::backup(source, database_in(target));
  std::filesystem::permissions(database_in(target), std::filesystem::perms::owner_read |
                                                        std::filesystem::perms::owner_write);
  copy_keys(files, key_in(folder), target);
}

digest256 const& identity::ticket_seed() const {
  return impl_->keys.ticket;
}

digest256 const& identity::logbook_key() const {
  return impl_->keys.logbook;
}

invoice_book& identity::invoices() const {
  return impl_->invoices;
}

notification_book& identity::notifications() const {
  return impl_->notifications;
}

personal_data& identity::personal() const {
  return impl_->personal;
}

key_keeper& identity::keys() const {
  return impl_->keeper;
}

digest256 const& identity::hall_key() const {
  return impl_->keys.hall;
}

digest256 const& identity::agency_key() const {
  return impl_->keys.agency;
}

std::optional<instant> identity::joined_at(account_id account) const {
  return impl_->readers.with([&](identity_db& db) { return db.accounts.joined_at(account); });
}

std::optional<std::string> identity::username_of(account_id account) const {
  return impl_->readers.with([&](identity_db& db) { return db.accounts.username_of(account); });
}

std::optional<account_id> identity::account_named(std::string_view username) const {
  auto const normal = normal_username(username);
  return impl_->readers.with([&](identity_db& db) {
    auto const found = db.accounts.find(normal);
    return found ? std::optional{found->id} : std::nullopt;
  });
}

keyed_hash const& identity::signature() const {
  return impl_->keys.quote;
}

}  // namespace chepiao
