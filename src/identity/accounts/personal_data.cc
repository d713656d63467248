#include "identity/accounts/personal_data.h"

#include <algorithm>
#include <utility>

#include "identity/accounts/decision.h"
#include "identity/accounts/phone_accounts.h"
#include "identity/accounts/phone_number.h"
#include "identity/accounts/phone_refusals.h"
#include "identity/accounts/search_keys.h"
#include "identity/accounts/traveller_ids.h"
#include "identity/accounts/traveller_refusals.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

cell phone_cell(account_id account) {
  return {"phones.number", std::to_underlying(account)};
}

using known_person = std::pair<passenger_id, traveller>;

std::vector<known_person> read(identity_db& db,
                               cipher const& seals,
                               std::vector<passenger_id> const& ids) {
  auto out = std::vector<known_person>{};
  for (auto const id : ids) {
    if (auto who = db.travellers.find(id, seals)) {
      out.emplace_back(id, *std::move(who));
    }
  }
  return out;
}

// Somebody may have travelled as a student and as an adult.
bool is_same_person(traveller const& one, traveller const& other) {
  // Without documents, only the type tells a child from a parent of the same name.
  return one.document == other.document && one.document_number == other.document_number &&
         (one.document != document_type::none ||
          (one.name == other.name && one.type == other.type && one.category == other.category));
}

// Orders keep the name that they were bought with, so only a row that none uses is erased.
void unlist(identity_db& db, passenger_id id) {
  db.travellers.erase_named(id);
  db.travellers.move(id, listing::bought_for, listing::taken_off);
}

// What is deleted is overwritten in the file (secure_delete); the log in front of it still has the
// pages as they were, until it is written over from its start.
class erasure final : public write_job {
 public:
  struct parts {
    account_id account{};
    recent_travellers& recent;
    session_book& sessions;
    std::move_only_function<void(result<void>)> tell;
  };
  explicit erasure(parts p) : parts_{std::move(p)} {}

  void write(identity_db& db) override {
    works_here_ = std::ranges::count(db.access.load().grants(), parts_.account, &grant::holder) > 0;
    if (works_here_) {
      return;
    }
    db.travellers.settle(parts_.account);
    travellers_ = db.persons.travellers_of(parts_.account);
    tokens_ = session_book::erase_others(db, parts_.account, session_id{});
    // An address that was never confirmed may be somebody else's.
    run_once(db.connection,
             "DELETE FROM invitations WHERE email_key = (SELECT email_key FROM accounts "
             "WHERE id = ? AND email_confirmed_at IS NOT NULL)",
             parts_.account);
    db.persons.erase(parts_.account);
  }
  void after_commit(identity_db& db) override {
    db.connection.query_text("PRAGMA wal_checkpoint(TRUNCATE)");
  }
  void finish(write_outcome outcome) noexcept override {
    if (outcome != write_outcome::durable) {
      return parts_.tell(refuse(refusal_of(outcome)));
    }
    if (works_here_) {
      return parts_.tell(refuse(refusal_code::not_allowed, "role"));
    }
    parts_.sessions.forget(tokens_);
    parts_.recent.erase(travellers_);
    parts_.tell({});
  }

 private:
  parts parts_;
  bool works_here_ = false;
  std::vector<passenger_id> travellers_;
  std::vector<digest256> tokens_;
};

}  // namespace

std::optional<personal_record> personal_data::of(account_id account) const {
  return with_.readers.with([&](identity_db& db) -> std::optional<personal_record> {
    auto const facts = db.persons.facts_of(account);
    if (!facts) {
      return std::nullopt;
    }
    auto out = personal_record{
        .username = facts->username,
        .email = with_.seals.open(facts->email, {"accounts.email", std::to_underlying(account)}),
        .phone = {},
        .created_at = facts->created_at,
        .travellers = {}};
    if (auto const phone = db.persons.phone_of(account)) {
      out.phone = with_.seals.open(*phone, phone_cell(account));
    }
    for (auto& [id, who] : read(db, with_.seals, db.persons.travellers_of(account))) {
      out.travellers.push_back(std::move(who));
    }
    return out;
  });
}

std::vector<std::pair<passenger_id, traveller>> personal_data::travellers_of(
    account_id account, std::size_t limit) const {
  auto const all = with_.readers.with([&](identity_db& db) {
    auto ids = db.travellers.listed(account);
    ids.resize(std::min(ids.size(), limit));
    return read(db, with_.seals, ids);
  });
  auto out = std::vector<known_person>{};
  for (auto const& each : all) {
    if (std::ranges::none_of(out, [&](known_person const& known) {
          return is_same_person(known.second, each.second);
        })) {
      out.push_back(each);
    }
  }
  return out;
}

