#include "identity/accounts/contact_rows.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/db/transaction.h"
#include "platform/text/text.h"

namespace chepiao {
namespace {

std::string contacts_where(std::string_view condition) {
  return fmt::format(
      "SELECT id, username, email, email_confirmed_at, language, created_at, email_set_by_staff"
      " FROM accounts WHERE {}",
      condition);
}

contact_row contact_in(sql::statement const& row) {
  auto const email = row.blob(2);
  return {.account = static_cast<account_id>(row.integer(0)),
          .username = std::string{row.text(1)},
          .email = {email.begin(), email.end()},
          .confirmed_at =
              row.is_null(3) ? std::nullopt : std::optional{instant{milliseconds{row.integer(3)}}},
          .speaks = static_cast<outbound::language>(row.integer(4)),
          .created_at = instant{milliseconds{row.integer(5)}},
          .recovers_password = !row.is_null(3) || row.integer(6) == 0};
}

std::optional<contact_row> first_of(sql::statement& query) {
  auto const reset = reset_after{query};
  return query.step() ? std::optional{contact_in(query)} : std::nullopt;
}

}  // namespace

digest256 email_key(key_ring const& keys, std::string_view email) {
  auto lower = std::string{email};
  std::ranges::transform(lower, lower.begin(), to_lower);
  return keys.address.of(std::as_bytes(std::span{lower}));
}

contact_rows::contact_rows(sql::connection& db)
    : by_id_{db.prepare(contacts_where("id = ?"))},
      // Password recovery uses these two, and a guest must never get a password.
      by_name_{db.prepare(contacts_where("username = ? AND is_guest = 0"))},
      by_email_{
          db.prepare(contacts_where("email_key = ? AND is_guest = 0"
                                    " ORDER BY email_confirmed_at IS NULL, created_at LIMIT 3"))},
      keyless_{db.prepare(contacts_where("email_key IS NULL LIMIT 1000"))},
      set_email_{db.prepare(
          "UPDATE accounts SET email = ?, email_key = ?, email_confirmed_at = ? WHERE id = ?")},
      set_confirmed_{db.prepare("UPDATE accounts SET email_confirmed_at = ? WHERE id = ?")},
      set_language_{db.prepare("UPDATE accounts SET language = ? WHERE id = ?")} {}

std::optional<contact_row> contact_rows::find(account_id account) {
  return first_of(by_id_.bind(1, static_cast<std::int64_t>(account)));
}

std::optional<contact_row> contact_rows::find(std::string_view username) {
  return first_of(by_name_.bind(1, username));
}

std::vector<contact_row> contact_rows::with_email(digest256 const& key) {
  return all_of(by_email_.bind_blob(1, key));
}

std::vector<contact_row> contact_rows::without_key() {
  return all_of(keyless_);
}

std::vector<contact_row> contact_rows::all_of(sql::statement& query) {
  auto const reset = reset_after{query};
  auto out = std::vector<contact_row>{};
  while (query.step()) {
    out.push_back(contact_in(query));
  }
  return out;
}

void contact_rows::set_email(account_id account,
                             std::span<std::byte const> sealed,
                             digest256 const& key,
                             std::optional<instant> confirmed_at) {
  set_email_.bind_blob(1, sealed).bind_blob(2, key);
  if (confirmed_at) {
    set_email_.bind(3, confirmed_at->time_since_epoch().count());
  } else {
    set_email_.bind_null(3);
  }
  set_email_.bind(4, static_cast<std::int64_t>(account)).run();
}

void contact_rows::set_confirmed(account_id account, instant at) {
  set_confirmed_.bind(1, at.time_since_epoch().count())
      .bind(2, static_cast<std::int64_t>(account))
      .run();
}

void contact_rows::set_language(account_id account, outbound::language speaks) {
  set_language_.bind(1, std::int64_t{std::to_underlying(speaks)})
      .bind(2, static_cast<std::int64_t>(account))
      .run();
}

}  // namespace chepiao
