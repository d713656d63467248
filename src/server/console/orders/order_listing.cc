#include <algorithm>
#include <charconv>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "back_office/order_index/order_list.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/customer.h"
#include "platform/text/ascii.h"
#include "platform/text/json_text.h"
#include "server/common/query.h"
#include "server/console/orders/order_console.h"
#include "server/console/orders/staff_order_text.h"

namespace chepiao::api::admin::order_console {
namespace {

// Nothing for a parameter that is absent or empty. Refusal: invalid_field.
template <typename Parse>
auto optional_parameter(http::request const& request, std::string_view name, Parse parse)
    -> result<decltype(parse(name))> {
  auto const text = request.query_value(name).value_or("");
  if (text.empty()) {
    return std::nullopt;
  }
  auto value = parse(text);
  if (!value) {
    return refuse(refusal_code::invalid_field, std::string{name});
  }
  return value;
}

std::optional<order_status> status_named(std::string_view name) {
  for (auto const status : kEveryOrderStatus) {
    if (equals_ignoring_case(name, status_name(status))) {
      return status;
    }
  }
  return std::nullopt;
}

// "RESERVED,INIT"
std::optional<std::vector<order_status>> statuses_named(std::string_view names) {
  auto out = std::vector<order_status>{};
  for (auto const name : std::views::split(names, ',')) {
    auto const status = status_named(trim(std::string_view{name.begin(), name.end()}, " "));
    if (!status) {
      return std::nullopt;
    }
    out.push_back(*status);
  }
  return out;
}

std::optional<sales_channel> channel_named(std::string_view name) {
  auto const at = std::ranges::find(kChannelNames, name);
  return at == kChannelNames.end()
             ? std::nullopt
             : std::optional{static_cast<sales_channel>(at - kChannelNames.begin())};
}

std::optional<std::int64_t> cursor_number(std::string_view text) {
  auto value = std::int64_t{0};
  auto const [end, error] = std::from_chars(text.begin(), text.end(), value);
  return error == std::errc{} && end == text.end() ? std::optional{value} : std::nullopt;
}

// "NUMBER.TOTAL"
std::optional<order_position> position_in(std::string_view cursor) {
  auto const dot = cursor.find('.');
  auto const number = cursor_number(cursor.substr(0, dot));
  auto const total = dot == cursor.npos ? std::nullopt : cursor_number(cursor.substr(dot + 1));
  if (!number || !total) {
    return std::nullopt;
  }
  return order_position{.total = *total, .number = *number};
}

result<void> read_sort(http::request const& request, order_list_query& query) {
  auto name = request.query_value("sort").value_or("");
  if (name.empty()) {
    return {};
  }
  query.descending = name.starts_with('-');
  name.remove_prefix(query.descending ? 1 : 0);
  if (name != "created_at" && name != "total") {
    return refuse(refusal_code::invalid_field, "sort");
  }
  query.sort = name == "total" ? order_sort::total : order_sort::created_at;
  return {};
}

result<order_list_query> read_list_query(timetable const& schedule, http::request const& request) {
  auto query = order_list_query{};
  query.statuses =
      TRY(optional_parameter(request, "status", statuses_named)).value_or(query.statuses);
  query.channel = TRY(optional_parameter(request, "channel", channel_named));
  query.departure = TRY(optional_parameter(request, "departure", parse_departure_id));
  query.account = TRY(optional_parameter(request, "customer", parse_customer_id));
  query.after = TRY(optional_parameter(request, "cursor", position_in));
  query.limit = TRY(query_number(request, "limit", {.least = 1, .most = 100, .otherwise = 50}));
  TRY(read_sort(request, query));
  auto const from = TRY(optional_parameter(request, "from", parse_service_day));
  auto const until = TRY(optional_parameter(request, "until", parse_service_day));
  if (from && until && *until < *from) {
    return refuse(refusal_code::invalid_field, "until");
  }
  if (from) {
    query.from = schedule.day_start(*from);
  }
  if (until) {
    query.before = schedule.day_start(*until + 1);
  }
  return query;
}

}  // namespace

outcome list(context& with, http::request const& request) {
  auto const query = TRY(read_list_query(with.text.schedule, request));
  auto const is_current = with.catch_up();
  auto const page =
      with.reporting.read([&](sql::connection& db) { return list_orders(db, query); });
  auto out = std::string{"{\"orders\":"};
  append_orders(out, with, page.orders);
  out += ",\"next_cursor\":";
  out += page.next ? fmt::format("\"{}.{}\"", page.next->number, page.next->total) : "null";
  out += ",\"up_to_date\":";
  out += json_bool(is_current);
  return private_json(200, out + '}');
}

}  // namespace chepiao::api::admin::order_console
