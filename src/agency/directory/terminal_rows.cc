#include "agency/directory/terminal_rows.h"

#include <algorithm>
#include <utility>

#include "agency/directory/next_number.h"
#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

cell terminal_remark(agency::terminal_id id) {
  return {.column = "terminals.remark", .row = std::to_underlying(id)};
}

// Apart by blanks.
signing::address_list addresses_in(std::string_view text) {
  auto all = std::vector<std::string>{};
  while (!text.empty()) {
    auto const end = std::min(text.find(' '), text.size());
    all.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  auto out = signing::address_list::parse(all);
  if (!out) {
    throw corrupt_bytes{"agency.db names a network that cannot be"};
  }
  return *std::move(out);
}

// Four columns in a row.
kept_secret secret_at(sql::statement const& row, int column) {
  return {.current = value_at<std::vector<std::byte>>(row, column),
          .previous = value_at<std::vector<std::byte>>(row, column + 1),
          .previous_until = value_at<instant>(row, column + 2),
          .made_at = value_at<instant>(row, column + 3)};
}

agency::office_no terminal_office_at(sql::statement const& row, int column) {
  auto const office = agency::office_no::parse(row.text(column));
  if (!office) {
    throw corrupt_bytes{"agency.db has a terminal of no office"};
  }
  return *office;
}

agency::terminal_terms terms_at(sql::statement const& row, int column) {
  return {.office = terminal_office_at(row, column),
          .group = value_at<agency::terminal_group>(row, column + 1),
          .types = value_at<std::uint16_t>(row, column + 2),
          .slots = value_at<std::uint8_t>(row, column + 3),
          .queue_max = value_at<std::uint8_t>(row, column + 4),
          .weight = value_at<std::uint8_t>(row, column + 5),
          .mode = value_at<agency::terminal_mode>(row, column + 6),
          .is_simple = row.integer(column + 7) != 0};
}

std::optional<digest256> invitation_at(sql::statement const& row, int column) {
  if (row.is_null(column)) {
    return std::nullopt;
  }
  auto out = digest256{};
  std::ranges::copy(row.blob(column).first(out.size()), out.begin());
  return out;
}

}  // namespace

cell secret_of(agency::terminal_id id) {
  return {.column = "terminals.secret", .row = std::to_underlying(id)};
}
cell signing_secret_of(std::uint64_t config) {
  return {.column = "api_configs.secret", .row = config};
}
cell callback_secret_of(std::uint64_t config) {
  return {.column = "api_configs.callback", .row = config};
}

terminal_book load_terminals(sql::connection& db, cipher const& seals) {
  auto out = terminal_book{};
  auto groups = db.prepare("SELECT name, number FROM terminal_groups");
  while (groups.step()) {
    out.groups.emplace(value_at<std::string>(groups, 0),
                       value_at<agency::terminal_group>(groups, 1));
  }
  auto rows = db.prepare(
      "SELECT id, pid, terminals.name, kind, remark, coalesce(terminal_groups.name, ''), addresses,"
      " office, coalesce(grp, 0), types, slots, queue_max, weight, mode, is_simple,"
      " secret, old_secret, old_secret_until, secret_made_at,"
      " invitation, invitation_until, created_at, assigned_administrator, assigned_user,"
      " features FROM terminals LEFT JOIN terminal_groups ON grp = number");
  while (rows.step()) {
    auto const id = value_at<agency::terminal_id>(rows, 0);
    auto terms = terms_at(rows, 7);
    terms.assigned = {value_at<account_id>(rows, 22), value_at<account_id>(rows, 23)};
    terms.features = value_at<std::uint16_t>(rows, 24);
    out.put({.id = id,
             .details = {.pid = value_at<std::string>(rows, 1),
                         .name = value_at<std::string>(rows, 2),
                         .kind = value_at<std::string>(rows, 3),
                         .remark = seals.open(rows.blob(4), terminal_remark(id)),
                         .group = value_at<std::string>(rows, 5),
                         .terms = terms,
                         .addresses = addresses_in(rows.text(6))},
             .secret = secret_at(rows, 15),
             .invitation = invitation_at(rows, 19),
             .invitation_until = value_at<instant>(rows, 20),
             .created_at = value_at<instant>(rows, 21)});
  }
  out.deleted = load_deleted_terminals(db);
  return out;
}

std::map<agency::terminal_id, terminal> load_deleted_terminals(sql::connection& db) {
  auto out = std::map<agency::terminal_id, terminal>{};
  auto rows = db.prepare(
      "SELECT id, pid, name, kind, office, created_at, deleted_at FROM deleted_terminals");
  while (rows.step()) {
    auto const id = value_at<agency::terminal_id>(rows, 0);
    out.emplace(id, terminal{.id = id,
                             .details = {.pid = value_at<std::string>(rows, 1),
                                         .name = value_at<std::string>(rows, 2),
                                         .kind = value_at<std::string>(rows, 3),
                                         .terms = {.office = terminal_office_at(rows, 4),
                                                   .mode = agency::terminal_mode::disabled}},
                             .created_at = value_at<instant>(rows, 5),
                             .deleted_at = value_at<instant>(rows, 6)});
  }
  return out;
}

void erase_terminal(sql::connection& db, agency::terminal_id id, instant now) {
  constexpr auto kDeletedMax = 10'000;
  run_once(db,
           "INSERT INTO deleted_terminals (id, office, pid, name, kind, created_at, deleted_at)"
           " SELECT id, office, pid, name, kind, created_at, ? FROM terminals WHERE id = ?",
           now, id);
  run_once(db,
           "DELETE FROM deleted_terminals"
           " WHERE number <= (SELECT max(number) FROM deleted_terminals) - ?",
           kDeletedMax);
  run_once(db, "DELETE FROM terminal_facts WHERE terminal = ?", id);
  run_once(db, "DELETE FROM terminals WHERE id = ?", id);
}

