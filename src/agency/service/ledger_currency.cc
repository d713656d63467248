#include "agency/service/ledger_currency.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/directory/member_refusals.h"
#include "agency/service/cloud.h"
#include "agency/tasks/top_up_records.h"
#include "platform/text/amount_text.h"

namespace chepiao::agency {
namespace {

// A refusal only points to its texts, so they are stored for the life of the process. There is one
// for each pair of currencies, which come from the setting and the catalog, never from a request.
refusal_id mismatch_saying(std::string zh, std::string en) {
  static auto mutex = std::mutex{};
  static auto rows = std::map<std::pair<std::string, std::string>, refusal_row>{};
  auto const lock = std::lock_guard{mutex};
  auto const [at, is_new] =
      rows.try_emplace({std::move(zh), std::move(en)}, row_of(refusal_code::currency_mismatch));
  if (is_new) {
    at->second.text_zh = at->first.first;
    at->second.text_en = at->first.second;
  }
  return refusal_id{at->second};
}

refusal_id fare_currency_mismatch(currency ledger, currency fare) {
  return mismatch_saying(
      fmt::format("车票以 {1} 计价，代理余额的币种却是 {0}，系统不做换算。如果余额实际是 {1}，"
                  "请超级管理员把代理设置 money.currency 改为 {1}",
                  ledger.text(), fare.text()),
      fmt::format("The ticket is priced in {1}, but agency balances are in {0}, and nothing is "
                  "converted. If the balances are really {1}, ask a super administrator to set the "
                  "agency setting money.currency to {1}",
                  ledger.text(), fare.text()));
}

bool has_had_money(api::agency_cloud& all) {
  auto const has_credit = [](auto const& each) { return each.second.credit != fine_units{}; };
  auto const records = all.back.now();
  return std::ranges::any_of(records->members->members, has_credit) ||
         !all.tasks.money().changes({}, {.limit = 1}).rows.empty() ||
         !all.tasks.money().days({}, 0, std::numeric_limits<std::int32_t>::max()).empty() ||
         !all.tasks.top_ups().open().empty();
}

}  // namespace

currency ledger_currency(api::agency_cloud const& all) {
  auto const recorded = all.back.now()->settings->recorded_currency();
  return recorded ? *recorded : all.with.catalog.current()->schedule().money;
}

result<void> check_ledger_currency(api::agency_cloud const& all, currency money) {
  auto const own = ledger_currency(all);
  return money == own ? result<void>{} : refuse(fare_currency_mismatch(own, money));
}

result<void> check_catalog_currency(api::agency_cloud const& all) {
  auto const catalog = all.with.catalog.current();
  return catalog->schedule().stations.empty()
             ? result<void>{}
             : check_ledger_currency(all, catalog->schedule().money);
}

refusal_id payment_currency_mismatch(currency ledger, currency accepted) {
  return mismatch_saying(
      fmt::format(
          "该支付方式只收 {1}，而代理余额的币种是 {0}。请换一种支付方式，或请管理员为您充值",
          ledger.text(), accepted.text()),
      fmt::format("This payment method takes only {1}, but agency balances are in {0}. Choose "
                  "another method, or ask an administrator to recharge your balance",
                  ledger.text(), accepted.text()));
}

bool is_currency_mismatch(refusal const& why) {
  return row_of(why.code).wire_code == row_of(refusal_code::currency_mismatch).wire_code;
}

// By way of the text that the host shows, which is also where maxFare comes from.
result<fine_units> to_agency_units(api::agency_cloud const& all,
                                   minor_units amount,
                                   currency money) {
  TRY(check_ledger_currency(all, money));
  auto const converted = offices::amount_in(amount_text(amount, money));
  if (!converted) return refuse(refusal_code::invalid_field, "fare");
  return *converted;
}

result<void> record_ledger_currency(api::agency_cloud& all) {
  return all.back.settings.record_currency(ledger_currency(all));
}

result<void> record_currency_of_old_ledger(api::agency_cloud& all) {
  if (all.back.now()->settings->recorded_currency() || !has_had_money(all)) return {};
  return all.back.settings.record_currency(currency{{'C', 'N', 'Y'}});
}

}  // namespace chepiao::agency
