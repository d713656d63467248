#include "server/storage/account_money.h"

#include <chrono>
#include <set>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/record_file.h"
#include "agency/directory/restore_corrections.h"
#include "agency/directory/sale_rows.h"
#include "agency/dispatch/task.h"
#include "agency/tasks/schema.h"
#include "platform/base/io.h"
#include "platform/base/order_reference.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/journal/archiving.h"
#include "platform/journal/last_row_by.h"
#include "platform/journal/open_journal.h"
#include "platform/journal/replay.h"
#include "sales/event/agency_payment.h"
#include "sales/event/record.h"
#include "server/storage/database_stamp.h"
#include "server/storage/store_copy.h"

namespace chepiao::app {
namespace {

using offices::restore_correction;

// A posting and its row of the journal are written within so long of each other.
constexpr auto kPostingDelayMax = std::chrono::hours{24};

struct stored_posting {
  std::int64_t number = 0;
  restore_correction reversal;
};

bool has_table(sql::connection& db, char const* name) {
  auto row = db.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?");
  return fill(row, std::string_view{name}).step();
}

void for_each_event(journal::log& log, std::uint64_t after, auto const& visit) {
  journal::replay<chepiao::record>(log, after, chepiao::decode, [&](auto const& row) {
    for (auto const& each : row.records) {
      for (auto const& what : each.events) {
        visit(what);
      }
    }
  });
}

// Those from `from` to `until` whose payment or payout is not in the journal. It is expected in the
// rows after `after_row`.
std::vector<stored_posting> unmatched_postings(std::filesystem::path const& folder,
                                               journal::log& log,
                                               std::uint64_t after_row,
                                               instant from,
                                               instant until) {
  auto const file = folder / offices::directory_store().name;
  if (!has_bytes(file)) return {};
  auto db = open_to_read_all(file);
  if (!has_table(db, "sale_postings")) return {};
  auto rows = db.prepare(
      "SELECT number, account, -amount, -commission, booking, payout FROM sale_postings "
      "WHERE state = ? AND amount <> 0 AND at >= ? AND at <= ? ORDER BY number");
  auto out = std::vector<stored_posting>{};
  for (fill(rows, offices::posting_state::done, from, until); rows.step();) {
    auto& [number, row] = out.emplace_back();
    read_row(rows, number, row.user, row.amount, row.commission, row.booking, row.payout);
    row.booking = to_text(reference_of(parse_order_id(row.booking).value_or(order_id{})));
    row.payout = offices::payout_name_in(row.payout);
  }
  if (out.empty()) return out;
  auto payments = std::set<payment_id>{};
  auto payouts = std::set<std::string>{};
  for_each_event(log, after_row, [&](event const& what) {
    auto const is_on_account = [](payment_id id) {
      return is_agency_payment(payment_method::counter, id);
    };
    if (auto const* const e = std::get_if<payment_received>(&what);
        e != nullptr && is_on_account(e->payment)) {
      payments.insert(e->payment);
    }
    if (auto const* const e = std::get_if<payout_settled>(&what);
        e != nullptr && is_on_account(e->payment)) {
      payouts.insert(offices::payout_name(e->payment, e->number));
    }
  });
  std::erase_if(out, [&](stored_posting const& each) {
    auto const number = static_cast<std::uint32_t>(each.number);
    return each.reversal.payout.empty()
               ? payments.contains(
                     agency_payment(each.reversal.user, agency_payment_kind::sale, number))
               : payouts.contains(each.reversal.payout);
  });
  // A wrong clock may have dated a posting long after its row.
  return out.empty() || after_row == 0 ? out : unmatched_postings(folder, log, 0, from, until);
}

// The backup may be of a release without the table of corrections.
sql::connection open_for_corrections(std::filesystem::path const& folder) {
  auto files = system_io{};
  auto const store = offices::directory_store();
  store.upgrade(folder, load_keys(files, folder / "identity.key"));
  return sql::connection{folder / store.name};
}

}  // namespace

void reverse_task_fares(std::filesystem::path const& folder,
                        journal::log& whole,
                        std::uint64_t last) {
  auto charges = std::vector<payment_begun>{};
  auto refunds = std::vector<payout_settled>{};
  for_each_event(whole, last, [&](event const& what) {
    auto const* const paid = std::get_if<payment_begun>(&what);
    if (paid != nullptr && is_agency_payment(paid->method, paid->payment) &&
        agency_kind_of(paid->payment) == agency_payment_kind::task) {
      charges.push_back(*paid);
    }
    auto const* const back = std::get_if<payout_settled>(&what);
    if (back != nullptr && back->reference == "agency") refunds.push_back(*back);
  });
  if (charges.empty() && refunds.empty()) return;
  auto db = open_for_corrections(folder);
  auto tasks = open_to_read_all(folder / bureau::tasks_store().name);
  auto all = transaction{db};
  for (auto const& each : charges) {
    // One that is still running finds no payment, and is not charged.
    auto done = tasks.prepare("SELECT 1 FROM tasks WHERE id = ? AND state = ?");
    if (!fill(done, static_cast<std::int64_t>(each.payment.low), agency::task_state::done).step())
      continue;
    offices::add_restore_correction(db, {.user = account_id{each.payment.high},
                                         .amount = minor_units{} - each.amount,
                                         .booking = to_text(reference_of(each.order))});
  }
  for (auto const& each : refunds) {
    auto const name = offices::payout_name(each.payment, each.number);
    auto const ledger_name = offices::ledger_name_of(db, name);
    auto posting = db.prepare("SELECT 1 FROM sale_postings WHERE payout = ?");
    if (fill(posting, ledger_name).step()) continue;
    offices::add_restore_correction(
        db, {.user = account_id{each.payment.high}, .amount = each.amount, .payout = name});
  }
  all.commit();
}

std::string reverse_unmatched_postings(std::filesystem::path const& folder, instant restored_to) {
  auto const file = folder / offices::directory_store().name;
  if (!has_bytes(file)) return {};
  auto const log = journal::open_journal(folder);
  if (!journal::missing_segments(*log).empty()) {
    return "Sales on account are NOT CHECKED against the journal, whose archive is incomplete.\n";
  }
  auto const from = restored_to - kPostingDelayMax;
  auto const found = unmatched_postings(
      folder, *log, journal::last_row_by(*log, from - kPostingDelayMax), from, instant::max());
  auto db = found.empty() ? open_to_read_all(file) : open_for_corrections(folder);
  if (!found.empty()) {
    auto all = transaction{db};
    for (auto const& each : found) {
      offices::set_posting_state(db, static_cast<std::uint32_t>(each.number),
                                 offices::posting_state::undone);
      offices::add_restore_correction(db, each.reversal);
    }
    all.commit();
  }
  if (!has_table(db, "restore_corrections")) return {};
  auto out = std::string{};
  for (auto const& each : offices::unposted_corrections(db)) {
    out += fmt::format("  {}{}\n", each.payout.empty() ? "a sale" : "a refund",
                       each.booking.empty() ? "" : " of booking " + each.booking);
  }
  return out.empty() ? out
                     : "These are taken back from the accounts of agencies, resellers and billing "
                       "accounts at the next start:\n" +
                           out;
}

std::optional<std::string> account_money_flaw(std::filesystem::path const& folder,
                                              std::uint64_t after_row) {
  // A backup copies the postings a moment after the journal, and its restore reverses those.
  constexpr auto kCopyDelay = std::chrono::minutes{1};
  auto const log = journal::open_journal(folder);
  auto const from = after_row == 0 ? instant{} : log->find(after_row).value().at + kPostingDelayMax;
  auto const found = unmatched_postings(folder, *log, after_row, from, log->end().at - kCopyDelay);
  if (found.empty()) return std::nullopt;
  return fmt::format("the journal lacks {} sales or refunds on account, the first of booking {}",
                     found.size(), found.front().reversal.booking);
}

}  // namespace chepiao::app
