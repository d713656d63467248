#include "identity/accounts/email_changes.h"

#include <utility>

#include <fmt/format.h>

#include "identity/accounts/decision.h"
#include "identity/accounts/search_keys.h"
#include "notify/outbox/mail_address.h"
#include "notify/outbox/sms.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"

namespace chepiao {
namespace {

cell account_email_cell(account_id account) {
  return {"accounts.email", std::to_underlying(account)};
}

// A damaged address must not stand in the way of its replacement.
std::string address_or_empty(cipher const& seals, contact_row const& contact) {
  try {
    return seals.open(contact.email, account_email_cell(contact.account));
  } catch (corrupt_bytes const& e) {
    report_failure("reading a replaced email address", e);
    return {};
  }
}

std::string booking_list(std::vector<order_id> const& bookings, language in) {
  auto references = std::vector<std::string>{};
  references.reserve(bookings.size());
  for (auto const booking : bookings) {
    references.push_back(to_text(reference_of(booking)));
  }
  return local_list(references, in);
}

void store_address(identity_db& db, identity_means const& with, email_change change) {
  if (outbound::is_phone_number(change.address)) {
    auto const place = cell{"phones.number", std::to_underlying(change.account)};
    db.persons.set_phone(change.account, {.number = with.seals.seal(change.address, place),
                                          .hash = phone_search_key(with.keys, change.address)});
    change.address.clear();
    change.confirmed_at.reset();
  } else if (auto const before = db.contacts.find(change.account);
             before && !before->confirmed_at && db.customers.is_guest(change.account) &&
             !change.is_by_staff) {
    db.persons.erase_phone(change.account);  // the address replaces it
  }
  db.contacts.set_email(change.account,
                        with.seals.seal(change.address, account_email_cell(change.account)),
                        email_key(with.keys, change.address), change.confirmed_at);
}

}  // namespace

std::optional<outbound::letter> email_changes::announcement(identity_db& db,
                                                            email_change const& change) const {
  auto const before = db.contacts.find(change.account);
  auto const is_guest = db.customers.is_guest(change.account);
  if (!before || (is_guest && change.bookings.empty())) return std::nullopt;
  auto out = outbound::letter{.to = address_or_empty(with_.seals, *before),
                              .in = before->speaks,
                              .kind = is_guest ? outbound::letter_kind::booking_email_changed
                                               : outbound::letter_kind::email_changed};
  if (out.to.empty() || email_key(with_.keys, out.to) == email_key(with_.keys, change.address)) {
    return std::nullopt;
  }
  if (is_guest) {
    out.facts["bookings"] = booking_list(change.bookings, out.in);
  } else {
    out.facts["username"] = before->username;
  }
  // Masked, because a mistyped old address is a stranger's.
  if (!change.address.empty()) {
    out.facts["address"] = outbound::masked({.name = {}, .address = change.address});
  }
  if (change.is_by_staff) out.facts["by_staff"] = translator{out.in}("email.address.by_staff");
  return out;
}

void email_changes::write(std::move_only_function<result<email_change>(identity_db&)> decide_change,
                          std::move_only_function<void(result<void>)> callback) {
  using notice = std::optional<outbound::letter>;
  decide<notice>(
      with_.writes,
      [this, change_in = std::move(decide_change)](identity_db& db) mutable -> result<notice> {
        auto const change = TRY(change_in(db));
        auto email = announcement(db, change);
        store_address(db, with_, change);
        return email;
      },
      [this, done = std::move(callback)](result<notice> stored) mutable {
        if (!stored) return done(std::unexpected{std::move(stored).error()});
        auto email = *std::move(stored);
        if (!email || box_ == nullptr || !box_->sends_email()) return done({});
        box_->post(*std::move(email), [then = std::move(done)](result<void> const& queued) mutable {
          // The address has changed, and the response must say so.
          if (!queued) {
            log_repeating_error(fmt::format("announcing a changed email address failed: {}",
                                            row_of(queued.error().code).text_en));
          }
          then({});
        });
      });
}

}  // namespace chepiao
