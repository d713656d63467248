#include "server/v1/personal_data.h"

#include <cstddef>
#include <span>
#include <string>
#include <utility>

#include "contract/personal_data.h"
#include "identity/accounts/invoice_book.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/traveller_type.h"
#include "retail/documents/invoice_ubl.h"
#include "retail/watch/watchman.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"
#include "server/v1/holdings.h"
#include "server/v1/traveller_body.h"
#include "server/v1/watch_json.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kAccountOrdersPerPage = std::size_t{100};
constexpr auto kAccountOrderPagesMax = 100;

template <typename Json>
Json unmasked_traveller_json(traveller const& who) {
  auto out = Json{};
  out.name = who.name;
  if (who.document != document_type::none) out.document_type = api::text_of(who.document);
  out.document_number = who.document_number;
  out.type = type_code_of(who);
  return out;
}

contract::KnownTraveller saved_traveller_json(passenger_id id, traveller const& who) {
  auto out = unmasked_traveller_json<contract::KnownTraveller>(who);
  out.traveller_id = to_hex_id(id);
  return out;
}

result<contract::Travellers> list_travellers(request_context const& c) {
  auto out = contract::Travellers{};
  for (auto const& [id, who] : c.accounts.personal().travellers_of(c.caller)) {
    out.travellers.push_back(saved_traveller_json(id, who));
  }
  return out;
}

async_result<contract::KnownTraveller> add_traveller(request_context const& c,
                                                     contract::AddTravellerQuery const& query) {
  // Read as an order reads its passengers.
  auto const body = TRY(request_input(c, contract::reader::source::body));
  auto const who = TRY(read_traveller(c.accounts, c.catalog, body, ""));
  for (auto const* const of_one_order : {"extras", "pass_id"}) {
    if (body.as_object().contains(of_one_order)) {
      return refuse(refusal_code::invalid_field, of_one_order);
    }
  }
  auto const rule =
      query.replace ? personal_data::if_saved::replace : personal_data::if_saved::refuse;
  auto const start = [&](auto done) {
    c.accounts.personal().name_traveller(c.caller, who, rule, std::move(done));
  };
  return async_result<passenger_id>::from(start).then(
      [who](passenger_id id) -> result<contract::KnownTraveller> {
        return saved_traveller_json(id, who);
      });
}

async_result<void> remove_traveller(request_context const& c) {
  auto const id = TRY(from_hex_id<passenger_id>(c.path(), refusal_code::not_found));
  return async_result<void>::from(
      [&](auto done) { c.accounts.personal().take_off(c.caller, id, std::move(done)); });
}

result<contract::Phone> get_phone(request_context const& c) {
  return contract::Phone{.phone = c.accounts.personal().phone_of(c.caller)};
}

async_result<contract::Phone> store_phone(request_context const& c, std::string const& number) {
  auto const start = [&](auto done) {
    c.accounts.personal().set_phone(c.caller, number, std::move(done));
  };
  return async_result<void>::from(start).then(
      [&c] { return c.run_on(pool_name::readers, [&c] { return get_phone(c); }); });
}

async_result<contract::Phone> set_phone(request_context const& c, contract::NewPhone const& body) {
  return store_phone(c, std::string{TRY(personal_text(body.phone, "phone"))});
}

}  // namespace

bool visit_account_orders(request_context const& c,
                          account_id account,
                          std::function<void(order_view const&)> const& visit) {
  auto cursor = std::string{};
  for (auto page = 0; page < kAccountOrderPagesMax; ++page) {
    auto found = c.orders.orders_of(account, cursor, kAccountOrdersPerPage);
    for (auto& each : found.orders) {
      visit(view_of(std::move(each)));
    }
    if (!found.next) return true;
    cursor = *found.next;
  }
  return false;
}

result<with_headers<contract::PersonalData>> export_personal_data(request_context const& c,
                                                                  account_id account,
                                                                  refusal_id if_missing) {
  TRY(order_history(c).catch_up());
  auto const stored = c.accounts.personal().of(account);
  if (!stored) return refuse(if_missing);
  auto out = contract::PersonalData{};
  out.account = {.username = stored->username,
                 .email = stored->email,
                 .phone = stored->phone,
                 .created_at = {stored->created_at, seconds{0}}};
  for (auto const& each : stored->travellers) {
    out.travellers.push_back(unmasked_traveller_json<contract::PersonalDataTravellersItem>(each));
  }
  out.all_orders = visit_account_orders(c, account, [&](order_view const& order) {
    order_renderer(c).append(out.orders.emplace_back().json, order);
  });
  for (auto const& each : c.accounts.invoices().of(account)) {
    auto invoice = invoice_in(std::as_bytes(std::span{each.content}));
    invoice.number = each.number;
    out.invoices.emplace_back(ubl_of(invoice));
  }
  for (auto const& job : c.watch.jobs_of(account)) {
    out.watch_jobs.push_back(watch_job_json(c.schedule, c.accounts, job));
  }
  out.holdings = TRY(holdings_of(c, account));
  return with_headers<contract::PersonalData>{
      std::move(out), {{"Content-Disposition", "attachment; filename=\"chepiao.json\""}}};
}

void add_personal_data_endpoints(endpoint_table& table) {
  table.add<op::getPersonalData>([](request_context const& c) {
    return export_personal_data(c, c.caller, refusal_code::unauthenticated);
  });
  table.add<op::getHoldings>([](request_context const& c) { return holdings_of(c, c.caller); });
  table.add<op::listTravellers>(list_travellers);
  table.add<op::addTraveller>(add_traveller);
  table.add<op::removeTraveller>(remove_traveller);
  table.add<op::getPhone>(get_phone);
  table.add<op::setPhone>(set_phone);
  table.add<op::erasePhone>([](request_context const& c) { return store_phone(c, ""); });
}

}  // namespace chepiao::api::v1
