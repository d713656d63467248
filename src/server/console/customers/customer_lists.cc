#include "server/console/customers/customer_lists.h"

#include <array>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/customer_directory.h"
#include "identity/accounts/customer_search.h"
#include "platform/render/write_table.h"
#include "platform/text/typed_text.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/customers/customer_json.h"

namespace chepiao::api::admin {
namespace {

namespace json = boost::json;

constexpr auto kCustomerPage = number_range{.least = 1, .most = 200, .otherwise = 50};
constexpr auto kMatchesMax = std::size_t{100};
// An export borrows a database reader for this many rows at a time.
constexpr auto kExportBatch = std::size_t{200};

result<customer_query> filters_in(timetable const& schedule, http::request const& request) {
  auto out = customer_query{};
  if (auto const kind = request.query_value("kind")) {
    if (*kind != "registered" && *kind != "guest") {
      return refuse(refusal_code::invalid_field, "kind");
    }
    out.kind = *kind == "guest" ? account_kind::guest : account_kind::registered;
  }
  if (auto const status = request.query_value("status")) {
    if (*status != "active" && *status != "disabled") {
      return refuse(refusal_code::invalid_field, "status");
    }
    out.is_disabled = *status == "disabled";
  }
  if (request.query_value("from")) {
    out.created_from = schedule.day_start(TRY(query_day(request, "from")));
  }
  if (request.query_value("until")) {
    out.created_before = schedule.day_start(TRY(query_day(request, "until")) + 1);
  }
  auto const sort = std::string{request.query_value("sort").value_or("-created_at")};
  out.is_descending = sort.starts_with('-');
  auto const column = sort.substr(out.is_descending ? 1 : 0);
  if (column != "created_at" && column != "username") {
    return refuse(refusal_code::invalid_field, "sort");
  }
  out.order = column == "username" ? customer_order::username : customer_order::created_at;
  return out;
}

customer_query::position position_of(customer const& c) {
  return {.id = c.id, .created_at = c.created_at, .username = c.username};
}

// A cursor is part of a URL, so it holds no username: that is read from the account again.
std::string cursor_after(customer const& c) {
  return customer_id_text(c.id) +
         fmt::format("{:016x}",
                     static_cast<std::uint64_t>(c.created_at.time_since_epoch().count()));
}

result<customer_query::position> position_in(identity const& accounts,
                                             std::string_view cursor,
                                             customer_order order) {
  auto const id = parse_customer_id(cursor.substr(0, cursor.size() / 2));
  auto const time = parse_customer_id(cursor.substr(cursor.size() / 2));
  auto username = id && order == customer_order::username ? accounts.username_of(*id) : "";
  if (!id || !time || !username) return refuse(refusal_code::invalid_field, "cursor");
  return customer_query::position{
      .id = *id,
      .created_at = instant{milliseconds{static_cast<std::int64_t>(*time)}},
      .username = *std::move(username)};
}

sheets::table empty_customer_table(bool in_english) {
  struct heading {
    char const* en;
    char const* zh;
    std::uint8_t width;
    sheets::kind is = sheets::kind::text;
  };
  constexpr auto kHeadings =
      std::to_array<heading>({{"Customer ID", "客户编号", 18},
                              {"Kind", "类型", 12},
                              {"Status", "状态", 10},
                              {"Username", "用户名", 24},
                              {"Traveller", "乘车人", 24},
                              {"Email", "邮箱", 32},
                              {"Phone", "手机号", 18},
                              {"Language", "语言", 10},
                              {"Created", "创建时间", 0, sheets::kind::time}});
  auto out = sheets::table{.title = in_english ? "Customers" : "客户",
                           .speaks = in_english ? sheets::language::en : sheets::language::zh};
  for (auto const& h : kHeadings) {
    out.columns.push_back({.name = in_english ? h.en : h.zh, .is = h.is, .width = h.width});
  }
  return out;
}

sheets::row customer_cells(customer const& c) {
  return {customer_id_text(c.id),
          std::string{name_of(c.kind)},
          std::string{status_name_of(c)},
          c.kind == account_kind::guest ? std::string{} : c.username,
          c.name,
          c.email,
          c.phone,
          std::string{c.language == outbound::language::en ? "en" : "zh"},
          c.created_at};
}

}  // namespace

result<http::response> list_customers(customer_dependencies const& deps,
                                      http::request const& request) {
  auto query = TRY(filters_in(deps.schedule, request));
  auto const limit = TRY(query_number(request, "limit", kCustomerPage));
  query.limit = limit + 1;
  if (auto const cursor = request.query_value("cursor")) {
    query.after = TRY(position_in(deps.accounts, *cursor, query.order));
  }
  auto found = deps.accounts.customers().list(query);
  auto next_cursor = json::value{};
  if (found.size() > limit) {
    found.pop_back();
    next_cursor = cursor_after(found.back());
  }
  auto rows = json::array{};
  for (auto const& each : found) {
    rows.push_back(customer_json(deps.schedule, each));
  }
  return private_json(200, json::serialize(json::object{{"customers", std::move(rows)},
                                                        {"next_cursor", std::move(next_cursor)}}));
}

result<http::response> search_customers(customer_dependencies const& deps,
                                        http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"q"}));
  auto const text = visible_text(TRY(fields.text("q", customer_search::kTextBytesMax)));
  if (text.empty()) return refuse(refusal_code::invalid_field, "q");

  auto rows = json::array{};
  auto seen = std::unordered_set<account_id>{};
  auto const add = [&](account_id id, std::string_view field, std::optional<passenger_id> who) {
    auto const found = seen.insert(id).second ? deps.accounts.customers().find(id) : std::nullopt;
    if (!found) {
      return;
    }
    auto row = customer_json(deps.schedule, *found);
    row["matched"] = field;
    if (auto const traveller = who ? deps.accounts.find(*who) : std::nullopt) {
      row["matched_name"] = traveller->name;
    }
    rows.push_back(std::move(row));
  };
  if (auto const id = parse_customer_id(text)) {
    add(*id, "account_id", std::nullopt);
  }
  auto const matches = deps.accounts.search().find(text, kMatchesMax);
  for (auto const& match : matches.found) {
    add(match.account, name_of(match.field), match.passenger);
  }
  return private_json(200,
                      json::serialize(json::object{{"customers", std::move(rows)},
                                                   {"truncated", matches.is_truncated},
                                                   {"up_to_date", matches.is_index_complete}}));
}

