#include "server/console/reversal_page.h"

#include <algorithm>
#include <limits>

#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "retail/payment/reversal_names.h"
#include "server/common/payment_names.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kReversalsPerPage = std::size_t{50};

void append_reversal(std::string& out, timetable const& schedule, stored_reversal const& one) {
  out += R"({"reference":)";
  append_quoted(out, one.what.reference);
  out += R"(,"kind":)";
  append_quoted(out, payment::reversal_name(one.what.kind));
  out += R"(,"status":)";
  append_quoted(out, payment::reversal_name(one.what.state));
  out += R"(,"reason":)";
  append_quoted(out, one.what.reason);
  out += R"(,"payment_id":)";
  append_quoted(out, to_text(one.payment));
  out += R"(,"order_id":)";
  append_quoted(out, to_text(one.order));
  out += R"(,"method":)";
  append_quoted(out, name_of(one.method));
  out += R"(,"total":)";
  append_money(out, one.what.amount, one.money);
  out += R"(,"updated_at":)";
  append_time(out, one.what.as_of, schedule.operator_offset(one.what.as_of));
  out += '}';
}

}  // namespace

result<std::int64_t> read_reversals_cursor(http::request const& request) {
  auto const text = request.query_value("reversals_cursor");
  if (!text) {
    return std::numeric_limits<std::int64_t>::max();
  }
  auto const number = parse_integer<std::int64_t>(*text);
  if (!number || *number < 1) {
    return refuse(refusal_code::invalid_field, "reversals_cursor");
  }
  return *number;
}

void append_reversal_page(std::string& out,
                          timetable const& schedule,
                          order_store& store,
                          std::int64_t cursor) {
  auto const found = store.reversals(cursor, kReversalsPerPage + 1);
  out += R"("reversals":[)";
  for (auto i = std::size_t{0}; i < std::min(found.size(), kReversalsPerPage); ++i) {
    out += i == 0 ? "" : ",";
    append_reversal(out, schedule, found[i]);
  }
  out += R"(],"next_reversals_cursor":)";
  if (found.size() > kReversalsPerPage) {
    append_quoted(out, std::to_string(found[kReversalsPerPage - 1].number));
  } else {
    out += "null";
  }
}

}  // namespace chepiao::api::admin
