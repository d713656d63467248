#include "agency/host/pnr_records.h"

#include <algorithm>
#include <string>
#include <utility>

#include "agency/host/words.h"
#include "identity/accounts/document.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/transaction.h"
#include "platform/text/ascii.h"

namespace chepiao::host {
namespace {

constexpr auto kAll = std::string_view{
    "SELECT number, office, account, order_id, series, version, made_at, last_day, sealed, "
    "made_by FROM pnrs "};

cell text_cell(std::int64_t number) {
  return {.column = "pnrs.sealed", .row = static_cast<std::uint64_t>(number)};
}

std::int64_t as_number(account_id id) {
  return static_cast<std::int64_t>(std::to_underlying(id));
}

std::string query(std::string_view condition) {
  return std::string{kAll}.append(condition);
}

}  // namespace

pnr_records::pnr_records(host_file& file,
                         digest256 const& key,
                         rng& chance,
                         std::span<secret_key const> key_rotations)
    : file_{file}, marks_{key}, seals_{rotated_keys(key, key_rotations), chance} {}

std::int64_t pnr_records::mark_of(agency::office_no office, mark by, std::string_view text) const {
  auto of = byte_writer{};
  of.put(by);
  of.put_text(office.text());
  of.put_text(by == mark::document ? normal_number(text) : upper_case(text));
  return static_cast<std::int64_t>(first_u64(marks_.of(of.bytes())));
}

void pnr_records::write_marks(pnr const& p) {
  auto add = file_.db.prepare("INSERT OR IGNORE INTO marks (what, pnr) VALUES (?, ?)");
  auto const put = [&](mark by, std::string_view text) {
    add.bind(1, mark_of(p.office, by, text)).bind(2, p.number).run();
  };
  for (auto const& who : p.text.people) {
    put(mark::name, who.name);
    put(mark::document, who.document_number);
  }
  for (auto const& each : p.text.remarks) {
    put(mark::remark, each);
  }
}

void pnr_records::seal_text(pnr const& p) {
  auto const text = bytes_of(p.text);
  auto const sealed =
      seals_.seal({reinterpret_cast<char const*>(text.data()), text.size()}, text_cell(p.number));
  file_.db.prepare("UPDATE pnrs SET sealed = ? WHERE number = ?")
      .bind_blob(1, sealed)
      .bind(2, p.number)
      .run();
  write_marks(p);
}

void pnr_records::insert(pnr& p) {
  auto added = file_.db.prepare(
      "INSERT INTO pnrs (office, account, order_id, series, version, made_at, last_day, made_by, "
      "sealed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, x'') RETURNING number");
  added.bind(1, p.office.text())
      .bind(2, as_number(p.account))
      .bind(3, to_text(p.order))
      .bind(4, p.series)
      .bind(5, p.version)
      .bind(6, p.made_at.time_since_epoch().count())
      .bind(7, std::int64_t{p.last_day.days})
      .bind(8, as_number(p.made_by))
      .step();
  p.number = added.integer(0);
  added.run();
  if (p.series == 0) {
    p.series = p.number;
    file_.db.prepare("UPDATE pnrs SET series = number WHERE number = ?").bind(1, p.number).run();
  }
  seal_text(p);
}

std::optional<pnr_records::written> pnr_records::known(std::optional<done_once> const& once) {
  if (!once) {
    return std::nullopt;
  }
  auto row = file_.db.prepare("SELECT pnr, meaning FROM done WHERE id = ?");
  row.bind_blob(1, once->id);
  if (!row.step()) {
    return std::nullopt;
  }
  auto const is_same = std::ranges::equal(row.blob(1), once->meaning);
  auto found = file_.db.prepare(query("WHERE number = ?"));
  found.bind(1, row.integer(0));
  found.step();
  return written{.what = read(found), .is_old = true, .is_same = is_same};
}

void pnr_records::remember(std::optional<done_once> const& once, std::int64_t number) {
  if (once) {
    file_.db.prepare("INSERT INTO done (id, meaning, pnr) VALUES (?, ?, ?)")
        .bind_blob(1, once->id)
        .bind_blob(2, once->meaning)
        .bind(3, number)
        .run();
  }
}

void pnr_records::note(done_once const& once, std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  if (!known(once)) {
    remember(once, number);
  }
}

pnr_records::written pnr_records::add(pnr p, std::optional<done_once> const& once) {
  auto const lock = std::lock_guard{file_.mutex};
  if (auto old = known(once)) {
    return *std::move(old);
  }
  auto all = transaction{file_.db};
  insert(p);
  remember(once, p.number);
  all.commit();
  return {.what = std::move(p)};
}

bool pnr_records::update(pnr const& p) {
  file_.db.prepare("UPDATE pnrs SET version = version + 1 WHERE number = ? AND version = ?")
      .bind(1, p.number)
      .bind(2, p.version)
      .run();
  if (file_.db.changes() == 0) {
    return false;
  }
  file_.db.prepare("DELETE FROM marks WHERE pnr = ?").bind(1, p.number).run();
  seal_text(p);
  return true;
}

std::optional<pnr_records::written> pnr_records::split(pnr const& rest,
                                                       pnr part,
                                                       std::optional<done_once> const& once) {
  auto const lock = std::lock_guard{file_.mutex};
  if (auto old = known(once)) {
    return old;
  }
  auto all = transaction{file_.db};
  if (!update(rest)) {
    return std::nullopt;
  }
  insert(part);
  remember(once, part.number);
  all.commit();
  return written{.what = std::move(part)};
}

bool pnr_records::change(pnr const& p) {
  auto const lock = std::lock_guard{file_.mutex};
  auto all = transaction{file_.db};
  if (!update(p)) {
    return false;
  }
  all.commit();
  return true;
}

void pnr_records::tie(std::int64_t number, order_id order) {
  auto const lock = std::lock_guard{file_.mutex};
  file_.db.prepare("UPDATE pnrs SET order_id = ? WHERE number = ?")
      .bind(1, to_text(order))
      .bind(2, number)
      .run();
}

void pnr_records::drop(std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  file_.db.prepare("DELETE FROM pnrs WHERE number = ?").bind(1, number).run();
}

pnr pnr_records::read(sql::statement const& row) const {
  auto out = pnr{.number = row.integer(0),
                 .office = {},
                 .account = account_id{static_cast<std::uint64_t>(row.integer(2))},
                 .order = parse_order_id(row.text(3)).value_or(order_id{}),
                 .series = row.integer(4),
                 .version = row.integer(5),
                 .made_at = instant{milliseconds{row.integer(6)}},
                 .last_day = {static_cast<std::int32_t>(row.integer(7))},
                 .text = {},
                 .made_by = account_id{static_cast<std::uint64_t>(row.integer(9))}};
  std::ranges::copy(row.text(1).substr(0, out.office.code.size()), out.office.code.begin());
  auto const text = seals_.open(row.blob(8), text_cell(out.number));
  out.text = text_of_bytes(std::as_bytes(std::span{text}));
  return out;
}

std::vector<pnr> pnr_records::read_all(sql::statement& rows) const {
  auto out = std::vector<pnr>{};
  while (rows.step()) {
    out.push_back(read(rows));
  }
  return out;
}

std::optional<pnr> pnr_records::find(std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  auto row = file_.db.prepare(query("WHERE number = ?"));
  row.bind(1, number);
  return row.step() ? std::optional{read(row)} : std::nullopt;
}

std::optional<pnr> pnr_records::find_done(digest128 const& id) {
  auto const lock = std::lock_guard{file_.mutex};
  auto old = known(done_once{.id = id});
  return old ? std::optional{std::move(old->what)} : std::nullopt;
}

std::vector<pnr> pnr_records::of_order(order_id order) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows = file_.db.prepare(query("WHERE order_id = ? ORDER BY number"));
  rows.bind(1, to_text(order));
  return read_all(rows);
}

