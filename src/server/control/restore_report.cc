#include "server/control/restore_report.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "identity/accounts/invoice_book.h"
#include "platform/db/mount.h"
#include "platform/db/open_database.h"
#include "platform/db/values.h"
#include "platform/text/amount_text.h"
#include "retail/payment/lost_payments.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_copy.h"

namespace chepiao::app {
namespace {

using payment::lost_line;
using payment::lost_payments;

constexpr auto kWhatMayBeMissing = R"(Whatever happened after that may be missing:
  - Tickets sold or changed since are unknown, and their seats will be sold again.
  - Tickets refunded since are valid again. Refunds in cash or as a voucher can be paid twice.
  - Vouchers, passes, promo codes and balances spent since can be spent again.
  - Accounts erased since are back, and so are old passwords and revoked access.
)";

constexpr auto kAboutLostPayments =
    "A listed payment has no ticket here: sell the ticket again, or refund it at the provider.\n";
constexpr auto kAboutBegunPayments =
    "The server takes a payment marked \"begun\" when it starts, and refunds it if its hold has "
    "expired.\n";
constexpr auto kAboutLostRefunds =
    "A listed refund was sent to the buyer. If its booking is here, refund the same tickets "
    "again,\n"
    "in the same order and to the original payment: the provider does not pay twice.\n";

std::string report_time(instant time) {
  return to_rfc3339(time, seconds{0});
}

std::set<payment_id> top_ups_paid_since(std::filesystem::path const& data_folder, instant since) {
  auto const file = data_folder / "agency" / "bureau.db";
  if (!store_exists(file)) {
    return {};
  }
  auto db = postgres::find_store(file) ? open_reader(file) : open_to_read_all(file);
  if (db.speaks() == sql::dialect::sqlite &&
      db.query_text("SELECT name FROM sqlite_schema WHERE name = 'top_ups'").empty()) {
    return {};  // an early release
  }
  auto out = std::set<payment_id>{};
  auto rows = db.prepare("SELECT id FROM top_ups WHERE paid_at >= ?");
  for (fill(rows, since); rows.step();) {
    out.insert(parse_payment_id(rows.text(0)).value_or(payment_id{}));
  }
  return out;
}

std::string lost_line_text(lost_line const& line) {
  return fmt::format("    {}  {:<7}  booking {:<8}  {} {}  {}  {}{}\n", to_text(line.day),
                     line.payout == 0 ? "payment" : "refund",
                     line.booking.empty() ? "none" : line.booking,
                     amount_text(line.amount, line.money), line.money.text(), to_text(line.payment),
                     line.reference, line.is_begun ? "  begun" : "");
}

std::string day_range_text(service_day first, service_day last) {
  return first == last ? to_text(first) : to_text(first) + " to " + to_text(last);
}

std::string provider_text(lost_payments const& found) {
  auto out = std::string{};
  if (found.unread_from != found.first) {
    auto const last = found.unread_from ? *found.unread_from + -1 : found.last;
    out = fmt::format("  {} {}: {} unknown here\n", name_of(found.by),
                      day_range_text(found.first, last), found.lines.size());
  }
  for (auto const& each : found.lines) {
    out += lost_line_text(each);
  }
  if (found.unread_from) {
    out += fmt::format("  {} {}: NOT CHECKED: {}\n", name_of(found.by),
                       day_range_text(*found.unread_from, found.last), found.why_unread);
  }
  return out;
}

std::string advice_on(std::vector<lost_payments> const& all) {
  auto const any_line = [&](auto const& matches) {
    return std::ranges::any_of(
        all, [&](lost_payments const& each) { return std::ranges::any_of(each.lines, matches); });
  };
  auto out = std::string{};
  if (any_line([](lost_line const& each) { return each.payout == 0 && !each.is_begun; })) {
    out += kAboutLostPayments;
  }
  if (any_line([](lost_line const& each) { return each.is_begun; })) {
    out += kAboutBegunPayments;
  }
  if (any_line([](lost_line const& each) { return each.payout != 0; })) {
    out += kAboutLostRefunds;
  }
  if (std::ranges::any_of(all, [](auto const& each) { return each.unread_from.has_value(); })) {
    out += "Run `chepiao check-restore` later for what was not checked.\n";
  }
  return out;
}

}  // namespace

std::string describe_restore(restore_record const& record) {
  auto const day = std::chrono::floor<std::chrono::days>(record.restored_at);
  auto const year = int{std::chrono::year_month_day{day}.year()};
  auto out = fmt::format(
      "\nRestored at {}. The data ends at {}.\n{}"
      "So that no invoice number is used twice, invoices continue at "
      "{} or above.\n",
      report_time(record.restored_at), report_time(record.restored_to), kWhatMayBeMissing,
      invoice_number_text(first_invoice_after_restore(year, record.restored_at)));
  return record.is_rehearsal ? fmt::format("{}Note that {}.\n", out, kRehearsalNotice) : out;
}

std::string describe_lost_payments(provider_question const& question) {
  auto const record = read_restore_record(question.data_folder);
  if (!record) {
    throw storage_error{"not_restored", question.data_folder.string() + " holds no restored data",
                        "该目录的数据并非恢复而来"};
  }
  auto out = fmt::format("\nPayments and refunds at the providers, as of {}:\n",
                         report_time(question.now));
  if (question.providers == payment::providers{}) {
    return out +
           "  NOT CHECKED: no provider is set up. If the server has --payments, give its --config\n"
           "  or --payments to `chepiao check-restore`.\n";
  }
  auto const all = payment::find_lost_payments(
      question.providers,
      {.sales = question.sales,
       .paid_top_ups = top_ups_paid_since(question.data_folder,
                                          record->restored_to - payment::kLostPaymentsLookBack),
       .from = record->restored_to,
       .until = record->restored_at,
       .now = question.now,
       .timeout = question.timeout});
  for (auto const& each : all) {
    out += provider_text(each);
  }
  return out + advice_on(all);
}

}  // namespace chepiao::app
