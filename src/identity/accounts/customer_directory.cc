#include "identity/accounts/customer_directory.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "identity/accounts/access_control.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/session_book.h"

namespace chepiao {
namespace {

// Lapsed roles count too: those from single sign-on lapse daily, and return at the next sign-in.
bool has_all_roles_of(access_book const& book, account_id staff, account_id account, instant now) {
  return std::ranges::all_of(book.grants(), [&](grant const& each) {
    auto const role = book.roles().find(each.role);
    return each.holder != account || role == book.roles().end() ||
           book.has(staff, {.all = role->second.may, .where = each.where, .until = now}, now);
  });
}

result<void> check_management(
    identity_db& db, access_book const& book, account_id staff, account_id account, instant now) {
  if (!db.accounts.username_of(account)) return refuse(refusal_code::unknown_account);
  if (staff == account) return refuse(refusal_code::own_account);
  // Two administrators who disable each other at the same moment: the second is too late.
  if (db.customers.is_disabled(staff)) return refuse(refusal_code::account_disabled);
  auto administrators = std::vector<account_id>{};
  for (auto const& each : book.grants()) {
    if (is_administrator_for_good(each) && !db.customers.is_disabled(each.holder)) {
      administrators.push_back(each.holder);
    }
  }
  if (administrators == std::vector{account}) return refuse(refusal_code::last_administrator);
  if (!has_all_roles_of(book, staff, account, now))
    return refuse(refusal_code::more_privileged_account);
  return {};
}

}  // namespace

customer_directory::customer_directory(identity_means const& with,
                                       access_control const& access,
                                       session_book& sessions)
    : with_{with}, access_{access}, sessions_{sessions} {
  auto const all = with.readers.with([](identity_db& db) { return db.customers.all_disabled(); });
  disabled_.insert(all.begin(), all.end());
}

customer customer_directory::decrypted(identity_db& db, customer_row const& row) const {
  auto out = row.plain;
  auto const id = std::to_underlying(out.id);
  out.email = with_.seals.open(row.email, {"accounts.email", id});
  if (!row.phone.empty()) {
    out.phone = with_.seals.open(row.phone, {"phones.number", id});
  }
  if (auto first = row.traveller ? db.travellers.find(*row.traveller, with_.seals) : std::nullopt) {
    out.name = std::move(first->name);
  }
  auto const book = access_.book();
  out.is_staff = std::ranges::count(book->grants(), out.id, &grant::holder) > 0;
  return out;
}

std::optional<customer> customer_directory::find(account_id account) const {
  return with_.readers.with([&](identity_db& db) {
    auto const row = db.customers.find(account);
    return row ? std::optional{decrypted(db, *row)} : std::nullopt;
  });
}

std::vector<customer> customer_directory::list(customer_query const& query) const {
  return with_.readers.with([&](identity_db& db) {
    auto out = std::vector<customer>{};
    for (auto const& row : db.customers.list(query)) {
      out.push_back(decrypted(db, row));
    }
    return out;
  });
}

bool customer_directory::is_disabled(account_id account) const {
  auto const lock = std::shared_lock{mutex_};
  return disabled_.contains(account);
}

result<void> customer_directory::may_manage(account_id staff, account_id account) const {
  return with_.readers.with([&](identity_db& db) {
    return check_management(db, *access_.book(), staff, account, with_.time.now());
  });
}

void customer_directory::set_disabled(account_id staff,
                                      account_id account,
                                      bool disabled,
                                      std::move_only_function<void(result<void>)> callback) {
  using tokens = std::vector<digest256>;
  decide<tokens>(
      with_.writes,
      [this, staff, account, disabled](identity_db& db) -> result<tokens> {
        auto const now = with_.time.now();
        TRY(check_management(db, db.access.load(), staff, account, now));
        if (db.customers.is_disabled(account) == disabled) {
          return tokens{};
        }
        db.customers.set_disabled_at(account, disabled ? std::optional{now} : std::nullopt);
        return session_book::erase_others(db, account, session_id{});
      },
      [this, account, disabled, callback = std::move(callback)](result<tokens> ended) mutable {
        if (!ended) {
          return callback(std::unexpected{std::move(ended).error()});
        }
        {
          auto const lock = std::lock_guard{mutex_};
          if (disabled) {
            disabled_.insert(account);
          } else {
            disabled_.erase(account);
          }
        }
        sessions_.forget(*ended);
        callback({});
      });
}

}  // namespace chepiao
