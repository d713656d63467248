#include "agency/service/agency_refunds.h"

#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "platform/base/await_result.h"
#include "platform/text/amount_text.h"
#include "sales/command/refusals.h"

namespace chepiao::api::cloud {
namespace {

// The credit comes first: both steps can be repeated, and the payout stays due until the second.
result<void> credit_payout(agency_cloud& all, payout_view const& payout) {
  if (payout.method != payment_method::counter) {
    return {};
  }
  auto const task = all.tasks.tasks().find(agency::task_id{payout.payment.low});
  if (!task || std::to_underlying(task->user) != payout.payment.high) {
    return {};
  }
  auto const amount = offices::amount_in(amount_text(payout.amount, payout.money));
  if (!amount) return refuse(refusal_code::invalid_field, "fare");
  auto const refund =
      agency::change_funds{.user = task->user,
                           .why = agency::change_funds::reason::fare_refund,
                           .amount = *amount,
                           .task = task->id};
  auto const name = fmt::format("payout {}-{}", to_text(payout.payment), payout.number);
  TRY(await_result<void>([&](auto tell) {
    all.tasks.money().change(refund, name, task->pnr ? std::string{task->pnr->text()} : "",
                             std::move(tell));
  }));
  return await_result<void>([&](auto tell) {
    all.with.sales.submit_operation(
        settle_payout{.payment = payout.payment, .number = payout.number, .reference = "agency"},
        std::move(tell));
  });
}

}  // namespace

result<void> credit_refunds(agency_cloud& all) {
  for (auto from = std::optional{payment_id{}}; from;) {
    auto const some = TRY(await_result<money_under_way>([&](auto tell) {
      all.with.sales.find_money(*from, pipeline::kMoneyAtOnce, std::move(tell));
    }));
    for (auto const& payout : some.due) {
      TRY(credit_payout(all, payout));
    }
    from = some.next;
  }
  return {};
}

}  // namespace chepiao::api::cloud
