#include "identity/accounts/imported_records.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "identity/accounts/customer.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/search_keys.h"
#include "platform/base/bytes.h"
#include "platform/db/values.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"
#include "sales/event/card.h"

namespace chepiao {
namespace {

void put_imported_record(identity_db& db,
                         std::uint64_t key,
                         import_kind kind,
                         std::string_view order = {},
                         std::string_view reference = {}) {
  run_once(db.connection,
           "INSERT INTO imported_records VALUES (?, ?, ?, ?) ON CONFLICT (record_key) DO UPDATE "
           "SET order_id = excluded.order_id, reference = excluded.reference",
           key, kind, order, reference);
}

std::optional<std::string> imported_order_text(identity_db& db, std::uint64_t key) {
  auto row = db.connection.prepare("SELECT order_id FROM imported_records WHERE record_key = ?");
  return fill(row, key).step() ? std::optional{value_at<std::string>(row, 0)} : std::nullopt;
}

}  // namespace

std::string normal_reference(std::string_view typed) {
  return upper_case(compact_number(typed));
}

imported_records::imported_records(identity_means const& with) : with_{with} {
  with_.readers.with([this](identity_db& db) {
    has_orders_ =
        db.connection.prepare("SELECT 1 FROM imported_records WHERE order_id > '' LIMIT 1").step();
    auto row = db.connection.prepare("SELECT record_key FROM imported_records WHERE kind = ?");
    for (fill(row, import_kind::vouchers); row.step();) {
      vouchers_.insert(value_at<voucher_id>(row, 0));
    }
  });
}

std::uint64_t imported_records::key_of(import_kind kind, std::string_view normal) const {
  auto message = byte_writer{};
  // No other message under this key starts with these two texts.
  message.put_text("");
  message.put_text("imported");
  message.put(kind);
  message.put_text(normal);
  return std::max(first_u64(with_.keys.link.of(message.bytes())), std::uint64_t{1});
}

voucher_id imported_records::voucher_for(std::string_view code) const {
  return voucher_from(key_of(import_kind::vouchers, normal_reference(code)), false);
}

account_id imported_records::customer_for(std::string_view normal_email) const {
  return account_id{key_of(import_kind::customers, lower_case(normal_email))};
}

std::optional<voucher_id> imported_records::find_voucher(std::string_view code) const {
  auto const id = voucher_for(code);
  auto const lock = std::shared_lock{mutex_};
  return vouchers_.contains(id) ? std::optional{id} : std::nullopt;
}

std::optional<order_id> imported_records::find_order(import_kind kind,
                                                     std::string_view reference) const {
  if (!has_orders_) return std::nullopt;
  auto const key = key_of(kind, normal_reference(reference));
  return with_.readers.with([&](identity_db& db) { return imported_order_text(db, key); })
      .and_then([](std::string const& text) { return parse_order_id(text); });
}

std::vector<order_id> imported_records::find_orders(std::string_view reference) const {
  auto out = std::vector<order_id>{};
  for (auto const kind : {import_kind::bookings, import_kind::passes}) {
    if (auto const order = find_order(kind, reference)) out.push_back(*order);
  }
  return out;
}

std::string imported_records::reference_of(order_id first_order) const {
  if (!has_orders_) return {};
  return with_.readers.with([&](identity_db& db) {
    auto row = db.connection.prepare("SELECT reference FROM imported_records WHERE order_id = ?");
    return fill(row, to_text(first_order)).step() ? value_at<std::string>(row, 0) : std::string{};
  });
}

bool imported_records::was_customer_imported(std::string_view normal_email) const {
  auto const key = std::to_underlying(customer_for(normal_email));
  return with_.readers.with([&](identity_db& db) { return imported_order_text(db, key); })
      .has_value();
}

std::vector<account_id> imported_records::customers_with(std::string_view normal_email) const {
  auto const key = email_key(with_.keys, normal_email);
  return with_.readers.with([&](identity_db& db) {
    auto out = std::vector<account_id>{};
    for (auto const& each : db.contacts.with_email(key)) {
      if (each.confirmed_at) out.push_back(each.account);
    }
    return out;
  });
}

void imported_records::store_order(import_kind kind,
                                   std::string reference,
                                   order_id order,
                                   on_stored done) {
  auto const key = key_of(kind, normal_reference(reference));
  has_orders_ = true;
  decide<void>(
      with_.writes,
      [key, kind, order, reference = std::move(reference)](identity_db& db) -> result<void> {
        put_imported_record(db, key, kind, to_text(order), reference);
        return {};
      },
      std::move(done));
}

void imported_records::store_voucher(voucher_id voucher, on_stored done) {
  decide<void>(
      with_.writes,
      [voucher](identity_db& db) -> result<void> {
        put_imported_record(db, std::to_underlying(voucher), import_kind::vouchers);
        return {};
      },
      [this, voucher, done = std::move(done)](result<void> stored) mutable {
        if (stored) {
          auto const lock = std::lock_guard{mutex_};
          vouchers_.insert(voucher);
        }
        done(std::move(stored));
      });
}

void imported_records::store_customer(guest_contact contact, on_stored done) {
  auto const [email, number, language] = std::move(contact);
  auto const id = customer_for(email);
  auto const key = std::to_underlying(id);
  auto account = stored_account{.id = id,
                                // No username that somebody registers has a colon.
                                .username = "customer:" + customer_id_text(id),
                                .email = with_.seals.seal(email, {"accounts.email", key}),
                                .email_key = email_key(with_.keys, email),
                                .speaks = language,
                                .password = with_.hasher.of_nothing(),
                                .created_at = with_.time.now()};
  auto phone = std::optional<stored_phone>{};
  if (!number.empty()) {
    phone = {.number = with_.seals.seal(number, {"phones.number", key}),
             .hash = phone_search_key(with_.keys, number)};
  }
  decide<void>(
      with_.writes,
      [key, account = std::move(account), phone = std::move(phone)](identity_db& db) {
        if (imported_order_text(db, key)) return result<void>{};
        put_imported_record(db, key, import_kind::customers);
        db.accounts.insert(account);
        db.contacts.set_confirmed(account.id, account.created_at);
        if (phone) db.persons.set_phone(account.id, *phone);
        return result<void>{};
      },
      std::move(done));
}

}  // namespace chepiao
