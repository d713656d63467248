#include "back_office/accounting/chart.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "platform/base/enum_table.h"
#include "platform/db/values.h"

namespace chepiao::accounting {
namespace {

constexpr auto kAccountDefinitions = [] {
  using enum account_role;
  return std::to_array<account_definition>({
      {cash, "cash", "asset", "1000", "库存现金", "Cash"},
      {card_terminal, "card_terminal", "asset", "1010", "窗口刷卡及其他", "Card and other tenders"},
      {bank, "bank", "asset", "1020", "银行存款", "Bank"},
      {stripe, "stripe", "asset", "1030", "Stripe", "Stripe"},
      {alipay, "alipay", "asset", "1031", "支付宝", "Alipay"},
      {wechat_pay, "wechat_pay", "asset", "1032", "微信支付", "WeChat Pay"},
      {receivables, "receivables", "asset", "1200", "应收账款", "Accounts receivable"},
      {prepayments, "prepayments", "liability", "2000", "订单预收款", "Prepayments for orders"},
      {customer_balances, "customer_balances", "liability", "2010", "客户余额",
       "Customer balances"},
      {refunds_due, "refunds_due", "liability", "2020", "应付退款", "Refunds due"},
      {vouchers, "vouchers", "liability", "2030", "代金券和礼品卡", "Vouchers and gift cards"},
      {deferred_fares, "deferred_fares", "liability", "2100", "合同负债：未乘车票",
       "Deferred revenue: trips"},
      {deferred_passes, "deferred_passes", "liability", "2110", "合同负债：通票",
       "Deferred revenue: passes"},
      {tax, "tax", "liability", "2200", "应交税费", "Tax payable"},
      {fares, "fares", "revenue", "4000", "票款收入", "Fares"},
      {extras, "extras", "revenue", "4010", "附加项目收入", "Extras"},
      {passes, "passes", "revenue", "4020", "通票收入", "Passes"},
      {fees, "fees", "revenue", "4100", "退改手续费收入", "Refund and change fees"},
      {service_fees, "service_fees", "revenue", "4110", "代理服务费收入", "Agency service fees"},
      {compensation, "compensation", "revenue", "4900", "晚点补偿", "Delay compensation"},
      {goodwill, "goodwill", "expense", "6000", "赠送的代金券", "Goodwill vouchers"},
      {chargebacks, "chargebacks", "expense", "6010", "拒付损失", "Chargebacks"},
      {commission, "commission", "expense", "6020", "代售佣金", "Commission"},
      {cash_differences, "cash_differences", "expense", "6030", "现金长短款",
       "Cash over and short"},
      {adjustments, "adjustments", "expense", "6040", "代理账户调整", "Account adjustments"},
      {opening_balances, "opening_balances", "equity", "9000", "期初余额", "Opening balances"},
      {test_money, "test_money", "asset", "9800", "测试款项往来", "Clearing with test sales"},
      {suspense, "suspense", "asset", "9900", "待查款项", "Suspense"},
  });
}();
static_assert(covers_enum(kAccountDefinitions, &account_definition::role));

constexpr auto kEntryDefinitions = std::to_array<entry_definition>({
    {entry_kind::opening_balance, "opening_balance", "期初余额", "Opening balance"},
    {entry_kind::change, "change", "改签", "Change"},
    {entry_kind::sale, "sale", "销售", "Sale"},
    {entry_kind::refund, "refund", "退票", "Refund"},
    {entry_kind::compensation, "compensation", "晚点补偿", "Compensation"},
    {entry_kind::payment, "payment", "收款", "Payment"},
    {entry_kind::payout, "payout", "退款支付", "Refund paid"},
    {entry_kind::chargeback, "chargeback", "拒付", "Chargeback"},
    {entry_kind::voucher, "voucher", "代金券发放或作废", "Voucher issued or voided"},
    {entry_kind::balance, "balance", "余额存取", "Balance paid in or out"},
    {entry_kind::tender_correction, "tender_correction", "收款方式更正", "Tender corrected"},
    {entry_kind::earned, "earned", "确认收入", "Revenue earned"},
    {entry_kind::rounding, "rounding", "税额尾差", "Tax rounding"},
    {entry_kind::cash_difference, "cash_difference", "现金长短款", "Cash difference"},
    {entry_kind::account_payment, "account_payment", "账户收付款", "Payment on account"},
    {entry_kind::commission, "commission", "佣金", "Commission"},
    {entry_kind::service_fee, "service_fee", "代理服务费", "Service fee"},
    {entry_kind::account_adjustment, "account_adjustment", "账户调整", "Account adjustment"},
});
static_assert(covers_enum(kEntryDefinitions, &entry_definition::kind));

}  // namespace

account_definition const& definition_of(account_role role) {
  return enum_entry(kAccountDefinitions, role);
}

entry_definition const& definition_of(entry_kind kind) {
  return enum_entry(kEntryDefinitions, kind);
}

std::optional<account_role> role_named(std::string_view code) {
  auto const* const found = std::ranges::find(kAccountDefinitions, code, &account_definition::code);
  return found == kAccountDefinitions.end() ? std::nullopt : std::optional{found->role};
}

std::string_view chart::number_of(account_role role, tax_rate const& rate) const {
  if (auto const own = tax_codes.find(rate); own != tax_codes.end()) {
    auto const& [code, tax_account, revenue_account] = own->second;
    auto const is_travel =
        role == account_role::fares || role == account_role::extras || role == account_role::passes;
    if (role == account_role::tax && !tax_account.empty()) return tax_account;
    if (is_travel && !revenue_account.empty()) return revenue_account;
  }
  auto const number = numbers.find(role);
  return number != numbers.end() ? number->second : definition_of(role).default_number;
}

std::string chart::code_of(tax_rate const& rate) const {
  auto const own = tax_codes.find(rate);
  if (own != tax_codes.end() && !own->second.code.empty()) return own->second.code;
  if (rate.country.empty()) return {};
  auto const whole = fmt::format("{}{}", rate.country, rate.permille / 10);
  return rate.permille % 10 == 0 ? whole : fmt::format("{}.{}", whole, rate.permille % 10);
}

chart read_chart(sql::connection& db, std::string_view month) {
  auto out = chart{};
  auto account = db.prepare("SELECT role, number FROM chart_accounts WHERE month = ?");
  for (fill(account, month); account.step();) {
    out.numbers[value_at<account_role>(account, 0)] = account.text(1);
  }
  auto tax = db.prepare(
      "SELECT country, permille, code, tax_account, revenue_account FROM chart_tax_codes "
      "WHERE month = ?");
  for (fill(tax, month); tax.step();) {
    auto rate = tax_rate{};
    auto own = chart::tax_code{};
    read_row(tax, rate.country, rate.permille, own.code, own.tax_account, own.revenue_account);
    out.tax_codes[rate] = own;
  }
  return out;
}

void write_chart(sql::connection& db, chart const& accounts, std::string_view month) {
  run_once(db, "DELETE FROM chart_accounts WHERE month = ?", month);
  run_once(db, "DELETE FROM chart_tax_codes WHERE month = ?", month);
  for (auto const& [role, number] : accounts.numbers) {
    run_once(db, "INSERT INTO chart_accounts VALUES (?, ?, ?)", month, role, number);
  }
  for (auto const& [rate, own] : accounts.tax_codes) {
    run_once(db, "INSERT INTO chart_tax_codes VALUES (?, ?, ?, ?, ?, ?)", month, rate.country,
             rate.permille, own.code, own.tax_account, own.revenue_account);
  }
}

}  // namespace chepiao::accounting