void personal_data::name_traveller(account_id account,
                                   traveller who,
                                   if_saved rule,
                                   std::move_only_function<void(result<passenger_id>)> tell) {
  who = normal_form(std::move(who));
  auto const id = passenger_of(with_.keys, account, who);
  decide<passenger_id>(
      with_.writes,
      [this, account, id, rule, who = std::move(who)](identity_db& db) -> result<passenger_id> {
        if (!db.persons.facts_of(account)) return refuse(refusal_code::unauthenticated);
        db.travellers.settle(account);
        // The id covers the name and the type, so a correction is a new row that replaces others.
        auto replaced = read(db, with_.seals, db.travellers.listed(account));
        std::erase_if(replaced, [&](known_person const& known) {
          return !is_same_person(known.second, who);
        });
        // The list shows the first of them.
        if (rule == if_saved::refuse && !replaced.empty() && replaced.front().first != id) {
          return refuse(refusal_code::traveller_exists, "document_number");
        }
        std::erase_if(replaced, [&](known_person const& known) { return known.first == id; });
        auto const is_new = !db.travellers.contains(id);
        if (is_new && replaced.empty() && db.travellers.named(account) >= kNamedMax) {
          return refuse(refusal_code::too_many_passengers);
        }
        for (auto const& old : replaced) {
          unlist(db, old.first);
        }
        if (is_new) {
          db.travellers.insert(id, account, who, with_.time.now(), with_.seals, with_.keys,
                               listing::named);
        } else {
          db.travellers.move(id, listing::taken_off, listing::bought_for);
        }
        return id;
      },
      std::move(tell));
}

void personal_data::take_off(account_id account,
                             passenger_id id,
                             std::move_only_function<void(result<void>)> tell) {
  decide<void>(
      with_.writes,
      [this, account, id](identity_db& db) -> result<void> {
        db.travellers.settle(account);
        auto const all = read(db, with_.seals, db.travellers.listed(account));
        auto const gone = std::ranges::find(all, id, &known_person::first);
        if (gone == all.end()) return refuse(refusal_code::not_found);
        for (auto const& [each, who] : all) {
          if (is_same_person(who, gone->second)) {
            unlist(db, each);
          }
        }
        return {};
      },
      std::move(tell));
}

std::optional<traveller> personal_data::traveller_of(passenger_id id) const {
  return with_.readers.with([&](identity_db& db) { return db.travellers.find(id, with_.seals); });
}

std::optional<std::string> personal_data::phone_of(account_id account) const {
  auto const sealed =
      with_.readers.with([&](identity_db& db) { return db.persons.phone_of(account); });
  return sealed ? std::optional{with_.seals.open(*sealed, phone_cell(account))} : std::nullopt;
}

void personal_data::set_phone(account_id account,
                              std::string_view typed,
                              std::move_only_function<void(result<void>)> tell) {
  auto const normal = normal_phone(typed);
  if (!normal && !typed.empty()) {
    return tell(std::unexpected{normal.error()});
  }
  auto row = stored_phone{};
  if (normal) {
    row = {.number = with_.seals.seal(*normal, phone_cell(account)),
           .hash = phone_search_key(with_.keys, *normal)};
  }
  decide<void>(
      with_.writes,
      [this, account, number = normal.value_or(""),
       row = std::move(row)](identity_db& db) -> result<void> {
        auto const contact = db.contacts.find(account);
        if (!contact) return refuse(refusal_code::unauthenticated);
        if (auto const linked = verified_phone_of(db, with_.seals, account)) {
          if (linked == number) return {};
          auto const email =
              with_.seals.open(contact->email, {"accounts.email", std::to_underlying(account)});
          if (!number.empty() || email.empty() || !contact->recovers_password) {
            return refuse(refusal_code::phone_signs_in);
          }
        }
        row.number.empty() ? db.persons.erase_phone(account) : db.persons.set_phone(account, row);
        return {};
      },
      std::move(tell));
}

void personal_data::erase(account_id account, std::move_only_function<void(result<void>)> tell) {
  with_.writes.post(std::make_unique<erasure>(erasure::parts{
      .account = account, .recent = recent_, .sessions = sessions_, .tell = std::move(tell)}));
}

}  // namespace chepiao
