#include "back_office/accounting/entry_log.h"

#include "platform/db/values.h"

namespace chepiao::accounting {
namespace {

constexpr auto kEntryBlockBytes = std::size_t{64} * 1024;

void visit_stored_entry(auto& e, auto& codec) {
  codec.fields(e.at, e.kind, e.money.code[0], e.money.code[1], e.money.code[2], e.reference,
               e.party);
  for (auto& each : codec.length(e.postings)) {
    codec.fields(each.role, each.amount, each.rate.country, each.rate.permille);
  }
}

}  // namespace

entry_log::entry_log(sql::connection& db)
    : insert_{db.prepare("INSERT INTO book_entries (day, entries) VALUES (?, ?)")} {}

void entry_log::add(accounting_entry const& entry) {
  if (entry.day != day_ || block_.size() >= kEntryBlockBytes) flush();
  day_ = entry.day;
  auto out = field_packer{buffer_};
  visit_stored_entry(entry, out);
  block_.insert(block_.end(), out.bytes().begin(), out.bytes().end());
}

void entry_log::flush() {
  if (block_.empty()) return;
  fill(insert_, day_.days, block_).run();
  block_.clear();
}

entry_block read_entry_block(sql::connection& db, service_day day, std::int64_t after) {
  auto row = db.prepare(
      "SELECT block, entries FROM book_entries WHERE day = ? AND block > ? ORDER BY block LIMIT 1");
  if (!fill(row, day.days, after).step()) return {};
  auto out = entry_block{.number = row.integer(0)};
  for (auto in = field_unpacker{row.blob(1)}; !in.at_end();) {
    visit_stored_entry(out.entries.emplace_back(accounting_entry{.day = day}), in);
  }
  return out;
}

std::string zone_of_entries(sql::connection& db) {
  return db.query_text("SELECT ifnull(max(zone), '') FROM book_zone");
}

std::optional<service_day> first_entry_day(sql::connection& db) {
  auto row = db.prepare("SELECT day FROM book_entries ORDER BY day LIMIT 1");
  if (!row.step()) return std::nullopt;
  return service_day{static_cast<std::int32_t>(row.integer(0))};
}

}  // namespace chepiao::accounting
