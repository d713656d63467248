#include <array>
#include <filesystem>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "back_office/reports/report_service.h"
#include "contract/customers.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/traveller_ids.h"
#include "identity/accounts/traveller_type.h"
#include "platform/render/write_table.h"
#include "platform/text/typed_text.h"
#include "server/common/order_text.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/v1/account_erasure.h"
#include "server/v1/holdings.h"
#include "server/v1/personal_data.h"

namespace chepiao::api::console {
namespace {

constexpr auto kCustomerMatchesMax = std::size_t{100};
constexpr auto kTravellersShownMax = std::size_t{200};
// An export borrows a database reader for this many rows at a time.
constexpr auto kCustomerExportBatch = std::size_t{200};

std::string_view customer_status(customer const& who) {
  return who.disabled_at ? "disabled" : "active";
}

// `Shown` has the fields of a Customer, and perhaps more.
template <typename Shown>
Shown customer_json(timetable const& schedule, customer const& who) {
  auto const time = [&](instant at) {
    return contract::timestamp::whole_seconds(at, schedule.operator_offset(at));
  };
  auto out = Shown();
  out.account_id = customer_id_text(who.id);
  out.kind = name_of(who.kind);
  out.status = customer_status(who);
  out.username = who.username;
  out.name = contract::unless_empty(who.name);
  out.email = contract::unless_empty(who.email);
  out.email_confirmed = who.is_email_confirmed && who.kind != account_kind::guest;
  out.phone = contract::unless_empty(who.phone);
  out.language = language_code(who.language);
  out.staff = who.is_staff;
  out.created_at = time(who.created_at);
  out.disabled_at = who.disabled_at.transform(time);
  return out;
}

customer_query customer_filters(timetable const& schedule, auto const& query) {
  auto out = customer_query{};
  if (query.kind) out.kind = query.kind == "guest" ? account_kind::guest : account_kind::registered;
  if (query.status) out.is_disabled = query.status == "disabled";
  if (query.from) out.created_from = schedule.day_start(*query.from);
  if (query.until) out.created_before = schedule.day_start(*query.until + 1);
  out.is_descending = query.sort.starts_with('-');
  out.order =
      query.sort.ends_with("username") ? customer_order::username : customer_order::created_at;
  return out;
}

// A cursor is part of a URL, so it holds no username: that is read from the account again.
std::string customer_cursor(customer const& c) {
  return customer_id_text(c.id) +
         fmt::format("{:016x}",
                     static_cast<std::uint64_t>(c.created_at.time_since_epoch().count()));
}

result<customer_query::position> parse_customer_cursor(identity const& accounts,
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

result<contract::ListCustomersResult> list_customers(request_context const& c,
                                                     contract::ListCustomersQuery const& given) {
  auto query = customer_filters(c.schedule, given);
  query.limit = given.limit.as<std::size_t>() + 1;
  if (given.cursor) {
    query.after = TRY(parse_customer_cursor(c.accounts, *given.cursor, query.order));
  }
  auto const convert = [&](customer const& each) {
    return customer_json<contract::Customer>(c.schedule, each);
  };
  auto page = paginate(c.accounts.customers().list(query), {given.limit}, convert, customer_cursor);
  return contract::ListCustomersResult{std::move(page.items), page.next};
}

result<contract::SearchCustomersResult> search_customers(
    request_context const& c, contract::SearchCustomersBody const& body) {
  auto const text = visible_text(body.q);
  if (text.empty()) return refuse(refusal_code::invalid_field, "q");
  auto const is_indexed = c.accounts.search().index_new_names();
  auto const matches = c.accounts.search().find(text, kCustomerMatchesMax);
  auto out = contract::SearchCustomersResult{.customers = {},
                                             .truncated = matches.is_truncated,
                                             .up_to_date = is_indexed && matches.is_index_complete};
  auto seen = std::unordered_set<account_id>{};
  auto const add = [&](account_id id, std::string_view field, std::optional<passenger_id> who) {
    auto const found = seen.insert(id).second ? c.accounts.customers().find(id) : std::nullopt;
    if (!found) return;
    auto row = customer_json<contract::CustomerMatch>(c.schedule, *found);
    row.matched = field;
    if (auto const traveller = who ? c.accounts.find(*who) : std::nullopt) {
      row.matched_name = traveller->name;
    }
    out.customers.push_back(std::move(row));
  };
  if (auto const id = parse_customer_id(text)) add(*id, "account_id", std::nullopt);
  for (auto const& match : matches.found) {
    add(match.account, name_of(match.field), match.passenger);
  }
  return out;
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
          std::string{customer_status(c)},
          c.kind == account_kind::guest ? std::string{} : c.username,
          c.name,
          c.email,
          c.phone,
          std::string{language_code(c.language)},
          c.created_at};
}

result<http::response> export_customers(request_context const& c,
                                        contract::ExportCustomersQuery const& given) {
  auto query = customer_filters(c.schedule, given);
  query.limit = kCustomerExportBatch;
  auto table = empty_customer_table(language_from_code<language>(given.lang) != language::zh);
  table.utc_offset = c.schedule.operator_offset(c.time.now());
  auto batch = std::vector<customer>{};
  auto next = std::size_t{0};
  table.next = [&](sheets::row& row) {
    if (next == batch.size()) {
      batch = c.accounts.customers().list(query);
      next = 0;
      if (batch.empty()) return false;
      auto const& last = batch.back();
      query.after = customer_query::position{last.id, last.created_at, last.username};
    }
    row = customer_cells(batch[next++]);
    return true;
  };
  auto const format = sheets::format_named(given.format).value();
  std::filesystem::create_directories(c.reports.scratch);
  auto bytes = sheets::table_bytes(table, format, c.reports.scratch);
  // The file would be too large, and a shorter period makes it smaller.
  if (!bytes) return refuse(refusal_code::invalid_field, "from");
  return file_response(*std::move(bytes), sheets::content_type_of(format),
                       "customers." + given.format);
}

result<account_id> customer_id_in(request_context const& c) {
  auto const id = parse_customer_id(c.path());
  return id ? result<account_id>{*id} : refuse(refusal_code::unknown_account);
}

result<customer> customer_in(request_context const& c) {
  auto found = c.accounts.customers().find(TRY(customer_id_in(c)));
  return found ? result<customer>{*std::move(found)} : refuse(refusal_code::unknown_account);
}

result<contract::CustomerDetail> get_customer(request_context const& c) {
  auto const found = TRY(customer_in(c));
  auto out = customer_json<contract::CustomerDetail>(c.schedule, found);
  for (auto const& [id, who] : c.accounts.personal().travellers_of(found.id, kTravellersShownMax)) {
    auto const shown = masked(who);
    auto const has_document = who.document != document_type::none;
    out.travellers.push_back(
        {.name = shown.name,
         .document_type = contract::only_if(has_document, text_of(who.document)),
         .document_number = shown.masked_number,
         .type = type_code_of(who)});
  }
  return out;
}

result<with_headers<contract::PersonalData>> export_customer_data(request_context const& c) {
  return v1::export_personal_data(c, TRY(customer_id_in(c)), refusal_code::unknown_account);
}

async_result<void> set_customer_status(request_context const& c,
                                       result<contract::SetCustomerStatusBody> const& input) {
  auto const account = TRY(customer_id_in(c));
  auto const disables = TRY(input).status == "disabled";
  return async_result<void>::from([&](auto done) {
    c.accounts.customers().set_disabled(c.caller, account, disables, std::move(done));
  });
}

async_result<void> erase_customer(request_context const& c,
                                  contract::EraseCustomerQuery const& query) {
  auto const found = TRY(customer_in(c));
  TRY(c.accounts.customers().may_manage(c.caller, found.id));
  if (found.is_staff || found.kind == account_kind::api_client) {
    return refuse(refusal_code::account_has_role);
  }
  TRY(v1::check_no_open_orders(c, found.id));
  if (!query.forfeit) TRY(v1::check_nothing_to_lose(c, found.id));
  return v1::erase_account(c, found.id);
}

std::string customer_snapshot(request_context const& c) {
  auto const found = customer_in(c);
  if (!found) return {};
  return contract::to_json(contract::dictionary<contract::text>{
      {"kind", name_of(found->kind)}, {"status", customer_status(*found)}});
}

// For the audit log, so that it shows who was seen.
std::string listed_customer_ids(http::response const& response) {
  namespace json = boost::json;
  auto const body = json::parse(response.content());
  auto ids = json::array{};
  for (auto const& each : body.at("customers").as_array()) {
    ids.push_back(each.at("account_id"));
  }
  return json::serialize(json::object{{"shown", std::move(ids)}});
}

}  // namespace

void add_customer_endpoints(endpoint_table& table) {
  table.add<op::listCustomers>(list_customers, {.summary = listed_customer_ids});
  table.add<op::searchCustomers>(search_customers, {.summary = listed_customer_ids});
  table.add<op::exportCustomers>(export_customers);
  table.add<op::getCustomer>(get_customer);
  table.add<op::exportCustomerData>(export_customer_data);
  table.add<op::setCustomerStatus>(set_customer_status, {customer_snapshot});
  table.add<op::eraseCustomer>(erase_customer, {customer_snapshot});
}

}  // namespace chepiao::api::console
