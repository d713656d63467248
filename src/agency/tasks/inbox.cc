#include "agency/tasks/inbox.h"

#include "agency/tasks/notice_preferences.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::bureau {

inbox::inbox(sql::connection& db)
    : preference_{db.prepare(
          "SELECT on_page, by_email FROM notice_preferences WHERE user = ? AND kind = ?")},
      queue_email_{db.prepare(
          "INSERT INTO notice_emails (user, kind, task, terminal, subject, at, pending) "
          "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT (user, kind) DO UPDATE SET task = ?3, "
          "terminal = ?4, subject = ?5, at = ?6, pending = notice_emails.pending + ?7")},
      replace_{db.prepare(
          "DELETE FROM notices WHERE user = ? AND is_read = 0 AND kind = ? AND task = ? "
          "AND terminal = ? AND (subject = ? OR kind = 3)")},  // the amount left may differ
      take_unread_{db.prepare(
          "DELETE FROM notices WHERE user = ? AND is_read = 0 AND kind = ? RETURNING events")},
      count_unread_{db.prepare("SELECT CAST(coalesce(sum(events), 0) AS INTEGER) FROM notices "
                               "WHERE user = ? AND is_read = 0 AND kind = ?")},
      add_{db.prepare("INSERT INTO notices (user, kind, task, terminal, subject, at, events) "
                      "VALUES (?, ?, ?, ?, ?, ?, ?)")},
      trim_{db.prepare(
          "DELETE FROM notices WHERE user = ?1 AND id <= "
          "(SELECT id FROM notices WHERE user = ?1 ORDER BY id DESC LIMIT 1 OFFSET ?2)")} {
  static_assert(static_cast<int>(notice_kind::low_balance) == 3);
}

notice_channels inbox::channels_of(account_id user, notice_kind kind) {
  auto out = default_channels(kind);
  auto const cleared = reset_after{preference_};
  if (fill(preference_, user, kind).step()) {
    read_row(preference_, out.on_page, out.by_email);
  }
  return out;
}

void inbox::add(account_id user, notice const& what) {
  auto const wanted = channels_of(user, what.kind);
  if (wanted.by_email) {
    queue_email(user, what);
  }
  if (!wanted.on_page) {
    return;
  }
  fill(replace_, user, what.kind, what.task, what.terminal, what.subject).run();
  insert(user, what);
}

void inbox::add_or_merge(account_id user, std::span<notice const> all, std::uint64_t most) {
  auto summary = all.back();
  summary.count = all.size();
  auto unread = summary.count;
  {
    auto const cleared = reset_after{count_unread_};
    fill(count_unread_, user, summary.kind).step();
    unread += value_at<std::uint64_t>(count_unread_, 0);
  }
  if (unread <= most) {
    for (auto const& each : all) add(user, each);
    return;
  }
  auto const wanted = channels_of(user, summary.kind);
  if (wanted.by_email) queue_email(user, summary);
  if (wanted.on_page) merge(user, summary);
}

void inbox::merge(account_id user, notice what) {
  {
    auto const cleared = reset_after{take_unread_};
    for (fill(take_unread_, user, what.kind); take_unread_.step();) {
      what.count += value_at<std::uint64_t>(take_unread_, 0);
    }
  }
  insert(user, what);
}

void inbox::queue_email(account_id user, notice const& what) {
  fill(queue_email_, user, what.kind, what.task, what.terminal, what.subject, what.at, what.count)
      .run();
}

void inbox::insert(account_id user, notice const& what) {
  fill(add_, user, what.kind, what.task, what.terminal, what.subject, what.at, what.count).run();
  fill(trim_, user, kNoticesKept).run();
}

}  // namespace chepiao::bureau
