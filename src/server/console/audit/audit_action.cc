#include "server/console/audit/audit_action.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include <boost/json.hpp>

#include "identity/accounts/identity.h"
#include "identity/accounts/permission.h"
#include "platform/base/order_reference.h"
#include "platform/text/scan.h"
#include "platform/text/typed_text.h"
#include "sales/read_model/order_store.h"
#include "server/common/all_refusals.h"
#include "server/common/logged_request.h"
#include "server/console/audit/fact_text.h"

namespace chepiao::api::console {
namespace {

// Text that is no JSON object gives the list of its words. Null for JSON that was cut off.
boost::json::value logged_json(std::string_view text) {
  auto error = boost::json::error_code{};
  if (text.contains('{')) return boost::json::parse(text, error);
  auto words = boost::json::array{};
  while (!text.empty()) words.emplace_back(take_field(text, ' '));
  return words;
}

}  // namespace

audit_action::audit_action(request_context const& c,
                           logbook_entry const& entry,
                           std::string_view before)
    : context_{c}, entry_{entry} {
  auto path = boost::json::array{};
  auto body = std::string_view{entry.asked};
  if (auto const request = parse_logged_request(entry.what)) {
    name_ = request->operation->id;
    path.insert(path.end(), request->captures.begin(), request->captures.end());
  } else {
    auto words = std::string_view{entry.what};
    name_ = take_field(words, ' ');
    while (!words.empty() && !words.starts_with('{')) {
      path.emplace_back(take_field(words, ' '));
    }
    body = words;
  }
  template_ = sentence_template_of(name_);
  auto& facts = facts_.emplace_object();
  facts["path"] = std::move(path);
  facts["request"] = logged_json(body);
  facts["before"] = logged_json(before);
  facts[entry.status == 0 ? "before" : (entry.status < 400 ? "result" : "problem")] =
      logged_json(entry.outcome);
}

boost::json::value const* audit_action::fact(std::string_view name) const {
  auto pointer = "/" + std::string{name};
  std::ranges::replace(pointer, '.', '/');
  auto error = boost::json::error_code{};
  return facts_.find_pointer(pointer, error);
}

std::string audit_action::text_fact(std::string_view name) const {
  auto const* const found = fact(name);
  return found != nullptr ? plain_fact(*found) : "";
}

bool audit_action::is_routine() const {
  return entry_.status != 403 && ((template_ != nullptr && template_->is_routine) ||
                                  text_fact("request.dry_run") == "true");
}

std::optional<std::string> audit_action::booking_reference() const {
  auto order = parse_order_id(text_fact("result.order_id"));
  for (auto const* const folder : {"/orders/", "/bookings/"}) {
    auto const at = entry_.what.find(folder);
    if (order || at == std::string::npos) continue;
    auto rest = std::string_view{entry_.what}.substr(at + std::string_view{folder}.size());
    auto const named = take_field(rest, '/');
    if (auto const typed = parse_order_reference(compact_number(named))) return to_text(*typed);
    order = parse_order_id(named);
  }
  if (!order) return std::nullopt;
  auto const stored = context_.orders.find(*order);
  return to_text(reference_of(stored ? stored->booking : *order));
}

// The entries have the running total of one order, so a booking with several has no amount.
std::optional<std::string> audit_action::refund(language in) const {
  auto const* total = fact("result.refunded");
  if (total == nullptr) total = fact("result.returned");
  auto earlier = parse_integer<std::int64_t>(text_fact("before.returned.amount"));
  if (auto const* const orders = facts_.at("before").if_object(); orders != nullptr && !earlier) {
    for (auto const& each : *orders) {
      auto const name = "before." + std::string{each.key()};
      if (text_fact(name + ".status") != "TICKETED") continue;
      if (earlier) return std::nullopt;
      earlier = parse_integer<std::int64_t>(text_fact(name + ".returned.amount"));
    }
  }
  if (total == nullptr || !total->is_object() || !earlier) return std::nullopt;
  auto money = total->get_object();
  auto const amount = parse_integer<std::int64_t>(plain_fact(money["amount"])).value_or(0);
  if (amount <= *earlier) return std::nullopt;
  money["amount"] = amount - *earlier;
  return fact_text(context_, money, "money", in);
}

std::optional<std::string> audit_action::placeholder(std::string_view name, language in) const {
  if (name == "booking") return booking_reference();
  if (name == "refund") return refund(in);
  auto const* const found = fact(take_field(name, ':'));
  return found != nullptr ? fact_text(context_, *found, name, in) : std::nullopt;
}

std::string audit_action::phrase(language in, bool is_done) const {
  auto const is_zh = in == language::zh;
  if (template_ != nullptr) {
    return fill_sentence(is_zh ? template_->zh : template_->en, is_done,
                         [&](std::string_view name) { return placeholder(name, in); });
  }
  // A forbidden request is logged even if its operation is not audited.
  auto title = entry_.what;
  if (auto const needed = permission_named(name_)) {
    title = is_zh ? row_of(*needed).text_zh : row_of(*needed).text_en;
  }
  return fill_sentence(is_zh ? "使用“{title}”" : "{use/used} “{title}”", is_done,
                       [&](std::string_view) { return title; });
}

// The outcome is a problem, a bare code, or the control socket's "failed: code: text".
std::string audit_action::reason(language in) const {
  auto code = text_fact("problem.code");
  if (code.empty()) {
    auto rest = std::string_view{entry_.outcome};
    if (rest.starts_with("failed: ")) take_field(rest, ' ');
    code = rest.substr(0, rest.find_first_of(":;"));
  }
  auto const is_zh = in == language::zh;
  // Its own text addresses the caller.
  if (code == "not_allowed") return is_zh ? "：没有权限" : ": No permission";
  for (auto const each : all_refusals()) {
    auto const& row = row_of(each);
    if (row.wire_code != code) continue;
    // What follows the first sentence is advice for the caller.
    return is_zh ? "：" + std::string{row.text_zh.substr(
                              0, std::min(row.text_zh.find("。"), row.text_zh.find("，请")))}
                 : ": " + std::string{row.text_en.substr(0, row.text_en.find(". "))};
  }
  return "";
}

std::string audit_action::sentence(language in) const {
  auto const pick = [in](char const* en, char const* zh) { return in == language::zh ? zh : en; };
  if (name_ == kExpiredEntriesMarker) {
    return pick("Earlier entries were deleted at the end of their retention period.",
                "更早的记录已过保存期限，已删除。");
  }
  auto const user = context_.accounts.username_of(entry_.who);
  auto out = user ? *user + " " : pick("A deleted account ", "已删除的账号");
  if (entry_.who == account_id{}) out = pick("The command line ", "命令行");
  if (name_ == "enrolTerminal") out = pick("A terminal ", "终端");
  auto const is_done = entry_.status > 0 && entry_.status < 400;
  if (!is_done) out += pick("tried to ", "尝试");
  out += phrase(in, is_done);
  if (text_fact("request.dry_run") == "true") out += pick(" (preview only)", "（仅预览）");
  if (text_fact("result.replayed") == "true") {
    out += pick(" (a repeat of an earlier request)", "（重复提交）");
  }
  if (entry_.status == 0) {
    out += pick("; no result is recorded", "，尚无结果记录");
  } else if (entry_.status >= 500) {
    out += pick(", but it failed", "，但出现故障") + reason(in);
  } else if (!is_done) {
    out += pick(", but was refused", "，被拒绝") + reason(in);
  }
  return out + pick(".", "。");
}

}  // namespace chepiao::api::console
