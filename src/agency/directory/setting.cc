#include "agency/directory/setting.h"

#include <algorithm>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/directory/limits.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::offices {
namespace {

using kind = setting_row::kind;

constexpr auto kStrategies =
    std::to_array<std::string_view>({"round_robin", "least_tasks", "load_balance"});

constexpr auto kLetterValues = 256;

constexpr std::int64_t value_of(currency money) {
  return (money.code[0] * kLetterValues + money.code[1]) * kLetterValues + money.code[2];
}

currency currency_of(std::int64_t value) {
  return {{static_cast<char>(value / kLetterValues / kLetterValues),
           static_cast<char>(value / kLetterValues % kLetterValues),
           static_cast<char>(value % kLetterValues)}};
}

constexpr auto kTable = std::to_array<setting_row>({
    {.what = setting::strategy,
     .key = "tasks.strategy",
     .type = kind::choice,
     .is_for_parts = true,
     .most = kStrategies.size() - 1,
     .choices = kStrategies,
     .help_zh = "任务分配给哪台终端：轮询、最少任务优先或负载均衡",
     .help_en = "How tasks are assigned to terminals: round robin, fewest tasks or lowest load"},
    {.what = setting::attempts,
     .key = "tasks.attempts",
     .type = kind::number,
     .is_for_parts = true,
     .standard = 3,
     .least = 1,
     .most = 10,
     .help_zh = "任务最多尝试几次",
     .help_en = "Maximum attempts per task"},
    {.what = setting::deadline,
     .key = "tasks.deadline",
     .type = kind::number,
     .is_for_parts = true,
     .standard = 600,
     .least = 10,
     .most = 86'400,
     .unit = "s",
     .help_zh = "在此时间内未开始执行的任务视为超时",
     .help_en = "A task expires if no terminal starts it within this time"},
    {.what = setting::taken_within,
     .key = "leases.taken_within",
     .type = kind::number,
     .standard = 15,
     .least = 5,
     .most = 300,
     .unit = "s",
     .help_zh = "终端未在此时间内领取任务时，任务改派其他终端",
     .help_en = "A task is reassigned if its terminal does not accept it within this time"},
    {.what = setting::lease,
     .key = "leases.length",
     .type = kind::number,
     .standard = 30,
     .least = 15,                                        // likewise
     .most = agency::dispatch_rules{}.work_max.count(),  // no task may take longer
     .unit = "s",
     .help_zh = "执行中的终端失去联系多久后，任务需要核实",
     .help_en = "How long a busy terminal may be unresponsive before its task needs verification"},
    {.what = setting::silent_after,
     .key = "terminals.silent_after",
     .type = kind::number,
     .standard = 15,
     .least = 15,  // three questions: terminals.poll_interval is 5 seconds at most
     .most = 300,
     .unit = "s",
     .help_zh = "终端多久没有消息视为离线",
     .help_en = "A terminal is offline if it does not poll for this long"},
    {.what = setting::verifications,
     .key = "leases.verifications",
     .type = kind::number,
     .standard = 3,
     .least = 1,
     .most = 10,
     .help_zh = "结果不明的任务核实几次后转人工处理",
     .help_en =
         "Verification attempts before a task with an unknown outcome goes to manual review"},
    {.what = setting::remembered,
     .key = "tasks.remembered",
     .type = kind::number,
     .standard = 86'400,
     .least = 3'600,
     .most = 604'800,
     .unit = "s",
     .help_zh = "已结束的任务在内存中保留多久",
     .help_en = "How long finished tasks stay in memory"},
    {.what = setting::poll_interval,
     .key = "terminals.poll_interval",
     .type = kind::number,
     .is_for_parts = true,
     .standard = 3'000,
     .least = 500,
     .most = 5'000,
     .unit = "ms",
     .help_zh = "终端每隔多久询问一次任务",
     .help_en = "How often terminals poll for tasks"},
    {.what = setting::requests_per_minute,
     .key = "signing.requests_per_minute",
     .type = kind::number,
     .is_for_parts = true,
     .standard = 600,
     .least = 1,
     .most = 60'000,
     .help_zh = "每个 API 密钥每分钟最多请求次数",
     .help_en = "Requests per minute allowed for each API key"},
    {.what = setting::signing_window,
     .key = "signing.window",
     .type = kind::number,
     .standard = 300,
     .least = 30,
     .most = 600,
     .unit = "s",
     .help_zh = "签名时间戳允许的误差",
     .help_en = "Allowed clock skew for signed requests"},
    {.what = setting::md5_allowed,
     .key = "signing.md5_allowed",
     .type = kind::yes_or_no,
     .most = 1,
     .help_zh = "是否接受旧式 MD5 签名（不安全，仅供已有系统过渡）",
     .help_en = "Accept legacy MD5 signatures. They are insecure; use them only while migrating "
                "existing clients"},
    {.what = setting::old_secret_hours,
     .key = "signing.old_secret_hours",
     .type = kind::number,
     .standard = 24,
     .most = 720,
     .unit = "h",
     .help_zh = "更换密钥后旧密钥还能使用多久",
     .help_en = "How long the old secret stays valid after it is replaced"},
    {.what = setting::low_balance,
     .key = "money.low_balance",
     .type = kind::amount,
     .is_for_parts = true,
     .standard = 1'000'000,
     .most = agency::count(kAmountMax),
     .help_zh = "余额低于此数时提醒用户",
     .help_en = "Users are warned when their balance falls below this amount"},
    {.what = setting::approval_needed,
     .key = "members.approval_needed",
     .type = kind::yes_or_no,
     .is_for_parts = true,
     .standard = 1,
     .most = 1,
     .help_zh = "新用户是否需要审核后才能提交任务",
     .help_en = "Whether new users need approval before they can submit tasks"},
    {.what = setting::simple_timeout,
     .key = "terminals.simple_timeout",
     .type = kind::number,
     .standard = agency::dispatch_rules{}.simple_timeout.count(),
     .least = 30,
     .most = 86'400,
     .unit = "s",
     .help_zh = "简易终端执行一个任务的最长时间；超时未回报的写操作转人工处理",
     .help_en = "How long a simple terminal may work on a task. An unreported write then goes to "
                "manual review"},
    {.what = setting::bill_fares,
     .key = "money.bill_all_fares",
     .type = kind::yes_or_no,
     .standard = 1,
     .most = 1,
     .help_zh = "没有票款上限的机票出票任务是否也要收取票款（转人工核定）",
     .help_en = "Whether flight tickets without a fare limit go to staff to be charged"},
    {.what = setting::outside_pnrs_allowed,
     .key = "members.outside_pnrs_allowed",
     .type = kind::yes_or_no,
     .is_for_parts = true,
     .standard = 0,
     .most = 1,
     .help_zh = "在本系统之外生成、尚未指定所有者的 PNR 是否对 Office 的所有用户开放",
     .help_en = "Whether all users of an office may work on an unassigned PNR made elsewhere"},
    {.what = setting::ledger_currency,
     .key = "money.currency",
     .type = kind::currency,
     .standard = value_of(currency{}),
     .least = value_of(currency{{'A', 'A', 'A'}}),
     .most = value_of(currency{{'Z', 'Z', 'Z'}}),
     .help_zh =
         "余额、价格和票款的币种，须与车票一致。更改后所有金额（含历史记录）的数字不变，不做换算",
     .help_en = "The currency of balances, prices and fares, which must be that of the tickets. "
                "Changing it converts nothing: every amount, past ones too, keeps its number"},
});
static_assert(covers_enum(kTable, &setting_row::what));

// The part above: "/acme" of "/acme/beijing", "/" of "/acme".
std::string_view above(std::string_view where) {
  return where.substr(0, std::max(where.rfind('/'), std::size_t{1}));
}

std::optional<std::int64_t> read(setting_row const& row, std::string_view text) {
  switch (row.type) {
    case kind::number:
      return parse_integer<std::int64_t>(text);
    case kind::yes_or_no:
      return text == "true"    ? std::optional<std::int64_t>{1}
             : text == "false" ? std::optional<std::int64_t>{0}
                               : std::nullopt;
    case kind::choice: {
      auto const at = std::ranges::find(row.choices, text);
      return at == row.choices.end() ? std::nullopt
                                     : std::optional<std::int64_t>{at - row.choices.begin()};
    }
    case kind::amount: {
      auto const amount = amount_in(text);
      return amount ? std::optional{agency::count(*amount)} : std::nullopt;
    }
    case kind::currency:
      return text.size() == 3 && std::ranges::all_of(text, is_upper)
                 ? std::optional{value_of(currency{{text[0], text[1], text[2]}})}
                 : std::nullopt;
  }
  return std::nullopt;
}

}  // namespace

