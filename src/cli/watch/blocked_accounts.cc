#include "cli/watch/blocked_accounts.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include "cli/watch/order_words.h"

namespace chepiao::upstream {
namespace {

// Servers do not list every unpaid order: not a pass, nor a waitlist deposit.
constexpr auto kRetryUnlisted = seconds{15};
constexpr auto kRetryListed = seconds{300};

std::string blocked_message(std::string const& account, std::vector<own_order> const& unpaid) {
  auto const order =
      unpaid.empty() ? readable_message{"订单", "order"} : payment_text(unpaid.front());
  return coded_message(
      "unpaid_order_exists",
      fmt::format("账号 {} 有未支付的{}。支付或取消后，任务会自动继续", account, order.zh),
      fmt::format("Account {} has an unpaid {}. The job continues once it is paid or cancelled",
                  account, order.en));
}

}  // namespace

bool is_unpaid_order_refusal(trouble const& why) {
  return why.what == trouble::kind::refused &&
         (why.said.contains("未处理") || why.said.contains("未完成"));
}

bool is_blocked(assistant_records const& records, std::string const& job) {
  constexpr auto kLines = std::size_t{50};
  auto lines = records.log(job, 0, kLines);
  std::erase_if(lines, [](log_line const& line) {
    return line.what == log_line::step::trouble || line.what == log_line::step::resumed ||
           (line.what == log_line::step::begun && !line.text.empty());  // news of a train
  });
  return !lines.empty() && lines.back().what == log_line::step::blocked;
}

or_trouble<account_orders> blocked_accounts::unpaid_of(signed_account& account) const {
  return account.act<account_orders>(
      [this](wire_session& as) { return unpaid_orders(as, with_.waiting); });
}

void blocked_accounts::add(signed_account& account) {
  auto const unpaid = unpaid_of(account).value_or(account_orders{}).all;
  auto next =
      block{.orders = {},
            .retry_at = with_.time.now() + (unpaid.empty() ? kRetryUnlisted : kRetryListed)};
  std::ranges::transform(unpaid, std::back_inserter(next.orders), &own_order::number);
  auto const known = blocks_.find(account.name());
  auto const is_new = known == blocks_.end() || known->second.orders != next.orders;
  blocks_[account.name()] = std::move(next);
  auto const message = blocked_message(account.name(), unpaid);
  if (is_new) {
    with_.tell(
        {.what = channels::event::trouble, .facts = {{"job", with_.wish.name}, {"why", message}}});
  }
  if (is_new || !is_blocked(with_.records, with_.wish.name)) {
    with_.note(log_line::step::blocked, message);
  }
}

bool blocked_accounts::is_over(signed_account& account, block const& known) const {
  if (known.orders.empty()) {  // no refusal for longer than anything stays unpaid
    return with_.time.now() >= known.retry_at + std::chrono::minutes{30};
  }
  auto const unpaid = unpaid_of(account);
  return unpaid && std::ranges::any_of(known.orders, [&](std::string const& number) {
           return std::ranges::find(unpaid->all, number, &own_order::number) == unpaid->all.end();
         });
}

void blocked_accounts::refresh() {
  for (auto* const account : with_.accounts) {
    auto const known = blocks_.find(account->name());
    if (known != blocks_.end() && account->is_ready() && is_over(*account, known->second)) {
      blocks_.erase(known);
      with_.note(log_line::step::unblocked, "");
    }
  }
}

bool blocked_accounts::contains(signed_account const& account) const {
  auto const known = blocks_.find(account.name());
  return known != blocks_.end() && with_.time.now() < known->second.retry_at;
}

}  // namespace chepiao::upstream
