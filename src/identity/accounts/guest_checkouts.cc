#include "identity/accounts/guest_checkouts.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/customer.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/last_sign_in.h"
#include "identity/accounts/search_keys.h"
#include "identity/accounts/token.h"
#include "notify/outbox/sms.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"

namespace chepiao {
namespace {

constexpr auto kGuestTokenPrefix = std::string_view{"guest."};
// The account, the order (zero for none) and the expiry. A link adds `sent_to`. The signature
// follows.
constexpr auto kGuestClaimBytes = std::size_t{32};
constexpr auto kGuestSessionLifetimeMin = std::chrono::days{90};
constexpr auto kLinkEmailsPerGuest =
    peer_limit::settings{.burst = 3, .interval = std::chrono::hours{4}};

std::vector<account_id> guest_ids_in(sql::statement& query) {
  auto out = std::vector<account_id>{};
  while (query.step()) {
    out.push_back(value_at<account_id>(query, 0));
  }
  return out;
}

void set_guest_review(identity_db& db, account_id account, instant at) {
  run_once(db.connection, "UPDATE accounts SET guest_review_at = ? WHERE id = ?", at, account);
}

}  // namespace

guest_checkouts::guest_checkouts(identity_means const& with,
                                 guest_accounts const& accounts,
                                 email_changes& emails)
    : with_{with},
      accounts_{accounts},
      email_changes_{emails},
      link_emails_{kLinkEmailsPerGuest},
      corrections_{kLinkEmailsPerGuest} {}

void guest_checkouts::begin(guest_contact const& contact,
                            std::string peer,
                            std::chrono::days presale,
                            std::move_only_function<void(result<guest_session>)> callback) {
  // A walk-in may have no address, but this guest has nothing else.
  if (auto email = normal_email(contact.email); !email && contact.phone.empty()) {
    return callback(std::unexpected{std::move(email).error()});
  }
  auto const now = with_.time.now();
  auto const lifetime = std::max(kGuestSessionLifetimeMin, presale + kGuestLinkLifetime);
  auto const grant = guest_grant{
      .account = new_account_id(with_.random), .order = {}, .expires_at = now + lifetime};
  auto opened = guest_session{.account = grant.account,
                              .token = token_for(grant),
                              .ordering_ends_at = now + kGuestOrderingTime,
                              .expires_at = grant.expires_at};
  accounts_.store(
      grant.account, contact,
      [this, account = grant.account, peer = std::move(peer), now](identity_db& db) {
        set_guest_review(db, account, now + kUnpaidGuestRetention);
        record_sign_in(db.connection, with_.seals, account, peer, now);
      },
      [opened = std::move(opened),
       callback = std::move(callback)](result<account_id> const& stored) mutable {
        callback(stored ? result<guest_session>{std::move(opened)}
                        : std::unexpected{stored.error()});
      });
}

bool guest_checkouts::is_token(std::string_view text) {
  return text.starts_with(kGuestTokenPrefix);
}

std::string guest_checkouts::token_for(guest_grant const& grant) const {
  auto const order = grant.order.value_or(order_id{});
  auto token = byte_writer{};
  token.put(grant.account);
  token.put(order.high);
  token.put(order.low);
  token.put(grant.expires_at.time_since_epoch().count());
  if (grant.sent_to) token.put(*grant.sent_to);
  auto message = byte_writer{};
  // No other message under this key starts with these two texts.
  message.put_text("");
  message.put_text("guest token");
  message.put_bytes(token.bytes());
  token.put_bytes(with_.keys.link.of(message.bytes()));
  return fmt::format("{}{}", kGuestTokenPrefix, to_base64url(token.bytes()));
}

result<guest_grant> guest_checkouts::verify(std::string_view token) const {
  auto const bytes =
      is_token(token) ? from_base64url(token.substr(kGuestTokenPrefix.size())) : std::nullopt;
  if (!bytes || bytes->size() < kGuestClaimBytes + sizeof(digest256)) {
    return refuse(refusal_code::guest_link_invalid);
  }
  auto claims = byte_reader{*bytes};
  auto grant = guest_grant{.account = claims.get<account_id>(), .order = {}, .expires_at = {}};
  auto const order =
      order_id{.high = claims.get<std::uint64_t>(), .low = claims.get<std::uint64_t>()};
  if (order != order_id{}) {
    grant.order = order;
  }
  grant.expires_at = instant{milliseconds{claims.get<std::int64_t>()}};
  if (bytes->size() > kGuestClaimBytes + sizeof(digest256)) {
    grant.sent_to = claims.get<std::uint64_t>();
  }
  auto const expected = token_for(grant);
  if (!equal_in_constant_time(std::as_bytes(std::span{token}),
                              std::as_bytes(std::span{expected}))) {
    return refuse(refusal_code::guest_link_invalid);
  }
  if (!grant.order && with_.time.now() >= grant.expires_at) {
    return refuse(refusal_code::guest_link_expired);
  }
  return grant;
}

std::uint64_t guest_checkouts::address_hash(account_id account, std::string_view email) const {
  auto message = byte_writer{};
  message.put_text("");
  message.put_text("guest address");
  message.put(account);
  message.put_text(lower_case(email));
  return first_u64(with_.keys.link.of(message.bytes()));
}

std::string guest_checkouts::link_token(guest_grant grant, std::string_view address) const {
  grant.sent_to = address_hash(grant.account, address);
  return token_for(grant);
}

std::string guest_checkouts::link_for(guest_grant grant, std::string_view email) const {
  return fmt::format("{}/booking#token={}", site(), link_token(grant, email));
}

void guest_checkouts::correct_email(email_change change,
                                    std::move_only_function<void(result<void>)> callback) {
  auto const now = with_.time.now();
  if (!corrections_.admit(customer_id_text(change.account), now)) {
    return callback(refuse(refusal_code::too_many_attempts));
  }
  email_changes_.write(
      [change = std::move(change), now](identity_db& db) -> result<email_change> {
        auto const guest = db.contacts.find(change.account);
        if (!guest) return refuse(refusal_code::guest_link_invalid);
        // A guest's first address dates from the account's creation, and a corrected one never
        // does.
        auto dated = change;
        dated.confirmed_at = std::max(now, guest->created_at + milliseconds{1});
        return dated;
      },
      std::move(callback));
}

bool guest_checkouts::is_guest(account_id account) const {
  return with_.readers.with([&](identity_db& db) {
    auto row = db.connection.prepare("SELECT 1 FROM accounts WHERE id = ? AND is_guest = 1");
    return fill(row, account).step();
  });
}

bool guest_checkouts::is_current(guest_grant const& grant) const {
  auto const guest =
      with_.readers.with([&](identity_db& db) { return db.contacts.find(grant.account); });
  if (!guest || !grant.order) return guest.has_value();
  if (!grant.sent_to) return guest->confirmed_at == guest->created_at;
  auto const id = std::to_underlying(grant.account);
  auto address = with_.seals.open(guest->email, {"accounts.email", id});
  if (address.empty()) {
    auto const phone =
        with_.readers.with([&](identity_db& db) { return db.persons.phone_of(grant.account); });
    if (phone) address = with_.seals.open(*phone, {"phones.number", id});
  }
  return grant.sent_to == address_hash(grant.account, address);
}

bool guest_checkouts::admit_link_email(account_id account) {
  return link_emails_.admit(customer_id_text(account), with_.time.now());
}

std::optional<instant> guest_checkouts::started_at(account_id account) const {
  return with_.readers.with([&](identity_db& db) -> std::optional<instant> {
    auto row = db.connection.prepare(
        "SELECT created_at FROM accounts WHERE id = ? AND guest_review_at IS NOT NULL");
    return fill(row, account).step() ? std::optional{value_at<instant>(row, 0)} : std::nullopt;
  });
}

std::vector<account_id> guest_checkouts::with_address(std::string_view normal,
                                                      std::size_t limit) const {
  if (outbound::is_phone_number(normal)) {
    return with_.readers.with([&](identity_db& db) {
      auto query = db.connection.prepare(
          "SELECT id FROM phones CROSS JOIN accounts ON id = account WHERE phones.hash = ?"
          " AND is_guest = 1 AND email_confirmed_at IS NULL ORDER BY created_at DESC LIMIT ?");
      return guest_ids_in(fill(query, phone_search_key(with_.keys, normal), limit));
    });
  }
  auto const key = email_key(with_.keys, normal);
  return with_.readers.with([&](identity_db& db) {
    auto query = db.connection.prepare(
        "SELECT id FROM accounts INDEXED BY accounts_by_email"
        " WHERE email_key = ? AND is_guest = 1 ORDER BY created_at DESC LIMIT ?");
    return guest_ids_in(fill(query, key, limit));
  });
}

std::vector<account_id> guest_checkouts::due_for_review(std::size_t limit) const {
  auto const now = with_.time.now();
  return with_.readers.with([&](identity_db& db) {
    auto query = db.connection.prepare(
        "SELECT id FROM accounts WHERE guest_review_at <= ? ORDER BY guest_review_at LIMIT ?");
    return guest_ids_in(fill(query, now, limit));
  });
}

void guest_checkouts::postpone_review(account_id account,
                                      instant until,
                                      std::move_only_function<void(result<void>)> callback) {
  decide<void>(
      with_.writes,
      [account, until](identity_db& db) -> result<void> {
        set_guest_review(db, account, until);
        return {};
      },
      std::move(callback));
}

}  // namespace chepiao
