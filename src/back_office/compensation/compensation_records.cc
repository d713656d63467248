#include "back_office/compensation/compensation_records.h"

#include "back_office/drivers/no_shows.h"
#include "back_office/records/back_office_db.h"
#include "platform/db/packed_fields.h"
#include "platform/db/values.h"

namespace chepiao::compensation {
namespace {

// Stored schemes are read for good: add fields only at the end, and read them only if present.
void visit_scheme(auto& s, auto& codec) {
  codec.fields(s.is_enabled, s.is_automatic, s.measures_departure, s.ignores_announced,
               s.claim_days, s.minimum);
  for (auto& each : codec.length(s.bands)) {
    codec.fields(each.minutes, each.percent);
  }
  for (auto& each : codec.length(s.excused)) {
    codec.fields(each);
  }
  for (auto& each : codec.length(s.pass_shares)) {
    codec.fields(each.days, each.rides);
  }
}

}  // namespace

scheme compensation_records::scheme_at(instant at) const {
  return db_.read([&](sql::connection& db) {
    auto out = scheme{};
    auto row = db.prepare(
        "SELECT terms FROM compensation_schemes WHERE since <= ? ORDER BY version DESC LIMIT 1");
    if (fill(row, at).step()) {
      auto codec = field_unpacker{row.blob(0)};
      visit_scheme(out, codec);
    }
    return out;
  });
}

void compensation_records::set_scheme(scheme const& terms, instant now) {
  if (terms == scheme_at(instant::max())) return;
  auto buffer = std::vector<std::byte>{};
  auto codec = field_packer{buffer};
  visit_scheme(terms, codec);
  db_.write([&](sql::connection& db) {
    run_once(db, "INSERT INTO compensation_schemes (since, terms) VALUES (?, ?)", now,
             codec.bytes());
  });
}

std::optional<instant> compensation_records::first_scheme_at() const {
  return db_.read([](sql::connection& db) -> std::optional<instant> {
    auto row = db.prepare("SELECT since FROM compensation_schemes ORDER BY version LIMIT 1");
    if (!row.step()) return std::nullopt;
    return sql::value_at<instant>(row, 0);
  });
}

std::optional<delay_cause> compensation_records::cause_of(std::span<departure_id const> ids) const {
  return db_.read([&](sql::connection& db) -> std::optional<delay_cause> {
    for (auto const id : ids) {
      auto row = db.prepare("SELECT cause FROM delay_causes WHERE day = ? AND service = ?");
      if (fill(row, id.day.days, id.service).step()) return sql::value_at<delay_cause>(row, 0);
    }
    return std::nullopt;
  });
}

std::map<departure_id, delay_cause> compensation_records::causes_since(service_day day) const {
  return db_.read([&](sql::connection& db) {
    auto out = std::map<departure_id, delay_cause>{};
    auto row = db.prepare("SELECT day, service, cause FROM delay_causes WHERE day >= ?");
    for (fill(row, day.days); row.step();) {
      auto id = departure_id{};
      read_row(row, id.day.days, id.service);
      out[id] = sql::value_at<delay_cause>(row, 2);
    }
    return out;
  });
}

void compensation_records::set_cause(std::span<departure_id const> ids,
                                     std::optional<delay_cause> cause) {
  db_.write([&](sql::connection& db) {
    for (auto const id : ids) {
      run_once(db, "DELETE FROM reviewed_departures WHERE day = ? AND service = ?", id.day.days,
               id.service);
      run_once(db, "DELETE FROM delay_causes WHERE day = ? AND service = ?", id.day.days,
               id.service);
    }
    if (cause) {
      run_once(db, "INSERT INTO delay_causes VALUES (?, ?, ?)", ids.front().day.days,
               ids.front().service, *cause);
    }
  });
}

bool compensation_records::has_no_show(std::span<ticket_id const> tickets) const {
  return !no_shows_among(db_, tickets).empty();
}

minor_units compensation_records::earned_by(order_id booking) const {
  auto const id = to_text(booking);
  return db_.read([&](sql::connection& db) {
    auto row = db.prepare("SELECT earned FROM compensation_claims WHERE booking = ?");
    return fill(row, id).step() ? sql::value_at<minor_units>(row, 0) : minor_units{};
  });
}

void compensation_records::record_claims(std::span<claim_record const> claims, instant now) {
  if (claims.empty()) return;
  db_.write([&](sql::connection& db) {
    for (auto const& each : claims) {
      run_once(db,
               "INSERT INTO compensation_claims (booking, at, earned) VALUES (?, ?, ?)"
               " ON CONFLICT (booking) DO UPDATE SET earned = excluded.earned",
               to_text(each.booking), now, each.earned);
    }
  });
}

std::vector<claim_record> compensation_records::claims(std::int64_t before,
                                                       std::size_t limit) const {
  return db_.read([&](sql::connection& db) {
    auto out = std::vector<claim_record>{};
    auto row = db.prepare(
        "SELECT earned, claim_no, booking FROM compensation_claims WHERE claim_no < ?"
        " ORDER BY claim_no DESC LIMIT ?");
    for (fill(row, before, limit); row.step();) {
      auto& each = out.emplace_back();
      read_row(row, each.earned, each.number);
      each.booking = parse_order_id(row.text(2)).value_or(order_id{});
    }
    return out;
  });
}

std::set<departure_id> compensation_records::reviewed_since(service_day day) const {
  return db_.read([&](sql::connection& db) {
    auto out = std::set<departure_id>{};
    auto row = db.prepare("SELECT day, service FROM reviewed_departures WHERE day >= ?");
    for (fill(row, day.days); row.step();) {
      auto id = departure_id{};
      read_row(row, id.day.days, id.service);
      out.insert(id);
    }
    return out;
  });
}

std::optional<service_day> compensation_records::last_reviewed_day() const {
  return db_.read([](sql::connection& db) -> std::optional<service_day> {
    auto row = db.prepare("SELECT day FROM reviewed_departures ORDER BY day DESC LIMIT 1");
    if (!row.step()) return std::nullopt;
    auto day = service_day{};
    read_row(row, day.days);
    return day;
  });
}

void compensation_records::set_reviewed(std::span<departure_id const> departures,
                                        service_day forget_before) {
  if (departures.empty()) return;
  db_.write([&](sql::connection& db) {
    run_once(db, "DELETE FROM reviewed_departures WHERE day < ?", forget_before.days);
    for (auto const id : departures) {
      run_once(db, "INSERT INTO reviewed_departures VALUES (?, ?) ON CONFLICT DO NOTHING",
               id.day.days, id.service);
    }
  });
}

}  // namespace chepiao::compensation
