#include <algorithm>
#include <chrono>
#include <cstddef>
#include <future>
#include <limits>
#include <string>
#include <utility>

#include "back_office/dashboard/failed_payments.h"
#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/timetable.h"
#include "notify/outbox/outbox.h"
#include "platform/runtime/service_failures.h"
#include "platform/text/json_text.h"
#include "retail/payment/payment_counter.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/pipeline/pipeline.h"
#include "server/console/dashboard/dashboard_parts.h"

namespace chepiao::api::admin {
namespace {

// Counting stops here, and the page shows "100+".
constexpr auto kCountedMax = std::size_t{100};
constexpr auto kRecentFailure = std::chrono::hours{24};

// `found` may exceed kCountedMax by any amount.
std::string bounded_count(std::size_t found, bool may_be_more = false) {
  return fmt::format(R"({{"count":{},"more":{}}})", std::min(found, kCountedMax),
                     json_bool(may_be_more || found > kCountedMax));
}

std::size_t count_retried(payment_counter const& payments, bool of_refunds) {
  return static_cast<std::size_t>(std::ranges::count_if(
      payments.worries(),
      [&](payment::worry const& each) { return (each.payout != 0) == of_refunds; }));
}

money_under_way await_money_under_way(pipeline& sales) {
  auto task = std::promise<result<money_under_way>>{};
  auto pending = task.get_future();
  sales.find_money({}, pipeline::kMoneyAtOnce,
                   [task = std::move(task)](result<money_under_way> found) mutable {
                     task.set_value(std::move(found));
                   });
  auto found = pending.get();
  // Refused under overload, when the rest of the dashboard matters most: the count is "0+".
  return found ? *std::move(found) : money_under_way{.open = {}, .due = {}, .next = payment_id{}};
}

}  // namespace

void append_payments_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto const& schedule = deps.catalog.schedule();
  auto const failed = deps.reporting.read([&](sql::connection& db) {
    return count_failed_payments(db, schedule.day_start(schedule.today(now)), kCountedMax + 1);
  });
  out += fmt::format(R"({{"failed_today":{},"retrying":{}}})", bounded_count(failed),
                     bounded_count(count_retried(deps.payments, false)));
}

void append_refunds_part(std::string& out, dashboard_dependencies const& deps, instant) {
  auto const money = await_money_under_way(deps.sales);
  auto const disputes = deps.reporting.read(
      [](sql::connection& db) { return count_open_disputes(db, kCountedMax + 1); });
  out += fmt::format(R"({{"due":{},"failing":{},"open_disputes":{}}})",
                     bounded_count(money.due.size(), money.next.has_value()),
                     bounded_count(count_retried(deps.payments, true)), bounded_count(disputes));
}

void append_emails_part(std::string& out, dashboard_dependencies const& deps, instant) {
  constexpr auto kNewest = std::uint64_t{std::numeric_limits<std::int64_t>::max()};
  auto const sends = deps.mail != nullptr;
  auto const failed =
      sends ? deps.mail->list(outbound::letter_state::failed, kNewest, kCountedMax + 1).size() : 0;
  out += fmt::format(R"({{"sending":{},"failed":{},"waiting":{}}})", json_bool(sends),
                     bounded_count(failed), sends ? deps.mail->figures().waiting : 0);
}

void append_providers_part(std::string& out, dashboard_dependencies const& deps, instant now) {
  auto const recent = std::ranges::count_if(
      deps.failures.entries(),
      [&](service_failures::entry const& each) { return each.last_at > now - kRecentFailure; });
  out += fmt::format(R"({{"recent_errors":{}}})", recent);
}

}  // namespace chepiao::api::admin
