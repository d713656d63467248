#include "agency/directory/restore_corrections.h"

#include <fmt/format.h>

#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

constexpr auto kRepeatMark = " again ";

}  // namespace

void add_restore_correction(sql::connection& db, restore_correction const& row) {
  run_once(db,
           "INSERT INTO restore_corrections "
           "SELECT coalesce(max(number), 0) + 1, ?, ?, ?, ?, ?, 0 FROM restore_corrections",
           row.user, row.amount, row.commission, row.booking, row.payout);
}

std::vector<restore_correction> unposted_corrections(sql::connection& db) {
  auto rows = db.prepare(
      "SELECT number, account, amount, commission, booking, payout FROM restore_corrections "
      "WHERE is_posted = 0 ORDER BY amount, number");
  auto out = std::vector<restore_correction>{};
  while (rows.step()) {
    auto& row = out.emplace_back();
    read_row(rows, row.number, row.user, row.amount, row.commission, row.booking, row.payout);
  }
  return out;
}

void mark_correction_posted(sql::connection& db, std::int64_t number) {
  run_once(db, "UPDATE restore_corrections SET is_posted = 1 WHERE number = ?", number);
}

std::string payout_name(payment_id payment, std::uint16_t number) {
  return fmt::format("payout {}-{}", to_text(payment), number);
}

std::string ledger_name_of(sql::connection& db, std::string const& payout_name) {
  auto undone = db.prepare("SELECT count(*) FROM restore_corrections WHERE payout = ?");
  fill(undone, payout_name).step();
  auto const times = undone.integer(0);
  return times == 0 ? payout_name : fmt::format("{}{}{}", payout_name, kRepeatMark, times);
}

std::string payout_name_in(std::string const& ledger_name) {
  return ledger_name.substr(0, ledger_name.find(kRepeatMark));
}

}  // namespace chepiao::offices