std::vector<pnr> pnr_records::of_series(std::int64_t series) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows = file_.db.prepare(query("WHERE series = ? ORDER BY number"));
  rows.bind(1, series);
  return read_all(rows);
}

std::vector<pnr> pnr_records::marked(agency::office_no office,
                                     mark by,
                                     std::string_view text,
                                     std::size_t limit) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows = file_.db.prepare(
      query("WHERE number IN (SELECT pnr FROM marks WHERE what = ?) ORDER BY number DESC LIMIT ?"));
  rows.bind(1, mark_of(office, by, text)).bind(2, static_cast<std::int64_t>(limit));
  return read_all(rows);
}

std::vector<pnr> pnr_records::unproven(instant made_before, std::size_t limit) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows =
      file_.db.prepare(query("WHERE proven = 0 AND made_at < ? ORDER BY made_at, number LIMIT ?"));
  rows.bind(1, made_before.time_since_epoch().count()).bind(2, static_cast<std::int64_t>(limit));
  return read_all(rows);
}

void pnr_records::prove(std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  file_.db.prepare("UPDATE pnrs SET proven = 1 WHERE number = ?").bind(1, number).run();
}

std::vector<pnr> pnr_records::travelled(service_day before, std::int64_t after, std::size_t limit) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows = file_.db.prepare(query("WHERE number > ? AND last_day < ? ORDER BY number LIMIT ?"));
  rows.bind(1, after).bind(2, std::int64_t{before.days}).bind(3, static_cast<std::int64_t>(limit));
  return read_all(rows);
}

void pnr_records::expire(std::span<std::int64_t const> numbers,
                         std::span<std::pair<std::int64_t, service_day> const> postponed) {
  auto const lock = std::lock_guard{file_.mutex};
  auto all = transaction{file_.db};
  for (auto const number : numbers) {
    file_.db.prepare("DELETE FROM pnrs WHERE number = ?").bind(1, number).run();
  }
  for (auto const& [number, day] : postponed) {
    file_.db.prepare("UPDATE pnrs SET last_day = ? WHERE number = ?")
        .bind(1, std::int64_t{day.days})
        .bind(2, number)
        .run();
  }
  all.commit();
}

void pnr_records::forget(account_id account) {
  auto const lock = std::lock_guard{file_.mutex};
  file_.db.prepare("DELETE FROM pnrs WHERE account = ?").bind(1, as_number(account)).run();
}

}  // namespace chepiao::host
