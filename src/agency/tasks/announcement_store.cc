#include "agency/tasks/announcement_store.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "agency/tasks/inbox.h"
#include "agency/tasks/inbox_feed.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/writer.h"
#include "platform/crypto/cipher.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

// Terminals wait while the writer fills inboxes.
constexpr auto kDeliveriesPerTurn = std::ptrdiff_t{250};
constexpr auto kEveryAnnouncement =
    "SELECT id, user, scopes, recipients, at, title, text FROM announcements";

cell announcement_title_cell(std::uint64_t id) {
  return {.column = "announcements.title", .row = id};
}

cell announcement_text_cell(std::uint64_t id) {
  return {.column = "announcements.text", .row = id};
}

announcement announcement_in(sql::statement const& row, cipher const& keys) {
  auto out = announcement{};
  read_row(row, out.id, out.author, out.scopes, out.recipients, out.at);
  out.title = keys.open(row.blob(5), announcement_title_cell(out.id));
  out.text = keys.open(row.blob(6), announcement_text_cell(out.id));
  return out;
}

bool has_announcement(sql::connection& db, std::uint64_t id) {
  auto query = db.prepare("SELECT 1 FROM announcements WHERE id = ?");
  return fill(query, id).step();
}

}  // namespace

announcement_store::announcement_store(writer& w,
                                       reading_room& room,
                                       inbox_feed& feed,
                                       cipher const& keys)
    : writer_{w}, room_{room}, feed_{feed}, cipher_{keys} {}

void announcement_store::publish(announcement draft,
                                 std::vector<account_id> recipients,
                                 told<std::uint64_t> done) {
  draft.recipients = recipients.size();
  auto then_deliver = [this, recipients = std::move(recipients),
                       done = std::move(done)](result<std::uint64_t> id) mutable {
    if (id) {
      deliver(*id, std::move(recipients), std::move(done));
    } else {
      done(std::move(id));
    }
  };
  using inserting = writer::writing<std::uint64_t>;
  writer_.ask_to_write(told<std::uint64_t>{std::move(then_deliver)},
                       [this, draft = std::move(draft)]() mutable -> result<inserting> {
                         return [this, draft = std::move(draft), now = writer_.now()] {
                           return insert(draft, now);
                         };
                       });
}

std::uint64_t announcement_store::insert(announcement const& draft, instant now) {
  auto& db = writer_.db();
  auto inserted = db.prepare(
      "INSERT INTO announcements (user, scopes, recipients, at, title, text) "
      "VALUES (?, ?, ?, ?, x'', x'') RETURNING id");
  fill(inserted, draft.author, draft.scopes, draft.recipients, now).step();
  auto const id = value_at<std::uint64_t>(inserted, 0);
  inserted.run();
  run_once(db, "UPDATE announcements SET title = ?, text = ? WHERE id = ?",
           cipher_.seal(draft.title, announcement_title_cell(id)),
           cipher_.seal(draft.text, announcement_text_cell(id)), id);
  run_once(db,
           "DELETE FROM announcements WHERE user = ?1 AND id <= "
           "(SELECT id FROM announcements WHERE user = ?1 ORDER BY id DESC LIMIT 1 OFFSET ?2)",
           draft.author, kAnnouncementsPerAuthor);
  return id;
}

void announcement_store::deliver(std::uint64_t id,
                                 std::vector<account_id> remaining,
                                 told<std::uint64_t> done) {
  if (remaining.empty()) {
    return done(id);
  }
  auto const first = remaining.end() - std::min(std::ssize(remaining), kDeliveriesPerTurn);
  auto batch = std::vector<account_id>{first, remaining.end()};
  remaining.erase(first, remaining.end());
  auto then_continue = [this, id, remaining = std::move(remaining),
                        done = std::move(done)](result<void> const& written) mutable {
    if (written) {
      deliver(id, std::move(remaining), std::move(done));
    } else {
      done(std::unexpected{written.error()});
    }
  };
  writer_.ask(told<void>{std::move(then_continue)},
              [this, id, batch = std::move(batch)]() mutable -> result<void> {
                writer_.write([this, id, batch = std::move(batch), now = writer_.now()] {
                  if (!has_announcement(writer_.db(), id)) {  // withdrawn meanwhile
                    return;
                  }
                  auto inboxes = inbox{writer_.db()};
                  auto const what = notice{
                      .kind = notice_kind::announcement, .subject = std::to_string(id), .at = now};
                  for (auto const user : batch) {
                    inboxes.add(user, what);
                  }
                });
                return {};
              });
}

void announcement_store::withdraw(std::uint64_t id, told<void> done) {
  writer_.ask(std::move(done), [this, id]() -> result<void> {
    writer_.write([this, id] {
      auto readers =
          writer_.db().prepare("SELECT user FROM notices WHERE kind = 9 AND subject = ?");
      fill(readers, std::to_string(id));
      while (readers.step()) {
        feed_.note_change(value_at<account_id>(readers, 0));
      }
      run_once(writer_.db(), "DELETE FROM announcements WHERE id = ?", id);
    });
    return {};
  });
}

void announcement_store::expire(told<void> done) {
  writer_.ask(std::move(done), [this]() -> result<void> {
    writer_.write([this, oldest = writer_.now() - kAnnouncementLifetime] {
      run_once(writer_.db(), "DELETE FROM announcements WHERE at < ?", oldest);
    });
    return {};
  });
}

std::optional<announcement> announcement_store::find(std::uint64_t id) const {
  return room_.with([&](auto& db) {
    auto query = db.prepare(fmt::format("{} WHERE id = ?", kEveryAnnouncement));
    return fill(query, id).step() ? std::optional{announcement_in(query, cipher_)} : std::nullopt;
  });
}

page<announcement> announcement_store::list(std::function<bool(std::string_view)> const& accepts,
                                            page_place at) const {
  auto const limit = std::clamp<std::size_t>(at.limit, 1, kPageMax);
  auto const before = at.before > 0 ? at.before : std::numeric_limits<std::int64_t>::max();
  return room_.with([&](auto& db) {
    auto query = db.prepare(fmt::format("{} WHERE id < ? ORDER BY id DESC", kEveryAnnouncement));
    fill(query, before);
    auto out = page<announcement>{};
    while (query.step()) {
      if (!accepts(query.text(2))) {
        continue;
      }
      if (out.rows.size() == limit) {
        out.next = out.rows.back().id;
        break;
      }
      out.rows.push_back(announcement_in(query, cipher_));
    }
    return out;
  });
}

}  // namespace chepiao::bureau
