#include "identity/accounts/customer_search.h"

#include <algorithm>
#include <string>
#include <utility>

#include "identity/accounts/decision.h"
#include "identity/accounts/document.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/form.h"
#include "identity/accounts/phone_number.h"
#include "identity/accounts/search_keys.h"
#include "platform/base/bytes.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

// Buyers with new travellers wait for one such batch at most.
constexpr auto kIndexedAtOnce = std::size_t{200};

enum class indexing_state : std::uint8_t { postponed, under_way, done };

// Rows read for each name that is wanted, since anagrams share a key.
constexpr auto kNameCandidatesFactor = std::size_t{4};

// A damaged row must not keep the others from being indexed or found.
std::optional<traveller> readable_traveller(identity_db& db, cipher const& seals, passenger_id id) {
  try {
    return db.travellers.find(id, seals);
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

std::vector<digest256> email_keys_of(key_ring const& keys, std::string const& text) {
  if (!text.contains('@')) {
    return {};
  }
  // Addresses from release 0.1.0 and from identity providers are stored as they were given.
  auto out = std::vector{email_key(keys, text)};
  if (auto const normal = normal_email(text); normal && email_key(keys, *normal) != out.front()) {
    out.push_back(email_key(keys, *normal));
  }
  return out;
}

}  // namespace

std::string_view name_of(matched_field field) {
  switch (field) {
    case matched_field::username:
      return "username";
    case matched_field::email:
      return "email";
    case matched_field::phone:
      return "phone";
    case matched_field::document:
      return "document";
    case matched_field::name:
      return "name";
  }
  std::unreachable();
}

customer_search::customer_search(identity_means const& with)
    : with_{with}, is_index_complete_{with.readers.with([](identity_db& db) {
        return !db.travellers.has_pending() && db.search.unindexed(1).empty();
      })} {
  if (!is_index_complete_) {
    catch_up();
  }
}

void customer_search::catch_up() {
  is_index_complete_ = false;
  if (!std::exchange(is_indexing_, true)) {
    index_next_batch(writing::now);
  }
}

// A batch that is refused, as on a full disk, ends the work until the next catch_up() or start.
void customer_search::index_next_batch(writing when) {
  decide<indexing_state>(
      with_.writes,
      [this](identity_db& db) -> result<indexing_state> {
        if (with_.writes.is_busy()) {
          return indexing_state::postponed;
        }
        db.travellers.settle_oldest(kIndexedAtOnce);
        auto const batch = db.search.unindexed(kIndexedAtOnce);
        for (auto const& hit : batch) {
          auto const who = readable_traveller(db, with_.seals, hit.passenger).value_or(traveller{});
          db.search.set_keys(hit.passenger, name_search_key(with_.keys, who.name),
                             number_search_key(with_.keys, normal_number(who.document_number)));
        }
        auto const is_done = batch.size() < kIndexedAtOnce && !db.travellers.has_pending();
        return is_done ? indexing_state::done : indexing_state::under_way;
      },
      [this](result<indexing_state> const& state) {
        if (state && *state != indexing_state::done) {
          auto const waits = *state == indexing_state::postponed;
          return index_next_batch(waits ? writing::with_others : writing::now);
        }
        is_indexing_ = false;
        is_index_complete_ = state.has_value();
      },
      when);
}

customer_matches customer_search::find(std::string_view typed, std::size_t limit) const {
  auto out = customer_matches{.found = {}, .is_index_complete = is_index_complete_};
  auto const text = typed.size() > kTextBytesMax ? "" : visible_text(half_width(typed));
  if (text.empty()) {
    return out;
  }
  auto const wanted = limit + 1;
  auto const add_accounts = [&](matched_field field, std::vector<account_id> const& accounts) {
    for (auto const account : accounts) {
      out.found.push_back({.field = field, .account = account, .passenger = {}});
    }
  };
  auto const add_traveller = [&](matched_field field, traveller_hit const& hit) {
    out.found.push_back({.field = field, .account = hit.account, .passenger = hit.passenger});
  };
  auto const phones = possible_phones(text);
  auto const number = normal_number(text);
  with_.readers.with([&](identity_db& db) {
    if (auto const named = db.accounts.find(normal_username(text))) {
      add_accounts(matched_field::username, {named->id});
    }
    for (auto const& key : email_keys_of(with_.keys, text)) {
      add_accounts(matched_field::email, db.search.by_email(key, wanted));
    }
    for (auto const& phone : phones) {
      add_accounts(matched_field::phone,
                   db.search.by_phone(phone_search_key(with_.keys, phone), wanted));
    }
    if (!number.empty()) {
      for (auto const& hit : db.search.by_number(number_search_key(with_.keys, number), wanted)) {
        add_traveller(matched_field::document, hit);
      }
    }
    auto const candidates =
        db.search.by_name(name_search_key(with_.keys, text), wanted * kNameCandidatesFactor);
    out.is_truncated = candidates.size() == wanted * kNameCandidatesFactor;
    for (auto const& hit : candidates) {
      if (out.found.size() >= wanted) {
        break;
      }
      auto const who = readable_traveller(db, with_.seals, hit.passenger);
      if (who && is_same_name(who->name, text)) {
        add_traveller(matched_field::name, hit);
      }
    }
  });
  out.is_truncated |= out.found.size() > limit;
  out.found.resize(std::min(out.found.size(), limit));
  return out;
}

}  // namespace chepiao
