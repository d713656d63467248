#include <chrono>
#include <limits>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/query.h"
#include "server/v1/order_routes.h"

namespace chepiao::api::v1 {
namespace {

struct notices_page {
  account_id account{};
  std::int64_t before = 0;
  std::size_t limit = 0;
};

// A cursor is the number of the last notice that was seen.
constexpr auto kBeforeMax = static_cast<std::size_t>(std::numeric_limits<std::int32_t>::max());

result<notices_page> read_notices_page(identity const& people, http::request const& request) {
  auto const account = TRY(account_of(people, request));
  auto const before = TRY(
      query_number(request, "cursor", {.least = 1, .most = kBeforeMax, .otherwise = kBeforeMax}));
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 100, .otherwise = 20}));
  return notices_page{
      .account = account, .before = static_cast<std::int64_t>(before), .limit = limit};
}

std::string_view word_for(notice_kind kind) {
  switch (kind) {
    case notice_kind::moved:
      return "moved";
    case notice_kind::refunded:
      return "refunded";
    case notice_kind::hold_ended:
      return "hold_ended";
    case notice_kind::waitlist_granted:
      return "waitlist_granted";
    case notice_kind::waitlist_ended:
      return "waitlist_ended";
    case notice_kind::reseated:
      return "reseated";
    case notice_kind::waived:
      return "waived";
    case notice_kind::schedule_changed:
      return "schedule_changed";
    case notice_kind::delayed:
      return "delayed";
    case notice_kind::platform_changed:
      return "platform_changed";
    case notice_kind::connection_missed:
      return "connection_missed";
    case notice_kind::not_running:
      return "not_running";
    case notice_kind::running_again:
      return "running_again";
  }
  std::unreachable();
}

void append_notice(std::string& out, notice const& n) {
  out += "{\"number\":";
  append_number(out, n.number);
  out += ",\"at\":";
  append_time(out, n.at, seconds{0});
  out += ",\"kind\":\"";
  out += word_for(n.kind);
  out += "\",\"order_id\":\"";
  append_text(out, n.order);
  out += "\",\"new_order_id\":";
  if (n.other) {
    out += '"';
    append_text(out, *n.other);
    out += '"';
  } else {
    out += "null";
  }
  out += ",\"returned\":";
  append_money(out, n.amount, n.money);
  if (n.kind == notice_kind::delayed || n.kind == notice_kind::connection_missed) {
    out += ",\"delay_minutes\":";
    append_number(out, std::chrono::ceil<std::chrono::minutes>(n.delay).count());
  }
  out += n.fee_free ? ",\"fee_free\":true" : "";
  out += '}';
}

outcome page(past_orders const& past, notices_page const& wish) {
  TRY(past.catch_up_to_show());
  auto const found = past.kept.notices_of(wish.account, wish.before, wish.limit);
  auto out = std::string{"{\"notices\":["};
  for (auto const& each : found) {
    out += out.back() == '[' ? "" : ",";
    append_notice(out, each);
  }
  out += "],\"next_cursor\":";
  if (found.size() == wish.limit) {
    append_number(out, found.back().number);
  } else {
    out += "null";
  }
  out += '}';
  return private_json(200, std::move(out));
}

}  // namespace

void list_notices::operator()(http::request request, reply_to reply) const {
  auto const wish = read_notices_page(people, request);
  if (!wish) {
    return reply->respond(refused(wish.error()));
  }
  respond_from(past.readers, urgency::order_read, std::move(reply),
               [past = past, wish = *wish] { return answer_of(page(past, wish)); });
}

}  // namespace chepiao::api::v1