result<http::response> export_customers(customer_dependencies const& deps,
                                        http::request const& request) {
  auto query = TRY(filters_in(deps.schedule, request));
  query.limit = kExportBatch;
  auto const extension = TRY(query_text(request, "format"));
  auto const format = sheets::format_named(extension);
  if (!format || *format == sheets::format::pdf) {
    return refuse(refusal_code::invalid_field, "format");
  }
  auto const language = request.query_value("lang").value_or("zh");
  if (language != "zh" && language != "en") return refuse(refusal_code::invalid_field, "lang");

  auto table = empty_customer_table(language == "en");
  table.utc_offset = deps.schedule.operator_offset(deps.erasure.time.now());
  auto batch = std::vector<customer>{};
  auto next = std::size_t{0};
  table.next = [&](sheets::row& row) {
    if (next == batch.size()) {
      batch = deps.accounts.customers().list(query);
      next = 0;
      if (batch.empty()) {
        return false;
      }
      query.after = position_of(batch.back());
    }
    row = customer_cells(batch[next++]);
    return true;
  };
  std::filesystem::create_directories(deps.scratch_folder);
  auto bytes = sheets::table_bytes(table, *format, deps.scratch_folder);
  // The file would be too large, and a shorter period makes it smaller.
  if (!bytes) return refuse(refusal_code::invalid_field, "from");
  auto file = private_json(200, *std::move(bytes));
  file.content_type = sheets::content_type_of(*format);
  file.headers.emplace_back("Content-Disposition",
                            fmt::format("attachment; filename=\"customers.{}\"", extension));
  return file;
}

}  // namespace chepiao::api::admin
