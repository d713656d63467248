#include "identity/accounts/guest_accounts.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "identity/accounts/customer.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/phone_number.h"
#include "identity/accounts/search_keys.h"
#include "platform/base/bytes.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

struct guest_rows {
  stored_account account;
  std::optional<stored_phone> phone;
  std::string plain_email;
  std::string plain_phone;
};

result<guest_rows> rows_for_guest(identity_means const& with,
                                  account_id id,
                                  guest_contact const& contact) {
  auto email = std::string{};
  if (!visible_text(contact.email).empty()) {
    email = TRY(normal_email(contact.email));
  }
  auto out = guest_rows{
      .account = {.id = id,
                  // No registered username has a colon.
                  .username = "guest:" + customer_id_text(id),
                  .email = with.seals.seal(email, {"accounts.email", std::to_underlying(id)}),
                  .email_key = email_key(with.keys, email),
                  .speaks = contact.language,
                  .password = with.hasher.of_nothing(),
                  .created_at = with.time.now()},
      .phone = {},
      .plain_email = email,
      .plain_phone = {}};
  if (!visible_text(contact.phone).empty()) {
    auto const phone = TRY(normal_phone(contact.phone));
    out.phone = {.number = with.seals.seal(phone, {"phones.number", std::to_underlying(id)}),
                 .hash = phone_search_key(with.keys, phone)};
    out.plain_phone = phone;
  }
  return out;
}

// Another address under a used key is another sale, whose tickets must not go to the first buyer.
bool is_same_guest(identity_means const& with, customer_row const& stored, guest_rows const& rows) {
  auto const id = std::to_underlying(rows.account.id);
  auto const phone =
      stored.phone.empty() ? std::string{} : with.seals.open(stored.phone, {"phones.number", id});
  return stored.plain.kind == account_kind::guest && phone == rows.plain_phone &&
         with.seals.open(stored.email, {"accounts.email", id}) == rows.plain_email;
}

}  // namespace

account_id guest_accounts::id_for(account_id clerk, std::string_view key) const {
  auto message = byte_writer{};
  // The other messages under this key are two texts, an issuer and a subject.
  message.put_text("");
  message.put_text("guest");
  message.put(clerk);
  message.put_text(key);
  return account_id{std::max(first_u64(with_.keys.link.of(message.bytes())), std::uint64_t{1})};
}

void guest_accounts::create(account_id clerk,
                            std::string_view key,
                            guest_contact const& contact,
                            std::move_only_function<void(result<account_id>)> callback) {
  store(id_for(clerk, key), contact, [](identity_db&) {}, std::move(callback));
}

void guest_accounts::store(account_id account,
                           guest_contact const& contact,
                           std::move_only_function<void(identity_db&)> also,
                           std::move_only_function<void(result<account_id>)> callback) const {
  auto rows = rows_for_guest(with_, account, contact);
  if (!rows) {
    return callback(std::unexpected{std::move(rows).error()});
  }
  decide<account_id>(
      with_.writes,
      [this, rows = *std::move(rows),
       also = std::move(also)](identity_db& db) mutable -> result<account_id> {
        auto const id = rows.account.id;
        if (auto const stored = db.customers.find(id)) {
          return is_same_guest(with_, *stored, rows) ? result<account_id>{id}
                                                     : refuse(refusal_code::idempotency_key_reused);
        }
        db.accounts.insert(rows.account);
        db.customers.mark_guest(id);
        // A guest cannot follow a confirmation link, so the address counts as given.
        if (!rows.plain_email.empty()) {
          db.contacts.set_confirmed(id, rows.account.created_at);
        }
        if (rows.phone) {
          db.persons.set_phone(id, *rows.phone);
        }
        also(db);
        return id;
      },
      std::move(callback));
}

}  // namespace chepiao
