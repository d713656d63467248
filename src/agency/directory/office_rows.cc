#include "agency/directory/office_rows.h"

#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

std::uint64_t cell_row(agency::office_no number) {
  auto out = std::uint64_t{0};
  for (auto const letter : number.code) {
    out = out << 8U | static_cast<unsigned char>(letter);
  }
  return out;
}

cell contact_of(agency::office_no number) {
  return {.column = "offices.contact", .row = cell_row(number)};
}
cell remark_of(account_id user, agency::office_no number) {
  return {.column = "office_grants.remark", .row = std::to_underlying(user) ^ cell_row(number)};
}
cell username_of(account_id user) {
  return {.column = "members.username", .row = std::to_underlying(user)};
}

agency::office_no office_in(std::string_view text) {
  auto const number = agency::office_no::parse(text);
  if (!number) {
    throw corrupt_bytes{"agency.db names an office that cannot be"};
  }
  return *number;
}

scope part_in(std::string_view text) {
  auto const where = scope::parse(text);
  if (!where) {
    throw corrupt_bytes{"agency.db names a scope that cannot be"};
  }
  return *where;
}

}  // namespace

office_book load_offices(sql::connection& db, cipher const& seals) {
  auto out = office_book{};
  auto rows =
      db.prepare("SELECT number, name, scope, station, buyer, contact, is_open, kind FROM offices");
  while (rows.step()) {
    auto const number = office_in(rows.text(0));
    out.offices.emplace(number, office{.number = number,
                                       .name = value_at<std::string>(rows, 1),
                                       .where = part_in(rows.text(2)),
                                       .station = value_at<std::string>(rows, 3),
                                       .buyer = value_at<account_id>(rows, 4),
                                       .contact = seals.open(rows.blob(5), contact_of(number)),
                                       .is_open = rows.integer(6) != 0,
                                       .kind = value_at<office_kind>(rows, 7)});
  }
  auto grants = db.prepare(
      "SELECT account, office, until, is_suspended, remark, passed_on_by FROM office_grants");
  while (grants.step()) {
    auto const user = value_at<account_id>(grants, 0);
    auto const number = office_in(grants.text(1));
    out.grants[user].emplace(
        number, office_grant{.user = user,
                             .office = number,
                             .until = value_at<std::optional<instant>>(grants, 2),
                             .is_suspended = grants.integer(3) != 0,
                             .remark = seals.open(grants.blob(4), remark_of(user, number)),
                             .passed_on_by = value_at<account_id>(grants, 5)});
  }
  return out;
}

void store(sql::connection& db, cipher const& seals, office const& o) {
  run_once(db,
           "INSERT INTO offices (number, name, scope, station, buyer, contact, is_open, kind)"
           " VALUES (?, ?, ?, ?, ?, ?, ?, ?)"
           " ON CONFLICT (number) DO UPDATE SET name = excluded.name,"
           " scope = excluded.scope, station = excluded.station, buyer = excluded.buyer,"
           " contact = excluded.contact, is_open = excluded.is_open, kind = excluded.kind",
           o.number.text(), o.name, o.where.text(), o.station, o.buyer,
           seals.seal(o.contact, contact_of(o.number)), o.is_open, o.kind);
}

void store(sql::connection& db, cipher const& seals, office_grant const& g) {
  run_once(
      db,
      "INSERT OR REPLACE INTO office_grants"
      " (account, office, until, is_suspended, remark, passed_on_by) VALUES (?, ?, ?, ?, ?, ?)",
      g.user, g.office.text(), g.until, g.is_suspended,
      seals.seal(g.remark, remark_of(g.user, g.office)), g.passed_on_by);
}

void erase_grant(sql::connection& db,
                 office_book& book,
                 account_id user,
                 agency::office_no number) {
  auto users = book.passed_on_to(number, user);
  users.push_back(user);
  for (auto const each : users) {
    run_once(db, "DELETE FROM office_grants WHERE account = ? AND office = ?", each, number.text());
    auto& theirs = book.grants[each];
    theirs.erase(number);
    if (theirs.empty()) book.grants.erase(each);
  }
}

member_book load_members(sql::connection& db, cipher const& seals) {
  auto out = member_book{};
  auto rows = db.prepare(
      "SELECT account, username, scope, status, types, share, credit, low_balance, since"
      " FROM members");
  while (rows.step()) {
    auto const who = value_at<account_id>(rows, 0);
    auto const low =
        rows.is_null(7) ? std::nullopt : std::optional{value_at<agency::fine_units>(rows, 7)};
    out.members.emplace(who, member{.account = who,
                                    .username = seals.open(rows.blob(1), username_of(who)),
                                    .where = part_in(rows.text(2)),
                                    .status = value_at<member_status>(rows, 3),
                                    .types = value_at<std::uint16_t>(rows, 4),
                                    .share = value_at<std::uint8_t>(rows, 5),
                                    .credit = value_at<agency::fine_units>(rows, 6),
                                    .low_balance = low,
                                    .since = value_at<instant>(rows, 8)});
  }
  return out;
}

void store(sql::connection& db, cipher const& seals, member const& m) {
  run_once(db,
           "INSERT OR REPLACE INTO members"
           " (account, username, scope, status, types, share, credit, low_balance, since)"
           " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
           m.account, seals.seal(m.username, username_of(m.account)), m.where.text(), m.status,
           m.types.to_ulong(), m.share, m.credit, m.low_balance, m.since);
}

void erase_member(sql::connection& db, account_id who) {
  run_once(db, "DELETE FROM members WHERE account = ?", who);
}

}  // namespace chepiao::offices