std::span<setting_row const> setting_table() {
  return kTable;
}

setting_row const& row_of(setting what) {
  return enum_entry(kTable, what);
}

std::optional<setting> setting_named(std::string_view key) {
  auto const at = std::ranges::find(kTable, key, &setting_row::key);
  return at == kTable.end() ? std::nullopt : std::optional{at->what};
}

std::string text_of(setting what, std::int64_t value) {
  auto const& row = row_of(what);
  switch (row.type) {
    case kind::number:
      return fmt::to_string(value);
    case kind::yes_or_no:
      return value != 0 ? "true" : "false";
    case kind::choice:
      return std::string{row.choices[static_cast<std::size_t>(value)]};
    case kind::amount:
      return to_text(agency::fine_units{value});
    case kind::currency:
      return std::string{currency_of(value).text()};
  }
  return {};
}

std::optional<std::int64_t> value_in(setting what, std::string_view text) {
  auto const& row = row_of(what);
  auto const value = read(row, text);
  return value && row.least <= *value && *value <= row.most ? value : std::nullopt;
}

setting_book::standing setting_book::find(setting what, scope const& where) const {
  auto const& all = values.at(static_cast<std::size_t>(what));
  for (auto part = std::string_view{where.text()};; part = above(part)) {
    if (auto const at = all.find(part); at != all.end()) {
      return {.value = at->second.value, .from = scope::parse(part), .set = at->second};
    }
    if (part == "/") {
      return {.value = row_of(what).standard};
    }
  }
}

std::optional<currency> setting_book::recorded_currency() const {
  auto const found = find(setting::ledger_currency);
  return found.set ? std::optional{currency_of(found.value)} : std::nullopt;
}

agency::strategy setting_book::strategy_at(scope const& where) const {
  return static_cast<agency::strategy>(value(setting::strategy, where));
}

agency::dispatch_rules setting_book::dispatch_rules() const {
  return {.taken_within = seconds{value(setting::taken_within)},
          .lease = seconds{value(setting::lease)},
          .silent_after = seconds{value(setting::silent_after)},
          .remembered = seconds{value(setting::remembered)},
          .verify_max = static_cast<std::uint8_t>(value(setting::verifications)),
          .simple_timeout = seconds{value(setting::simple_timeout)}};
}

}  // namespace chepiao::offices
