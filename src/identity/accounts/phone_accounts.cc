#include "identity/accounts/phone_accounts.h"

#include <utility>
#include <vector>

#include <fmt/format.h>

#include "identity/accounts/access_book.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/phone_refusals.h"
#include "identity/accounts/search_keys.h"
#include "identity/accounts/token.h"
#include "platform/base/await_result.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

cell account_phone_cell(account_id account) {
  return {"phones.number", std::to_underlying(account)};
}

std::optional<account_id> account_signing_in_with(identity_db& db,
                                                  identity_means const& with,
                                                  std::string const& number) {
  auto query = db.connection.prepare(
      "SELECT account FROM phones WHERE hash = ? AND verified_at IS NOT NULL");
  for (fill(query, phone_search_key(with.keys, number)); query.step();) {
    auto const account = value_at<account_id>(query, 0);
    if (verified_phone_of(db, with.seals, account) == number) return account;
  }
  return std::nullopt;
}

bool is_in_customer_profile(identity_db& db,
                            identity_means const& with,
                            std::string const& number) {
  auto const access = db.access.load();
  auto query = db.connection.prepare(
      "SELECT account FROM phones CROSS JOIN accounts ON id = account"
      " WHERE phones.hash = ? AND is_guest = 0");
  for (fill(query, phone_search_key(with.keys, number)); query.step();) {
    if (!access.is_staff(value_at<account_id>(query, 0))) return true;
  }
  return false;
}

void store_verified_phone(identity_db& db,
                          identity_means const& with,
                          account_id account,
                          std::string const& number) {
  db.persons.set_phone(account, {.number = with.seals.seal(number, account_phone_cell(account)),
                                 .hash = phone_search_key(with.keys, number)});
  run_once(db.connection, "UPDATE phones SET verified_at = ? WHERE account = ?", with.time.now(),
           account);
}

// Not the number, because usernames are in the audit log.
std::string unused_username(identity_db& db, rng& random) {
  while (true) {
    auto name = fmt::format("user{:08}", random.next_u64() % 100'000'000);
    if (!db.accounts.find(name)) return name;
  }
}

}  // namespace

std::optional<std::string> verified_phone_of(identity_db& db,
                                             cipher const& seals,
                                             account_id account) {
  auto query = db.connection.prepare(
      "SELECT number FROM phones WHERE account = ? AND verified_at IS NOT NULL");
  if (!fill(query, account).step()) return std::nullopt;
  return seals.open(query.blob(0), account_phone_cell(account));
}

result<void> use_code_as_password(identity_means const& with,
                                  account_id account,
                                  std::string const& code) {
  auto const use = [&](identity_db& db) -> result<void> {
    auto const number = verified_phone_of(db, with.seals, account);
    auto const codes = sms_codes{with, db};
    if (!number || db.access.load().is_staff(account) || !codes.check(*number, code)) {
      return refuse(refusal_code::wrong_credentials);
    }
    return codes.use(*number, code);
  };
  return await_result<void>([&](auto done) { decide<void>(with.writes, use, std::move(done)); });
}

void phone_accounts::issue_code(sms_request request, callback<std::string> done) const {
  decide<std::string>(
      with_.writes,
      [this, wanted = std::move(request)](identity_db& db) {
        return sms_codes{with_, db}.issue(wanted);
      },
      std::move(done));
}

void phone_accounts::count_message(sms_request request, callback<void> done) const {
  decide<void>(
      with_.writes,
      [this, wanted = std::move(request)](identity_db& db) {
        return sms_codes{with_, db}.count(wanted);
      },
      std::move(done));
}

void phone_accounts::check_code(phone_proof proof, bool uses_it, callback<void> done) const {
  decide<void>(
      with_.writes,
      [this, shown = std::move(proof), uses_it](identity_db& db) -> result<void> {
        auto const codes = sms_codes{with_, db};
        TRY(codes.check(shown.number, shown.code));
        return uses_it ? codes.use(shown.number, shown.code) : result<void>{};
      },
      std::move(done));
}

result<phone_session> phone_accounts::find_or_create(identity_db& db,
                                                     sign_in_request const& request) const {
  auto const& [number, code] = request.proof;
  TRY(sms_codes(with_, db).check(number, code));
  auto out = phone_session{};
  if (auto const known = account_signing_in_with(db, with_, number)) {
    if (db.access.load().is_staff(*known)) return refuse(refusal_code::not_allowed);
    out.opened.account = *known;
    out.username = db.accounts.username_of(*known).value_or("");
    return out;
  }
  if (request.creates_account ? !*request.creates_account
                              : is_in_customer_profile(db, with_, number)) {
    return refuse(refusal_code::phone_not_linked, "phone");
  }
  auto const id = new_account_id(with_.random);
  out.opened.account = id;
  out.username = unused_username(db, with_.random);
  out.is_new_account = true;
  db.accounts.insert({.id = id,
                      .username = out.username,
                      .email = with_.seals.seal("", {"accounts.email", std::to_underlying(id)}),
                      .email_key = email_key(with_.keys, ""),
                      .speaks = request.speaks,
                      .password = with_.hasher.of_nothing(),
                      .created_at = with_.time.now()});
  store_verified_phone(db, with_, id, number);
  return out;
}

void phone_accounts::sign_in(sign_in_request request, callback<phone_session> done) const {
  auto open = [this, request, then = std::move(done)](result<phone_session> found) mutable {
    if (!found) return then(std::move(found));
    auto const account = found->opened.account;
    // The code is used last, so that it can be sent again with the second factor.
    auto prove = [this, request, account](identity_db& db) -> result<void> {
      if (!db.accounts.find(account)) return refuse(refusal_code::not_allowed);
      TRY(factors_.take(db, account, request.second_factor));
      return sms_codes{with_, db}.use(request.proof.number, request.proof.code);
    };
    sessions_.open(
        {.account = account, .from = request.from, .renewed = true, .still_proven = prove},
        [out = *std::move(found), reply = std::move(then)](result<session> opened) mutable {
          if (!opened) return reply(std::unexpected{std::move(opened).error()});
          out.opened = *std::move(opened);
          reply(std::move(out));
        });
  };
  decide<phone_session>(
      with_.writes,
      [this, shown = std::move(request)](identity_db& db) { return find_or_create(db, shown); },
      std::move(open));
}

void phone_accounts::link_number(open_session const& by,
                                 phone_proof proof,
                                 callback<void> done) const {
  using tokens = std::vector<digest256>;
  decide<tokens>(
      with_.writes,
      [this, by, shown = std::move(proof)](identity_db& db) -> result<tokens> {
        if (db.access.load().is_staff(by.account)) return refuse(refusal_code::not_allowed);
        auto const codes = sms_codes{with_, db};
        TRY(codes.check(shown.number, shown.code));
        if (account_signing_in_with(db, with_, shown.number).value_or(by.account) != by.account) {
          return refuse(refusal_code::phone_taken, "phone");
        }
        TRY(codes.use(shown.number, shown.code));
        store_verified_phone(db, with_, by.account, shown.number);
        return session_book::erase_others(db, by.account, by.session);
      },
      [this, then = std::move(done)](result<tokens> ended) mutable {
        if (!ended) return then(std::unexpected{std::move(ended).error()});
        sessions_.forget(*ended);
        then({});
      });
}

}  // namespace chepiao
