#include "back_office/counter/count_corrections.h"

#include <limits>

#include <fmt/format.h>

#include "back_office/counter/refusals.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kSelectCountCorrections =
    "SELECT id, shift, staff, at, was, counted, currency, reason FROM count_corrections ";

cell correction_reason_cell(std::int64_t id) {
  return {"count_corrections.reason", static_cast<std::uint64_t>(id)};
}

}  // namespace

std::vector<count_correction> count_corrections::read(sql::statement& rows) const {
  auto out = std::vector<count_correction>{};
  while (rows.step()) {
    auto& one = out.emplace_back();
    read_row(rows, one.id, one.shift, one.staff, one.at, one.was, one.counted);
    one.money = currency_in_column(rows, 6);
    one.reason = reasons_.open(rows.blob(7), correction_reason_cell(one.id));
  }
  return out;
}

result<count_correction> count_corrections::add(cash_shift const& shift,
                                                count_correction entry,
                                                std::string_view key) {
  if (!shift.closed) return refuse(refusal_code::shift_not_closed);
  entry.shift = shift.id;
  entry.money = shift.money;
  entry.was = shift.closed->counted;
  return db_.write([&](sql::connection& db) -> result<count_correction> {
    auto same_key = db.prepare(fmt::format("{}WHERE shift = ? AND staff = ? AND request_key = ?",
                                           kSelectCountCorrections));
    if (auto const first = read(fill(same_key, shift.id, entry.staff, key)); !first.empty()) {
      if (first[0].counted != entry.counted || first[0].reason != entry.reason) {
        return refuse(refusal_code::idempotency_key_reused);
      }
      return first[0];
    }
    auto of_shift =
        db.prepare(fmt::format("{}WHERE shift = ? ORDER BY id", kSelectCountCorrections));
    auto const earlier = read(fill(of_shift, shift.id));
    if (earlier.size() >= kPerShiftMax) return refuse(refusal_code::too_many_corrections);
    if (!earlier.empty()) entry.was = earlier.back().counted;
    if (entry.was == entry.counted) return refuse(refusal_code::count_unchanged, "counted");
    auto added = db.prepare(
        "INSERT INTO count_corrections (shift, staff, at, currency, was, counted, request_key) "
        "VALUES (?, ?, ?, ?, ?, ?, ?) RETURNING id");
    fill(added, entry.shift, entry.staff, entry.at, entry.money, entry.was, entry.counted, key)
        .step();
    entry.id = added.integer(0);
    added.run();
    auto const reason = reasons_.seal(entry.reason, correction_reason_cell(entry.id));
    run_once(db, "UPDATE count_corrections SET reason = ? WHERE id = ?", reason, entry.id);
    return entry;
  });
}

std::vector<count_correction> count_corrections::list(std::optional<std::int64_t> shift,
                                                      std::optional<std::int64_t> before,
                                                      std::size_t limit) const {
  return db_.read([&](sql::connection& db) {
    auto rows = db.prepare(fmt::format("{}WHERE id < ?1{} ORDER BY id DESC LIMIT ?3",
                                       kSelectCountCorrections, shift ? " AND shift = ?2" : ""));
    return read(
        fill(rows, before.value_or(std::numeric_limits<std::int64_t>::max()), shift, limit));
  });
}

std::vector<count_correction> count_corrections::between(instant from, instant before) const {
  return db_.read([&](sql::connection& db) {
    auto rows =
        db.prepare(fmt::format("{}WHERE at >= ? AND at < ? ORDER BY id", kSelectCountCorrections));
    return read(fill(rows, from, before));
  });
}

}  // namespace chepiao