void store(sql::connection& db, cipher const& seals, terminal const& t) {
  auto const& [pid, name, kind, remark, group, terms, addresses] = t.details;
  auto const has_group = terms.group != agency::terminal_group{};
  run_once(
      db,
      "INSERT INTO terminals (id, office, pid, name, kind, remark, grp, types, slots, queue_max,"
      " weight, mode, addresses, secret, old_secret, old_secret_until, secret_made_at,"
      " invitation, invitation_until, created_at, is_simple, assigned_administrator,"
      " assigned_user, features)"
      " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
      " ON CONFLICT (id) DO UPDATE SET office = excluded.office, pid = excluded.pid,"
      " name = excluded.name, kind = excluded.kind, remark = excluded.remark,"
      " grp = excluded.grp, types = excluded.types, slots = excluded.slots,"
      " queue_max = excluded.queue_max, weight = excluded.weight, mode = excluded.mode,"
      " addresses = excluded.addresses, secret = excluded.secret,"
      " old_secret = excluded.old_secret, old_secret_until = excluded.old_secret_until,"
      " secret_made_at = excluded.secret_made_at, invitation = excluded.invitation,"
      " invitation_until = excluded.invitation_until, is_simple = excluded.is_simple,"
      " assigned_administrator = excluded.assigned_administrator,"
      " assigned_user = excluded.assigned_user, features = excluded.features",
      t.id, terms.office.text(), pid, name, kind, seals.seal(remark, terminal_remark(t.id)),
      has_group ? std::optional{terms.group} : std::nullopt, terms.types.to_ulong(), terms.slots,
      terms.queue_max, terms.weight, terms.mode, words_of(addresses.texts()), t.secret.current,
      t.secret.previous, t.secret.previous_until, t.secret.made_at, t.invitation,
      t.invitation_until, t.created_at, terms.is_simple, terms.assigned.administrator,
      terms.assigned.user, terms.features.to_ulong());
}

agency::terminal_group group_number(sql::connection& db, std::string const& name) {
  auto known = db.prepare("SELECT number FROM terminal_groups WHERE name = ?");
  known.bind(1, name);
  if (known.step()) {
    return value_at<agency::terminal_group>(known, 0);
  }
  auto const number = next_number(db, "terminal group");
  run_once(db, "INSERT INTO terminal_groups (number, name) VALUES (?, ?)", number, name);
  return static_cast<agency::terminal_group>(number);
}

config_book load_configs(sql::connection& db) {
  auto out = config_book{};
  auto rows = db.prepare(
      "SELECT number, account, name, tier, style, may_omit_time, addresses, is_always_200,"
      " is_enabled, key_hash, key_prefix, secret, old_secret, old_secret_until, secret_made_at,"
      " callback, old_callback, old_callback_until, callback_made_at, created_at FROM api_configs");
  while (rows.step()) {
    auto hash = digest256{};
    std::ranges::copy(rows.blob(9).first(hash.size()), hash.begin());
    out.put({.number = value_at<std::uint64_t>(rows, 0),
             .user = value_at<account_id>(rows, 1),
             .details = {.name = value_at<std::string>(rows, 2),
                         .tier = value_at<signing::tier>(rows, 3),
                         .style = value_at<signing::sign_style>(rows, 4),
                         .may_omit_time = rows.integer(5) != 0,
                         .addresses = addresses_in(rows.text(6)),
                         .is_always_200 = rows.integer(7) != 0,
                         .is_enabled = rows.integer(8) != 0},
             .key_hash = hash,
             .key_prefix = value_at<std::string>(rows, 10),
             .signing = secret_at(rows, 11),
             .callbacks = secret_at(rows, 15),
             .created_at = value_at<instant>(rows, 19)});
  }
  return out;
}

void store(sql::connection& db, api_config const& c) {
  auto const& d = c.details;
  run_once(
      db,
      "INSERT INTO api_configs (number, account, name, tier, style, may_omit_time, addresses,"
      " is_always_200, is_enabled, key_hash, key_prefix, secret, old_secret, old_secret_until,"
      " secret_made_at, callback, old_callback, old_callback_until, callback_made_at,"
      " created_at)"
      " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
      " ON CONFLICT (number) DO UPDATE SET name = excluded.name, tier = excluded.tier,"
      " style = excluded.style, may_omit_time = excluded.may_omit_time,"
      " addresses = excluded.addresses, is_always_200 = excluded.is_always_200,"
      " is_enabled = excluded.is_enabled, secret = excluded.secret,"
      " old_secret = excluded.old_secret, old_secret_until = excluded.old_secret_until,"
      " secret_made_at = excluded.secret_made_at, callback = excluded.callback,"
      " old_callback = excluded.old_callback, old_callback_until = excluded.old_callback_until,"
      " callback_made_at = excluded.callback_made_at",
      c.number, c.user, d.name, d.tier, d.style, d.may_omit_time, words_of(d.addresses.texts()),
      d.is_always_200, d.is_enabled, c.key_hash, c.key_prefix, c.signing.current,
      c.signing.previous, c.signing.previous_until, c.signing.made_at, c.callbacks.current,
      c.callbacks.previous, c.callbacks.previous_until, c.callbacks.made_at, c.created_at);
}

void erase_config(sql::connection& db, std::uint64_t number) {
  run_once(db, "DELETE FROM api_configs WHERE number = ?", number);
}

}  // namespace chepiao::offices
