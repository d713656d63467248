#include "identity/accounts/name_index.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/search_keys.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/db/bulk_insert.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kTypedWordsMax = std::size_t{12};
constexpr auto kWordUsesCountedMax = 20'000;
constexpr auto kListedPassengers = "passenger IN (SELECT CAST(value AS INTEGER) FROM json_each(?))";

std::string passenger_list(std::span<passenger_id const> ids) {
  auto out = std::string{"["};
  for (auto const id : ids) {
    fmt::format_to(std::back_inserter(out), "{}{}", out.size() > 1 ? "," : "",
                   static_cast<std::int64_t>(id));
  }
  return out + ']';
}

// The parameters of `text` are the words, and then `last`.
std::vector<passenger_id> passengers_with_words(sql::connection& db,
                                                std::string const& text,
                                                std::span<std::int64_t const> words,
                                                auto const& last) {
  auto out = std::vector<passenger_id>{};
  if (words.empty()) return out;
  auto query = db.prepare(text);
  auto at = 0;
  for (auto const word : words) {
    query.bind(++at, word);
  }
  for (bind_value(query, at + 1, last); query.step();) {
    out.push_back(value_at<passenger_id>(query, 0));
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace

bool has_unindexed_names(sql::connection& db) {
  return db.prepare("SELECT 1 FROM travellers WHERE has_words = 0 ORDER BY created_at LIMIT 1")
      .step();
}

bool index_names(sql::connection& db,
                 cipher const& seals,
                 key_ring const& keys,
                 std::size_t limit) {
  auto ids = std::vector<passenger_id>{};
  auto words = std::vector<std::pair<std::int64_t, passenger_id>>{};
  auto rows = db.prepare(
      "SELECT passenger, name FROM travellers WHERE has_words = 0 ORDER BY created_at DESC LIMIT "
      "?");
  for (fill(rows, limit); rows.step();) {
    auto const id = ids.emplace_back(value_at<passenger_id>(rows, 0));
    try {
      auto const name = seals.open(rows.blob(1), {"travellers.name", std::to_underlying(id)});
      for (auto const word : stored_word_keys(keys, name)) {
        words.emplace_back(word, id);
      }
    } catch (corrupt_bytes const& e) {
      report_failure("indexing a traveller's name", e);
    }
  }
  sql::bulk_insert{db, "INSERT OR IGNORE INTO traveller_words", 2}.run(
      words, [](auto const& row, auto const& values) { values(row.first, row.second); });
  run_once(db, fmt::format("UPDATE travellers SET has_words = 1 WHERE {}", kListedPassengers),
           passenger_list(ids));
  return ids.size() < limit;
}

name_query::name_query(sql::connection& db, key_ring const& keys, std::string_view typed)
    : words_{typed_word_keys(keys, typed)} {
  if (words_.size() > kTypedWordsMax || typed.contains('@')) words_.clear();
  if (words_.size() < 2) return;
  auto uses =
      db.prepare("SELECT count(*) FROM (SELECT 1 FROM traveller_words WHERE word = ? LIMIT ?)");
  auto fewest = std::int64_t{kWordUsesCountedMax};
  for (auto& word : words_) {
    auto const reset = reset_after{uses};
    if (fill(uses, word, fewest).step() && uses.integer(0) < fewest) {
      fewest = uses.integer(0);
      std::swap(word, words_.front());
    }
  }
}

std::string name_query::select() const {
  // In the primary key, the travellers of one word share a few pages.
  auto out = std::string{
      "SELECT passenger FROM traveller_words w"
      " INDEXED BY sqlite_autoindex_traveller_words_1 WHERE word = ?"};
  for (auto i = std::size_t{1}; i < words_.size(); ++i) {
    out += " AND EXISTS (SELECT 1 FROM traveller_words WHERE word = ? AND passenger = w.passenger)";
  }
  return out;
}

std::vector<passenger_id> name_query::any(sql::connection& db, std::size_t limit) const {
  return passengers_with_words(db, select() + " LIMIT ?", words_, limit);
}

std::vector<passenger_id> name_query::among(sql::connection& db,
                                            std::span<passenger_id const> candidates) const {
  return passengers_with_words(db, select() + " AND " + kListedPassengers, words_,
                               passenger_list(candidates));
}

std::vector<traveller_hit> newest_travellers(sql::connection& db,
                                             std::span<passenger_id const> ids,
                                             std::size_t limit) {
  auto const list = passenger_list(ids);
  auto query = db.prepare(fmt::format(
      "SELECT account, passenger FROM travellers WHERE {} ORDER BY created_at DESC LIMIT ?",
      kListedPassengers));
  auto out = std::vector<traveller_hit>{};
  for (fill(query, list, limit); query.step();) {
    auto& hit = out.emplace_back();
    read_row(query, hit.account, hit.passenger);
  }
  return out;
}

}  // namespace chepiao
