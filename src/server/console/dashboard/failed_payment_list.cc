#include "server/console/dashboard/failed_payment_list.h"

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <utility>

#include "back_office/dashboard/failed_payments.h"
#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/timetable.h"
#include "platform/text/json_text.h"
#include "platform/text/utf8.h"
#include "retail/payment/payment_counter.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "server/common/payment_names.h"
#include "server/common/query.h"

namespace chepiao::api::admin {
namespace {

struct failed_payment_page {
  std::int64_t before = 0;
  std::size_t limit = 0;
};

result<failed_payment_page> read_failed_payment_page(http::request const& request) {
  constexpr auto kNewest = static_cast<std::size_t>(std::numeric_limits<std::int64_t>::max());
  auto const before =
      TRY(query_number(request, "cursor", {.least = 1, .most = kNewest, .otherwise = kNewest}));
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 200, .otherwise = 50}));
  return failed_payment_page{static_cast<std::int64_t>(before), limit};
}

void append_failed_payment(std::string& out, timetable const& schedule, failed_payment const& one) {
  out += fmt::format(R"({{"payment_id":"{}","order_id":"{}","method":"{}","total":)",
                     to_text(one.payment), to_text(one.order), name_of(one.method));
  append_money(out, one.amount, one.money);
  out += R"(,"ended_at":)";
  append_time(out, one.ended_at, schedule.operator_offset(one.ended_at));
  out += '}';
}

void append_retried_payment(std::string& out,
                            timetable const& schedule,
                            payment::worry const& one) {
  out += fmt::format(R"({{"payment_id":"{}","method":"{}","attempts":{},"total":)",
                     to_text(one.payment), name_of(method_of(one.by)), one.tries);
  append_money(out, one.amount, one.money);
  out += R"(,"since":)";
  append_time(out, one.since, schedule.operator_offset(one.since));
  out += R"(,"next_attempt_at":)";
  append_time(out, one.next, schedule.operator_offset(one.next));
  out += R"(,"message":)";
  append_quoted(out, repaired_utf8(one.said));
  out += '}';
}

std::string failed_payments_text(dashboard_dependencies const& deps, failed_payment_page page) {
  auto const& schedule = deps.catalog.schedule();
  auto const is_current = deps.reporting.catch_up();
  auto found = deps.reporting.read(
      [&](sql::connection& db) { return failed_payments(db, page.before, page.limit + 1); });
  auto cursor = std::string{"null"};
  if (found.size() > page.limit) {
    found.pop_back();
    cursor = fmt::format(R"("{}")", found.back().number);
  }
  auto out = fmt::format(R"({{"up_to_date":{},"next_cursor":{},"payments":[)",
                         json_bool(is_current), cursor);
  for (auto const& each : found) {
    out += out.back() == '[' ? "" : ",";
    append_failed_payment(out, schedule, each);
  }
  out += R"(],"retrying":[)";
  for (auto const& each : deps.payments.worries()) {
    if (each.payout == 0) {
      out += out.back() == '[' ? "" : ",";
      append_retried_payment(out, schedule, each);
    }
  }
  return out + "]}";
}

}  // namespace

void list_failed_payments::operator()(http::request const& request, reply_to reply) const {
  auto const page = read_failed_payment_page(request);
  if (!page) {
    return reply->respond(refused(page.error()));
  }
  respond_from(deps.pool, urgency::order_read, std::move(reply), [with = deps, page = *page] {
    return private_json(200, failed_payments_text(with, page));
  });
}

}  // namespace chepiao::api::admin
