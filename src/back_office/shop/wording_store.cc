#include "back_office/shop/wording_store.h"

#include <utility>

#include <spdlog/spdlog.h>

#include "back_office/records/back_office_db.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

void raise_wording_revision(sql::connection& db) {
  run_once(db, "INSERT OR REPLACE INTO wording_revision VALUES (1, ?)", wording_revision(db) + 1);
}

bool fits_original(language in, std::string const& key, std::string const& text) {
  auto const& originals = built_in_texts(in);
  auto const original = originals.find(key);
  return original != originals.end() && !check_placeholders(key, original->second, text);
}

void load_translations(sql::connection& db) {
  for (auto const in : kLanguages) {
    auto texts = text_map{};
    auto rows = db.prepare("SELECT source, text FROM translations WHERE language = ?");
    for (rows.bind(1, language_code(in)); rows.step();) texts.emplace(rows.text(0), rows.text(1));
    use_translations(in, std::move(texts));
  }
}

bool are_within_limits(text_map const& translations) {
  auto bytes = std::size_t{0};
  for (auto const& [source, text] : translations) bytes += source.size() + text.size();
  return translations.size() <= kTranslationsPerLanguageMax &&
         bytes <= kTranslationBytesPerLanguageMax;
}

}  // namespace

std::int64_t wording_revision(sql::connection& db) {
  auto row = db.prepare("SELECT revision FROM wording_revision");
  return row.step() ? row.integer(0) : 0;
}

void load_wording(sql::connection& db) {
  auto wording = operator_wording{};
  for (auto rows = db.prepare("SELECT code FROM shop_languages ORDER BY sort_order");
       rows.step();) {
    if (auto const known = parse_language(rows.text(0))) wording.languages.push_back(*known);
  }
  for (auto rows = db.prepare("SELECT language, name, text FROM rewordings"); rows.step();) {
    auto code = std::string{};
    auto key = std::string{};
    auto text = std::string{};
    read_row(rows, code, key, text);
    if (auto const in = parse_language(code); in && fits_original(*in, key, text)) {
      wording.texts(*in).emplace(std::move(key), std::move(text));
    } else {
      spdlog::warn(
          "the rewording of {} ({}) is not used: no text has that key and its placeholders", key,
          code);
    }
  }
  use_wording(std::move(wording));
  load_translations(db);  // last, since a leader of an older release lacks the table
}

wording_store::wording_store(back_office_db& records) : records_{records} {
  records_.read(load_wording);
}

wording_store::~wording_store() {
  use_wording({});
  for (auto const in : kLanguages) use_translations(in, {});
}

void wording_store::set_languages(std::vector<language> const& languages) {
  auto const lock = std::lock_guard{mutex_};
  records_.write([&](sql::connection& db) {
    run_once(db, "DELETE FROM shop_languages");
    auto order = std::int64_t{0};
    for (auto const each : languages) {
      run_once(db, "INSERT INTO shop_languages VALUES (?, ?)", std::string{language_code(each)},
               order++);
    }
    raise_wording_revision(db);
  });
  auto next = *current_wording();
  next.languages = languages;
  use_wording(std::move(next));
}

void wording_store::reword(language in,
                           std::string const& key,
                           std::optional<std::string> const& text) {
  auto const lock = std::lock_guard{mutex_};
  auto const code = std::string{language_code(in)};
  records_.write([&](sql::connection& db) {
    run_once(db, "DELETE FROM rewordings WHERE language = ? AND name = ?", code, key);
    if (text) run_once(db, "INSERT INTO rewordings VALUES (?, ?, ?)", code, key, *text);
    raise_wording_revision(db);
  });
  auto next = *current_wording();
  next.texts(in).erase(key);
  if (text) next.texts(in).emplace(key, *text);
  use_wording(std::move(next));
}

bool wording_store::translate(language in, text_map const& changes) {
  auto const lock = std::lock_guard{mutex_};
  auto next = *current_translations(in);
  for (auto const& [source, text] : changes) {
    next.erase(source);
    if (!text.empty()) next.emplace(source, text);
  }
  if (!are_within_limits(next)) return false;
  auto const code = std::string{language_code(in)};
  records_.write([&](sql::connection& db) {
    for (auto const& [source, text] : changes) {
      auto const digest = to_hex(sha256_of(bytes_of(source)));
      run_once(db, "DELETE FROM translations WHERE language = ? AND digest = ?", code, digest);
      if (text.empty()) continue;
      run_once(db, "INSERT INTO translations VALUES (?, ?, ?, ?)", code, digest, source, text);
    }
    raise_wording_revision(db);
  });
  use_translations(in, std::move(next));
  return true;
}

}  // namespace chepiao
