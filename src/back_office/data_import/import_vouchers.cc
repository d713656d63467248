// The import of vouchers. A voucher's id is a keyed hash of its old code, which is not stored.

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "back_office/data_import/batches.h"
#include "back_office/data_import/importers.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/voucher_register/register_entry.h"
#include "platform/text/ascii.h"
#include "sales/command/import_refusals.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::data_import {
namespace {

constexpr auto kCodeLengthMin = std::size_t{4};

// The engine forgets a voucher that is spent, and the register does not.
bool was_issued(import_services const& with, voucher_id voucher) {
  return with.sums.read(
      [&](sql::connection& db) { return !find_in_register(db, {.voucher = voucher}, 1).empty(); });
}

}  // namespace

result<void> import_vouchers(import_services const& with,
                             import_request const& request,
                             import_table& row,
                             import_result& out) {
  auto& imports = with.accounts.imports();
  auto vouchers = std::vector<issue_voucher>{};
  auto seen = std::unordered_set<voucher_id>{};
  auto sum = minor_units{};
  while (row.next()) {
    auto const code = row.reference("code");
    auto const balance = row.amount("balance", with.catalog.schedule().money);
    if (!code || !balance) continue;
    auto const voucher = imports.voucher_for(*code);
    // It would become the most valuable voucher, with a code that anybody can guess.
    auto const is_total =
        *balance == sum && sum > minor_units{} && std::ranges::none_of(*code, is_digit);
    sum += *balance;
    if (is_total) {
      row.report(refusal_code::total_row, "code");
    } else if (normal_reference(*code).size() < kCodeLengthMin) {
      row.report(refusal_code::value_invalid, "code");
    } else if (!seen.insert(voucher).second) {
      row.report(refusal_code::row_repeated, "code");
    } else if (was_issued(with, voucher)) {
      ++out.existing;
    } else if (*balance > minor_units{}) {
      vouchers.push_back(
          {.voucher = voucher, .amount = *balance, .staff = request.staff, .is_opening = true});
      out.value += *balance;
      row.add_to_sample({.value = balance});
    }
  }
  out.added = vouchers.size();
  if (request.is_preview || out.problem_count > 0) return {};

  TRY(first_refusal(call_in_batches(vouchers.size(), [&](std::size_t i, on_call_done done) {
    imports.store_voucher(vouchers[i].voucher, std::move(done));
  })));
  return first_refusal(call_in_batches(vouchers.size(), [&](std::size_t i, on_call_done done) {
    with.sales.submit_operation(vouchers[i], std::move(done));
  }));
}

}  // namespace chepiao::data_import
