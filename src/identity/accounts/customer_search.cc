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
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "platform/text/half_width.h"
#include "platform/text/typed_text.h"

namespace chepiao {
namespace {

// Buyers with new travellers wait for one such batch at most.
constexpr auto kIndexedAtOnce = std::size_t{200};
constexpr auto kNewNamesMax = std::size_t{32};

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

bool has_new_names(identity_means const& with) {
  return with.readers.with([](identity_db& db) { return has_unindexed_names(db.connection); });
}

// The travellers with this whole name whom its words miss, because it is spaced differently.
void add_respaced_names(identity_db& db,
                        identity_means const& with,
                        std::string_view text,
                        std::size_t wanted,
                        people_matches& out) {
  auto const candidates =
      db.search.by_name(name_search_key(with.keys, text), wanted * kNameCandidatesFactor);
  auto ids = std::vector<passenger_id>(candidates.size());
  std::ranges::transform(candidates, ids.begin(), &traveller_hit::passenger);
  auto const named = out.words.among(db.connection, ids);
  for (auto const& hit : candidates) {
    if (out.others.found.size() >= wanted) break;
    if (std::ranges::binary_search(named, hit.passenger)) continue;
    out.others.is_truncated = candidates.size() == wanted * kNameCandidatesFactor;
    auto const who = readable_traveller(db, with.seals, hit.passenger);
    if (who && is_same_name(who->name, text)) {
      out.others.found.push_back({matched_field::name, hit.account, hit.passenger});
    }
  }
}

void keep_first_matches(customer_matches& matches, std::size_t limit) {
  matches.is_truncated |= matches.found.size() > limit;
  matches.found.resize(std::min(matches.found.size(), limit));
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
  if (!is_index_complete_ || has_new_names(with_)) {
    start_indexing();
  }
}

void customer_search::catch_up() {
  is_index_complete_ = false;
  start_indexing();
}

void customer_search::count_new_names(std::size_t count) {
  new_names_ += count;
  if (new_names_ >= kNewNamesMax) {
    new_names_ = 0;
    start_indexing();
  }
}

bool customer_search::index_new_names() const {
  if (!has_new_names(with_)) return true;
  auto const index = [this](identity_db& db) -> result<bool> {
    return index_names(db.connection, with_.seals, with_.keys, kIndexedAtOnce);
  };
  return await_result<bool>([&](auto done) { decide<bool>(with_.writes, index, std::move(done)); })
      .value_or(false);
}

void customer_search::start_indexing() {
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
        auto const is_done = index_names(db.connection, with_.seals, with_.keys, kIndexedAtOnce) &&
                             batch.size() < kIndexedAtOnce && !db.travellers.has_pending();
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
  auto people = find_people(typed, limit);
  auto const named = with_.readers.with(
      [&](identity_db& db) { return newest_travellers(db.connection, people.named, limit + 1); });
  for (auto const& hit : named) {
    people.others.found.push_back({matched_field::name, hit.account, hit.passenger});
  }
  keep_first_matches(people.others, limit);
  return std::move(people.others);
}

std::vector<passenger_id> customer_search::among(name_query const& words,
                                                 std::span<passenger_id const> candidates) const {
  return with_.readers.with(
      [&](identity_db& db) { return words.among(db.connection, candidates); });
}

people_matches customer_search::find_people(std::string_view typed, std::size_t limit) const {
  auto out = people_matches{.others = {.found = {}, .is_index_complete = is_index_complete_}};
  auto const text = typed.size() > kTextBytesMax ? "" : visible_text(half_width(typed));
  if (text.empty()) {
    return out;
  }
  auto const wanted = limit + 1;
  auto const add_accounts = [&](matched_field field, std::vector<account_id> const& accounts) {
    for (auto const account : accounts) {
      out.others.found.push_back({.field = field, .account = account, .passenger = {}});
    }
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
        out.others.found.push_back({matched_field::document, hit.account, hit.passenger});
      }
    }
    out.words = name_query{db.connection, with_.keys, text};
    add_respaced_names(db, with_, text, wanted, out);
    // Last, so that it has the travellers whose words were indexed meanwhile.
    out.named = out.words.any(db.connection, people_matches::kNamedMax + 1);
  });
  keep_first_matches(out.others, limit);
  return out;
}

}  // namespace chepiao
