#include "agency/tasks/disruption_store.h"

#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "agency/tasks/callback_sender.h"
#include "agency/tasks/inbox.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kDisruptionsExpiredAtOnce = 500;
constexpr auto kEveryDisruption =
    "SELECT id, user, reference, is_pnr, at, details, title_zh, text_zh, title_en, text_en, "
    "(SELECT max(id) FROM disruptions later WHERE later.user = disruptions.user "
    "AND later.reference = disruptions.reference) FROM disruptions";

disruption_row disruption_in(sql::statement const& row) {
  auto out = disruption_row{};
  auto latest = std::uint64_t{0};
  read_row(row, out.id, out.user, out.reference, out.is_pnr, out.at, out.details, out.title_zh,
           out.text_zh, out.title_en, out.text_en, latest);
  out.is_superseded = latest > out.id;
  return out;
}

bool is_delivered(sql::connection& db, disruption_delivery const& what) {
  auto known =
      db.prepare("SELECT 1 FROM disruptions WHERE user = ? AND reference = ? AND source = ?");
  return fill(known, what.row.user, what.row.reference, what.source).step();
}

// Nothing if it was delivered before.
std::optional<std::uint64_t> insert_disruption(sql::connection& db,
                                               disruption_delivery const& what) {
  if (is_delivered(db, what)) return std::nullopt;
  auto const& row = what.row;
  auto insert = db.prepare(
      "INSERT INTO disruptions (user, reference, is_pnr, source, at, details, title_zh, text_zh, "
      "title_en, text_en) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id");
  fill(insert, row.user, row.reference, row.is_pnr, what.source, row.at, row.details, row.title_zh,
       row.text_zh, row.title_en, row.text_en)
      .step();
  return value_at<std::uint64_t>(insert, 0);
}

void store_deliveries(sql::connection& db,
                      std::vector<disruption_delivery> const& all,
                      instant now) {
  auto notices = std::map<account_id, std::vector<notice>>{};
  for (auto const& each : all) {
    auto const id = insert_disruption(db, each);
    if (!id) continue;
    notices[each.row.user].push_back(
        {.kind = notice_kind::disruption, .subject = std::to_string(*id), .at = now});
    if (each.callback) {
      run_once(db,
               "INSERT INTO callbacks (task, user, url, credential, state, created_at, next_at) "
               "VALUES (?1, ?2, ?3, ?4, 0, ?5, ?5)",
               callback_of_disruption(*id), each.row.user, each.callback->url, each.callback->key,
               now);
    }
  }
  auto inboxes = inbox{db};
  for (auto const& [user, theirs] : notices) {
    inboxes.add_or_merge(user, theirs, disruption_store::kInboxEntriesMax);
  }
}

void store_feed_position(sql::connection& db, feed_position const& reached) {
  constexpr auto kSetMark = "INSERT OR REPLACE INTO marks (name, value) VALUES (?, ?)";
  run_once(db, kSetMark, "feed_notice", reached.notice);
  run_once(db, kSetMark, "feed_step", reached.step);
}

// Returns how many.
std::int64_t delete_disruptions(sql::connection& db, std::string_view condition, auto value) {
  for (auto const* const table : {"callback_attempts", "callbacks"}) {
    run_once(db,
             fmt::format("DELETE FROM {} WHERE task IN (SELECT id + {} FROM disruptions WHERE {})",
                         table, kDisruptionCallbacksFrom, condition),
             value);
  }
  run_once(db, fmt::format("DELETE FROM disruptions WHERE {}", condition), value);
  return db.changes();
}

}  // namespace

void disruption_store::deliver(std::vector<disruption_delivery> all,
                               std::optional<feed_position> reached,
                               told<void> done) {
  writer_.ask(std::move(done), [this, all = std::move(all), reached]() mutable -> result<void> {
    auto called = std::set<account_id>{};
    for (auto const& each : all) {
      if (each.callback) called.insert(each.row.user);
    }
    writer_.write([this, all = std::move(all), reached, now = writer_.now()] {
      store_deliveries(writer_.db(), all, now);
      if (reached) store_feed_position(writer_.db(), *reached);
    });
    writer_.when_durable([this, called = std::move(called), now = writer_.now()](auto) {
      for (auto const user : called) sender_.note(user, now);
    });
    return {};
  });
}

std::optional<feed_position> disruption_store::position() const {
  return room_.with([](auto& db) -> std::optional<feed_position> {
    auto row = db.prepare(
        "SELECT notice.value, step.value FROM marks notice, marks step "
        "WHERE notice.name = 'feed_notice' AND step.name = 'feed_step'");
    if (!row.step()) return std::nullopt;
    return feed_position{row.integer(0), row.integer(1)};
  });
}

page<disruption_row> disruption_store::list(account_id user,
                                            std::string const& reference,
                                            page_place at) const {
  auto only = where{};
  only.add("user = ?", user);
  if (!reference.empty()) only.add("reference = ?", reference);
  return room_.with([&](auto& db) {
    return page_of<disruption_row>(db, kEveryDisruption, only, "id", at, disruption_in,
                                   [](auto const& row) { return row.id; });
  });
}

std::optional<disruption_row> disruption_store::find(std::uint64_t id) const {
  return room_.with([&](auto& db) { return find_disruption(db, id); });
}

bool disruption_store::has_delivered(disruption_delivery const& what) const {
  return room_.with([&](auto& db) { return is_delivered(db, what); });
}

std::optional<disruption_subscription> disruption_store::subscription_of(account_id user) const {
  return room_.with([&](auto& db) -> std::optional<disruption_subscription> {
    auto row = db.prepare("SELECT credential, url FROM disruption_subscriptions WHERE user = ?");
    if (!fill(row, user).step()) return std::nullopt;
    auto out = disruption_subscription{};
    read_row(row, out.key, out.url);
    return out;
  });
}

void disruption_store::subscribe(account_id user,
                                 std::optional<disruption_subscription> to,
                                 told<void> done) {
  writer_.ask(std::move(done), [this, user, to = std::move(to)]() -> result<void> {
    writer_.write([this, user, to] {
      auto& db = writer_.db();
      run_once(db, "DELETE FROM disruption_subscriptions WHERE user = ?", user);
      if (to) {
        run_once(db, "INSERT INTO disruption_subscriptions VALUES (?, ?, ?)", user, to->key,
                 to->url);
      }
    });
    return {};
  });
}

std::optional<disruption_row> find_disruption(sql::connection& db, std::uint64_t id) {
  auto row = db.prepare(fmt::format("{} WHERE id = ?", kEveryDisruption));
  return fill(row, id).step() ? std::optional{disruption_in(row)} : std::nullopt;
}

// Ids rise with time, which has no index.
bool expire_disruptions(sql::connection& db, instant before) {
  auto const condition =
      fmt::format("at < ? AND id IN (SELECT id FROM disruptions ORDER BY id LIMIT {})",
                  kDisruptionsExpiredAtOnce);
  return delete_disruptions(db, condition, before) > 0;
}

void erase_disruptions(sql::connection& db, account_id user) {
  delete_disruptions(db, "user = ?", user);
  run_once(db, "DELETE FROM disruption_subscriptions WHERE user = ?", user);
}

}  // namespace chepiao::bureau
