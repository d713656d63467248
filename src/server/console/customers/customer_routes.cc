#include "server/console/customers/customer_routes.h"

#include <memory>
#include <utility>

#include "identity/accounts/customer_directory.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/traveller_ids.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/customers/customer_json.h"
#include "server/console/customers/customer_lists.h"

namespace chepiao::api::admin {
namespace {

namespace json = boost::json;

using shared_dependencies = std::shared_ptr<customer_dependencies const>;
using blocking_handler = result<http::response> (*)(customer_dependencies const&,
                                                    http::request const&);

constexpr auto kTravellersShownMax = std::size_t{200};

http::handler on_pool(worker_pool& pool, shared_dependencies deps, blocking_handler handle) {
  return [&pool, deps = std::move(deps), handle](http::request const& request, reply_to reply) {
    respond_from(pool, urgency::order_read, std::move(reply),
                 [deps, handle, request] { return answer_of(handle(*deps, request)); });
  };
}

result<account_id> customer_id_in(http::request const& request) {
  auto const id = parse_customer_id(request.captures.at(0));
  return id ? result<account_id>{*id} : refuse(refusal_code::unknown_account);
}

result<customer> customer_in(identity const& accounts, http::request const& request) {
  auto found = accounts.customers().find(TRY(customer_id_in(request)));
  return found ? result<customer>{*std::move(found)} : refuse(refusal_code::unknown_account);
}

result<http::response> get_customer(customer_dependencies const& deps,
                                    http::request const& request) {
  auto const found = TRY(customer_in(deps.accounts, request));
  auto travellers = json::array{};
  for (auto const& [id, who] :
       deps.accounts.personal().travellers_of(found.id, kTravellersShownMax)) {
    auto const shown = masked(who);
    auto const document =
        who.document == document_type::none ? json::value{} : json::value(text_of(who.document));
    travellers.push_back({{"name", shown.name},
                          {"document_type", document},
                          {"document_number", shown.masked_number},
                          {"type", text_of(shown.type)}});
  }
  auto out = customer_json(deps.schedule, found);
  out["travellers"] = std::move(travellers);
  return private_json(200, json::serialize(out));
}

result<http::response> export_customer_data(customer_dependencies const& deps,
                                            http::request const& request) {
  return deps.data_export.file_of(TRY(customer_id_in(request)), refusal_code::unknown_account);
}

struct status_change {
  account_id staff{};
  account_id account{};
  bool disables = false;
};

result<status_change> status_change_in(identity const& accounts, http::request const& request) {
  auto const staff = TRY(account_of(accounts, request));
  auto const account = TRY(customer_id_in(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"status"}));
  auto const status = TRY(fields.text("status", 8));
  if (status != "active" && status != "disabled") {
    return refuse(refusal_code::invalid_field, "status");
  }
  return status_change{.staff = staff, .account = account, .disables = status == "disabled"};
}

void set_customer_status(identity& accounts, http::request const& request, reply_to reply) {
  auto const change = status_change_in(accounts, request);
  if (!change) {
    return reply->respond(refused(change.error()));
  }
  accounts.customers().set_disabled(change->staff, change->account, change->disables,
                                    told_when_done(std::move(reply)));
}

result<account_id> erasable_customer(customer_dependencies const& deps,
                                     http::request const& request) {
  auto const found = TRY(customer_in(deps.accounts, request));
  auto const staff = TRY(account_of(deps.accounts, request));
  TRY(deps.accounts.customers().may_manage(staff, found.id));
  if (found.is_staff || found.kind == account_kind::api_client) {
    return refuse(refusal_code::account_has_role);
  }
  TRY(deps.erasure.check_orders(found.id));
  return found.id;
}

void erase_customer(shared_dependencies const& deps, http::request const& request, reply_to reply) {
  auto const to = std::make_shared<reply_to>(std::move(reply));
  auto const taken = deps->lookups.run(urgency::money, [deps, request, to] {
    auto account = result<account_id>{};
    respond_on_failure(**to, [&] { account = erasable_customer(*deps, request); });
    account ? deps->erasure.erase(*account, std::move(*to))
            : (*to)->respond(refused(account.error()));
  });
  if (!taken) {
    (*to)->respond(refused(refusal_code::overloaded));
  }
}

}  // namespace

route_table customer_routes(customer_dependencies const& given) {
  auto const deps = std::make_shared<customer_dependencies const>(given);
  auto& accounts = given.accounts;
  auto const audit_look = audit_rule{.mode = audit_mode::without_bodies};
  auto const audit_list =
      audit_rule{.mode = audit_mode::without_bodies, .summary = listed_customer_ids};
  auto const audit_change = audit_rule{
      .mode = audit_mode::status_only, .snapshot = [&accounts](http::request const& request) {
        auto const found = customer_in(accounts, request);
        return found ? json::serialize(json::object{{"kind", name_of(found->kind)},
                                                    {"status", status_name_of(*found)}})
                     : std::string{};
      }};
  return {
      {"GET",
       "/api/v1/admin/customers",
       {.access = needs("listCustomers"), .priority = urgency::order_read, .audit = audit_list},
       on_pool(given.lookups, deps, list_customers)},
      {"POST",
       "/api/v1/admin/customer-searches",
       {.access = needs("searchCustomers"), .priority = urgency::order_read, .audit = audit_list},
       on_pool(given.lookups, deps, search_customers),
       kBodyBytesMax},
      {"GET",
       "/api/v1/admin/customer-export",
       {.access = needs("exportCustomers"), .priority = urgency::order_read, .audit = audit_look},
       on_pool(given.exports, deps, export_customers)},
      {"GET",
       "/api/v1/admin/customers/{id}",
       {.access = needs("getCustomer"), .priority = urgency::order_read, .audit = audit_look},
       on_pool(given.lookups, deps, get_customer)},
      {"GET",
       "/api/v1/admin/customers/{id}/data",
       {.access = needs("exportCustomerData"),
        .priority = urgency::order_read,
        .audit = audit_look},
       on_pool(given.lookups, deps, export_customer_data)},
      {"PUT",
       "/api/v1/admin/customers/{id}/status",
       {.access = needs("setCustomerStatus"), .priority = urgency::money, .audit = audit_change},
       [&accounts](http::request const& request, reply_to reply) {
         set_customer_status(accounts, request, std::move(reply));
       },
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/admin/customers/{id}",
       {.access = needs("eraseCustomer"), .priority = urgency::money, .audit = audit_change},
       [deps](http::request const& request, reply_to reply) {
         erase_customer(deps, request, std::move(reply));
       }},
  };
}

}  // namespace chepiao::api::admin
