#include "back_office/settings/settings_history.h"

#include <ranges>
#include <utility>

#include "back_office/settings/operator_settings.h"
#include "planning/catalog_versions/empty_bundle.h"

namespace chepiao {
namespace {

// The settings of the newest version that the history has read.
struct seen_settings {
  catalog_version version{};
  boost::json::object values;
};

seen_settings load_seen(sql::connection& db) {
  auto query = db.prepare("SELECT version, settings FROM settings_seen");
  if (!query.step()) {
    return {{}, setting_values(empty_bundle())};
  }
  return {static_cast<catalog_version>(query.integer(0)),
          boost::json::parse(query.text(1)).as_object()};
}

void insert_entry(sql::connection& db,
                  version_info const& info,
                  bool is_cause,
                  boost::json::array const& changes) {
  auto insert = db.prepare(
      "INSERT INTO settings_history (version, created_ms, source, comment, changes, author) "
      "VALUES (?, ?, ?, ?, ?, ?)");
  insert.bind(1, std::to_underlying(info.number))
      .bind(2, info.created_at.time_since_epoch().count())
      .bind(3, is_cause ? name_of(info.origin.source) : "")
      .bind(4, is_cause ? info.origin.comment : "")
      .bind(5, boost::json::serialize(changes));
  if (is_cause && info.origin.author) {
    insert.bind(6, static_cast<std::int64_t>(std::to_underlying(*info.origin.author)));
  }
  insert.run();
}

void store_seen(sql::connection& db, seen_settings const& seen) {
  db.prepare("INSERT OR REPLACE INTO settings_seen (id, version, settings) VALUES (1, ?, ?)")
      .bind(1, std::to_underlying(seen.version))
      .bind(2, boost::json::serialize(seen.values))
      .run();
}

}  // namespace

void update_settings_history(catalog_service const& versions, back_office_db& records) {
  auto seen = records.read(load_seen);
  auto const kept = versions.list();
  // Once a version has been read, only automatic ones are missing after it, and they
  // change no setting.
  auto has_predecessor = false;
  for (auto const& info : kept | std::views::reverse) {
    if (info.number <= seen.version) {
      has_predecessor = has_predecessor || !is_automatic(info.origin.source);
      continue;
    }
    if (is_automatic(info.origin.source)) {
      continue;
    }
    auto const version = versions.load(info.number);
    if (!version) {  // damaged, or removed just now
      has_predecessor = false;
      continue;
    }
    auto next = seen_settings{info.number, setting_values(version->content)};
    auto const changes = setting_changes(seen.values, next.values);
    auto const is_cause = has_predecessor || info.parent <= seen.version;
    records.write([&](sql::connection& db) {
      if (!changes.empty()) {
        insert_entry(db, info, is_cause, changes);
      }
      store_seen(db, next);
    });
    seen = std::move(next);
    has_predecessor = true;
  }
}

std::vector<settings_history_entry> read_settings_history(back_office_db& records,
                                                          std::int64_t before_version,
                                                          std::size_t limit) {
  return records.read([&](sql::connection& db) {
    auto query = db.prepare(
        "SELECT version, created_ms, source, author, comment, changes FROM settings_history "
        "WHERE version < ? ORDER BY version DESC LIMIT ?");
    query.bind(1, before_version).bind(2, static_cast<std::int64_t>(limit));
    auto out = std::vector<settings_history_entry>{};
    while (query.step()) {
      out.push_back({.version = query.integer(0),
                     .at = instant{milliseconds{query.integer(1)}},
                     .source = std::string{query.text(2)},
                     .author = query.is_null(3)
                                   ? std::nullopt
                                   : std::optional{static_cast<account_id>(query.integer(3))},
                     .comment = std::string{query.text(4)},
                     .changes = boost::json::parse(query.text(5)).as_array()});
    }
    return out;
  });
}

}  // namespace chepiao
