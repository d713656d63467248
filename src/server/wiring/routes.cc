#include "server/wiring/routes.h"

#include <memory>
#include <string>
#include <utility>

#include "server/admin/endpoints.h"
#include "server/admin/looks.h"
#include "server/admin/recorded.h"
#include "server/admin/sales.h"
#include "server/agency/routes.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/common/openapi_text.h"
#include "server/middleware/permits.h"
#include "server/ops/ops_endpoints.h"
#include "server/v1/account_endpoints.h"
#include "server/v1/endpoints.h"
#include "server/v1/notification_channels.h"
#include "server/v1/own_travellers.h"
#include "server/v1/sales.h"
#include "server/v1/watch_jobs.h"

namespace chepiao::api {
namespace {

// An endpoint that answers at once.
template <typename Endpoint>
http::handler at_once(Endpoint endpoint) {
  return [endpoint = std::move(endpoint)](http::request request,
                                          std::unique_ptr<http::responder> reply) {
    reply->respond(answer_of(endpoint(request)));
  };
}

http::handler document(std::string_view content_type, std::string body) {
  return at_once(ops::get_document{.content_type = content_type,
                                   .body = std::make_shared<std::string const>(std::move(body))});
}

std::vector<http::route> static_routes(context& c) {
  return {
      {"GET", "/api/v1/settings",
       at_once(
           v1::get_settings{c.schedule, c.prices, c.limits, c.facts, c.counter, c.names, c.time})},
      {"GET", "/api/v1/stations", at_once(v1::find_stations_endpoint{c.schedule})},
      {"GET", "/api/v1/ticket-keys", at_once(v1::get_ticket_keys{c.seal, c.rail})},
  };
}

std::vector<http::route> browse_routes(context& c) {
  return {
      {"GET", "/api/v1/journeys",
       v1::search_journeys{
           {c.schedule, c.prices, c.limits, c.names, c.sales, c.time, c.searches, c.quotas},
           {c.schedule, c.prices, c.limits, c.names, c.sales, c.time, c.plan, c.planners,
            c.quotas}}},
      {"GET", "/api/v1/departures/{id}",
       at_once(v1::get_departure{c.schedule, c.prices, c.limits, c.names, c.sales, c.time})},
      {"GET", "/api/v1/departures/{id}/seats",
       v1::get_seats{c.schedule, c.names, c.sales, c.readers}},
      {"GET", "/api/v1/departures/{id}/availability",
       v1::watch_availability{c.schedule, c.limits, c.names, c.sales, c.live, c.quotas, c.time}},
  };
}

std::vector<http::route> account_routes(context& c) {
  return {
      {"POST", "/api/v1/challenges", v1::ask_for_challenge{c.guard}, kBodyBytesMax},
      {"POST", "/api/v1/devices", v1::name_device{c.guard}},
      {"POST", "/api/v1/accounts", v1::create_account{c.people, c.keys, c.guard}, kBodyBytesMax},
      {"POST", "/api/v1/sessions", v1::sign_in{c.people, c.guard}, kBodyBytesMax},
      {"POST", "/api/v1/provider-sign-ins", v1::begin_provider_sign_in{c.provider}},
      {"POST", "/api/v1/provider-sign-ins/finish",
       v1::finish_provider_sign_in{c.people, c.provider}, kBodyBytesMax},
      {"POST", "/api/v1/tokens", at_once(v1::issue_client_token{c.people}), kBodyBytesMax},
      {"GET", "/api/v1/permissions", at_once(v1::get_permissions{c.schedule, c.people})},
      {"GET", "/api/v1/sessions", v1::list_sessions{c.people, c.readers}},
  };
}

// Only their owner asks for these, now and then.
std::vector<http::route> own_account_routes(context& c) {
  return {
      {"GET", "/api/v1/me", v1::get_me{c.people, c.readers}},
      {"PATCH", "/api/v1/me", v1::change_me{c.people, c.readers}, kBodyBytesMax},
      {"POST", "/api/v1/me/password", v1::change_password{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/me/email", v1::ask_confirmation{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/email-confirmations", v1::confirm_email{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/password-recoveries", v1::ask_recovery{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/password-resets", v1::recover_password{c.people}, kBodyBytesMax},
      {"GET", "/api/v1/me/second-factor/secret",
       v1::draw_factor_secret{c.people, c.facts.operator_name, c.readers}},
      {"POST", "/api/v1/me/second-factor", v1::enrol_factor{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/me/second-factor/remove", v1::remove_factor{c.people}, kBodyBytesMax},
      {"POST", "/api/v1/device-sign-ins", v1::begin_device_sign_in{c.people}},
      {"GET", "/api/v1/device-sign-ins/{id}", v1::get_device_sign_in{c.people}},
      {"GET", "/api/v1/device-sign-ins/{id}/events", v1::watch_device_sign_in{c.people}},
      {"POST", "/api/v1/device-sign-ins/{id}/answer", v1::answer_device_sign_in{c.people},
       kBodyBytesMax},
      {"POST", "/api/v1/device-sign-ins/{id}/session", v1::claim_device_sign_in{c.people},
       kBodyBytesMax},
  };
}

v1::order_teller teller_of(context& c) {
  return {order_text{c.schedule, c.names, c.people}, c.readers};
}

doorkeeper doorkeeper_of(context& c) {
  return {c.hall, c.admissions, c.time};
}

v1::get_entry entry_of(context& c) {
  return {c.schedule, c.people, c.hall, c.admissions, c.time};
}

// A hundred thousand people ask these while a sale begins; they are answered from memory.
std::vector<http::route> waiting_routes(context& c) {
  return {
      {"GET", "/api/v1/sales", at_once(v1::list_sales{c.schedule, c.hall, c.time})},
      {"GET", "/api/v1/sales/{id}/entry", at_once(entry_of(c))},
  };
}

std::vector<http::route> entering_routes(context& c) {
  return {
      {"POST", "/api/v1/sales/{id}/entries", v1::enter_sale{entry_of(c), c.hall, c.readers}},
      {"GET", "/api/v1/sales/{id}/record", v1::get_sale_record{c.hall, c.hall_record, c.readers}},
  };
}

std::vector<http::route> new_order_routes(context& c) {
  return {
      {"POST", "/api/v1/orders",
       v1::create_order{c.schedule, c.limits, c.people, c.sales, c.time, c.chance, doorkeeper_of(c),
                        teller_of(c)},
       kBodyBytesMax},
      {"POST", "/api/v1/order-quotes",
       v1::quote_order{c.schedule, c.limits, c.people, c.sales, c.time, c.chance, c.names},
       kBodyBytesMax},
      {"POST", "/api/v1/waitlist",
       v1::join_waitlist_endpoint{c.schedule, c.limits, c.people, c.sales, c.time, c.chance,
                                  doorkeeper_of(c), teller_of(c)},
       kBodyBytesMax},
  };
}

std::vector<http::route> watch_routes(context& c) {
  return {
      {"POST", "/api/v1/watch-jobs",
       v1::add_watch_job{c.schedule, c.limits, c.people, c.watch, c.readers, c.plan, c.planners,
                         c.time},
       kBodyBytesMax},
      {"GET", "/api/v1/watch-jobs", v1::list_watch_jobs{c.schedule, c.people, c.watch, c.readers}},
      {"DELETE", "/api/v1/watch-jobs/{id}", v1::stop_watch_job{c.people, c.watch, c.readers}},
  };
}

std::vector<http::route> channel_routes(context& c) {
  using what = v1::notification_channels::what;
  auto const way = [&c](what asked) {
    return v1::notification_channels{asked, c.people, *c.channels, c.readers};
  };
  return {
      {"GET", "/api/v1/me/notification-channels", way(what::list)},
      {"POST", "/api/v1/me/notification-channels", way(what::add), kBodyBytesMax},
      {"DELETE", "/api/v1/me/notification-channels/{id}", way(what::remove)},
      {"POST", "/api/v1/me/notification-channels/{id}/test", way(what::test)},
  };
}

std::vector<http::route> order_read_routes(context& c) {
  using code = v1::get_ticket_code::form;
  using file = v1::get_order_file::form;
  auto const papers = ticket_papers{c.schedule, c.people, c.seal, c.rail, c.facts.operator_name};
  auto const printing = v1::past_orders{c.sales, c.projected, c.orders, c.printers};
  auto const teller = teller_of(c);
  auto const past = v1::past_orders{c.sales, c.projected, c.orders, c.readers};
  return {
      {"GET", "/api/v1/orders", v1::list_orders{c.people, past, teller.text}},
      {"GET", "/api/v1/notices", v1::list_notices{c.people, past}},
      {"GET", "/api/v1/statement", v1::get_statement{c.schedule, c.time, c.people, past}},
      {"GET", "/api/v1/orders/{id}", v1::get_order{c.people, c.sales, teller, past}},
      {"GET", "/api/v1/orders/{id}/tickets/{n}/aztec.svg",
       v1::get_ticket_code{code::aztec, c.people, c.sales, past, papers}},
      {"GET", "/api/v1/orders/{id}/tickets/{n}/qr.svg",
       v1::get_ticket_code{code::qr, c.people, c.sales, past, papers}},
      {"GET", "/api/v1/orders/{id}/tickets.pdf",
       v1::get_order_file{file::pdf, c.people, c.sales, printing, papers, c.time}},
      {"GET", "/api/v1/orders/{id}/journey.ics",
       v1::get_order_file{file::calendar, c.people, c.sales, past, papers, c.time}},
      {"POST", "/api/v1/orders/{id}/refund-quotes",
       v1::quote_refund{c.limits, c.people, c.sales, past}, kBodyBytesMax},
      {"POST", "/api/v1/orders/{id}/change-quotes",
       v1::quote_change{c.schedule, c.limits, c.people, c.sales, past}, kBodyBytesMax},
  };
}

std::vector<http::route> invoice_routes(context& c) {
  using form = v1::order_invoices::form;
  auto const printing = v1::past_orders{c.sales, c.projected, c.orders, c.printers};
  auto const shown = [&](form f) {
    return v1::order_invoices{f, c.schedule, c.people, c.sales, printing, c.time, c.invoicing};
  };
  return {
      {"PUT", "/api/v1/orders/{id}/invoice", shown(form::made_out), kBodyBytesMax},
      {"GET", "/api/v1/orders/{id}/invoice", shown(form::list)},
      {"GET", "/api/v1/orders/{id}/invoice.pdf", shown(form::pdf)},
      {"GET", "/api/v1/orders/{id}/invoice.xml", shown(form::data)},
  };
}

std::vector<http::route> traveller_routes(context& c) {
  using what = v1::own_travellers::what;
  auto const own = [&c](what asked) { return v1::own_travellers{asked, c.people, c.readers}; };
  return {
      {"GET", "/api/v1/me/travellers", own(what::list)},
      {"POST", "/api/v1/me/travellers", own(what::add), kBodyBytesMax},
      {"DELETE", "/api/v1/me/travellers/{id}", own(what::remove)},
  };
}

std::vector<http::route> personal_routes(context& c) {
  using what = v1::own_phone::what;
  auto const past = v1::past_orders{c.sales, c.projected, c.orders, c.readers};
  auto farewell = http::route{
      "POST", "/api/v1/me/erasure",
      v1::erase_account{c.schedule, c.people, past, c.time, c.letters, c.watch}, kBodyBytesMax};
  if (c.agencies != nullptr) {
    farewell = with_agency_farewell(std::move(farewell), *c.agencies);
  }
  return {
      {"GET", "/api/v1/me/data", v1::get_personal_data{c.people, past, teller_of(c).text, c.watch}},
      {"GET", "/api/v1/me/phone", v1::own_phone{what::tell, c.people, c.readers}},
      {"PUT", "/api/v1/me/phone", v1::own_phone{what::set, c.people, c.readers}, kBodyBytesMax},
      {"DELETE", "/api/v1/me/phone", v1::own_phone{what::erase, c.people, c.readers}},
      std::move(farewell),
  };
}

std::vector<http::route> money_routes(context& c) {
  auto const teller = teller_of(c);
  auto const past = v1::past_orders{c.sales, c.projected, c.orders, c.readers};
  return {
      {"POST", "/api/v1/orders/{id}/payments",
       v1::pay_order_endpoint{c.schedule, c.people, c.sales, teller, past, c.counter, c.signers},
       kBodyBytesMax},
      {"GET", "/api/v1/payments/{id}", v1::get_payment{c.schedule, c.people, c.sales, c.counter}},
      {"GET", "/api/v1/balance", v1::get_balance{c.schedule, c.people, c.sales}},
      {"POST", "/api/v1/payment-notices/{name}", v1::take_notice{c.sales, c.counter},
       kBodyBytesMax},
      {"POST", "/api/v1/orders/{id}/cancel",
       v1::cancel_order_endpoint{c.people, c.sales, teller, past}, kBodyBytesMax},
      {"POST", "/api/v1/orders/{id}/refunds",
       v1::refund_tickets_endpoint{c.people, c.sales, teller, past}, kBodyBytesMax},
      {"POST", "/api/v1/orders/{id}/changes",
       v1::change_tickets_endpoint{c.schedule, c.people, c.sales, c.time, c.chance,
                                   doorkeeper_of(c), teller, past},
       kBodyBytesMax},
      // Who pays must not be signed out because it is crowded.
      {"POST", "/api/v1/sessions/refresh", v1::refresh_session{c.people}, kBodyBytesMax},
      {"DELETE", "/api/v1/sessions", v1::sign_out{c.people}},
      {"DELETE", "/api/v1/sessions/{id}", v1::end_session{c.people}},
      {"DELETE", "/api/v1/sessions/others", v1::end_other_sessions{c.people}},
  };
}

std::vector<http::route> staff_routes(context& c) {
  using how = admin::change_run::how;
  using what = admin::drive_job::what;
  using letter = admin::drive_letter::what;
  using days = admin::get_closed_days::form;
  auto const run = admin::get_run{c.schedule, c.names, c.sales};
  auto const jobs = admin::list_jobs{c.schedule, c.jobs, c.time};
  auto orders = teller_of(c);
  orders.text.names_are_masked = true;
  auto const payouts = admin::list_payouts{c.schedule, c.sales, c.counter};
  auto const past = v1::past_orders{c.sales, c.projected, c.orders, c.readers};
  auto const watch = admin::watch_sale{c.schedule, c.sales, c.hall, c.time};
  auto all = std::vector<http::route>{
      {"GET", "/api/v1/admin/departures/{id}", run},
      {"POST", "/api/v1/admin/departures/{id}/cancel", admin::change_run{how::cancel, run},
       kBodyBytesMax},
      {"POST", "/api/v1/admin/departures/{id}/shorten", admin::change_run{how::shorten, run},
       kBodyBytesMax},
      {"POST", "/api/v1/admin/departures/{id}/restock", admin::change_run{how::restock, run},
       kBodyBytesMax},
      {"GET", "/api/v1/admin/departures/{id}/boarding", admin::get_boarding{run, c.readers}},
      {"POST", "/api/v1/checkins",
       admin::check_ticket_in{c.schedule, c.names, c.people, c.sales, c.seal, c.rail, past},
       kBodyBytesMax},
      {"GET", "/api/v1/admin/formations", admin::get_formations{c.schedule}},
      {"GET", "/api/v1/admin/orders/{id}", admin::get_any_order{c.sales, orders, past}},
      {"GET", "/api/v1/admin/orders/{id}/passengers", admin::get_passengers{c.people, past}},
      {"POST", "/api/v1/admin/orders/{id}/refunds", admin::waive_fee{c.people, c.sales, orders},
       kBodyBytesMax},
      {"POST", "/api/v1/admin/orders/{id}/payments", admin::take_cash{c.people, c.sales, orders},
       kBodyBytesMax},
      {"GET", "/api/v1/admin/balances/{name}",
       admin::get_any_balance{c.schedule, c.people, c.sales, c.readers}},
      {"PUT", "/api/v1/admin/balances/{name}",
       admin::set_balance{c.schedule, c.people, c.sales, c.signers}, kBodyBytesMax},
      {"GET", "/api/v1/admin/payouts", payouts},
      {"POST", "/api/v1/admin/payouts/{id}/retry", admin::retry_payout{c.sales, c.counter}},
      {"POST", "/api/v1/admin/payouts/{id}/settle", admin::settle_by_hand{c.people, c.sales},
       kBodyBytesMax},
      {"GET", "/api/v1/admin/jobs", jobs},
      {"POST", "/api/v1/admin/jobs/{name}/run", admin::drive_job{what::run, jobs, c.wake_jobs}},
      {"POST", "/api/v1/admin/jobs/{name}/pause", admin::drive_job{what::pause, jobs, {}}},
      {"POST", "/api/v1/admin/jobs/{name}/resume",
       admin::drive_job{what::resume, jobs, c.wake_jobs}},
      {"GET", "/api/v1/admin/closed-days", admin::get_closed_days{days::json, past}},
      {"GET", "/api/v1/admin/closed-days.csv", admin::get_closed_days{days::csv, past}},
      {"GET", "/api/v1/admin/watched",
       admin::list_watched{c.schedule, c.people, c.guard, c.time, c.readers}},
      {"POST", "/api/v1/admin/watched/{id}/excuse", admin::excuse_account{c.guard, c.time}},
      {"GET", "/api/v1/admin/letters", admin::list_letters{c.schedule, c.letters, c.readers}},
      {"POST", "/api/v1/admin/letters/{id}/retry", admin::drive_letter{letter::retry, c.letters}},
      {"POST", "/api/v1/admin/letters/{id}/drop", admin::drive_letter{letter::drop, c.letters}},
      {"POST", "/api/v1/admin/sales", admin::announce_sale{watch}, kBodyBytesMax},
      {"POST", "/api/v1/admin/sales/{id}/pace", admin::change_sale_pace{watch}, kBodyBytesMax},
      {"POST", "/api/v1/admin/sales/{id}/end", admin::end_sale{watch}},
      {"GET", "/api/v1/admin/logbook", admin::get_logbook{c.schedule, c.people, c.book, c.readers}},
      {"GET", "/api/v1/admin/logbook/checkpoint",
       admin::get_checkpoint{c.people, c.book, c.readers}},
      {"GET", "/api/v1/admin/roles", admin::list_roles{c.people}},
      {"PUT", "/api/v1/admin/roles/{name}", admin::edit_role{c.people}, kBodyBytesMax},
      {"DELETE", "/api/v1/admin/roles/{name}", admin::remove_role{c.people}},
      {"GET", "/api/v1/admin/grants", admin::list_grants{c.schedule, c.people, c.readers}},
      {"PUT", "/api/v1/admin/grants", admin::grant_role{c.schedule, c.people, c.readers},
       kBodyBytesMax},
      {"DELETE", "/api/v1/admin/grants/{id}", admin::revoke_grant{c.people}},
      {"GET", "/api/v1/admin/clients", admin::list_clients{c.schedule, c.people}},
      {"PUT", "/api/v1/admin/clients/{name}", admin::put_client{c.people}, kBodyBytesMax},
      {"DELETE", "/api/v1/admin/clients/{name}", admin::remove_client{c.people}},
  };
  auto const keeper = admin::recorder{c.people, c.book, c.time, c.scribe};
  auto const things = admin::looks_of(c);
  for (auto& each : all) {
    // Who passed which gate stands in the journal: there are too many for a logbook.
    auto const changes = each.method != "GET" && each.pattern.starts_with("/api/v1/admin/");
    if (changes || each.pattern.ends_with("/passengers")) {
      // Answers about orders name people, those about clients tell secrets.
      auto const is_private =
          each.pattern.contains("/orders/") || each.pattern.contains("/clients/");
      auto seen = things.at(each.pattern);
      each = keeper.recorded(std::move(each),
                             is_private ? admin::kept_answer::status : admin::kept_answer::whole,
                             std::move(seen));
    }
  }
  return all;
}

std::vector<http::route> service_routes(context& c) {
  return {
      {"GET", "/healthz", at_once(ops::get_health{})},
      {"GET", "/readyz", at_once(ops::get_readiness{c.sales})},
      {"GET", "/metrics",
       at_once(ops::get_metrics{c.sales, c.projected, c.people, c.seen, c.readers, c.time,
                                c.entrance, c.hall, c.server_figures, c.letters, c.agencies})},
      {"GET", "/openapi.json", document("application/json", std::string{ops::openapi_text()})},
      {"GET", "/api", document("text/html; charset=utf-8", ops::openapi_page(ops::openapi_text()))},
      {"GET", "/api/style.css",
       document("text/css; charset=utf-8", std::string{ops::openapi_style()})},
  };
}

// What the warden stands before, and as what it counts there.
std::optional<errand> errand_of(http::route const& r) {
  if (r.method == "GET") {
    auto const asks =
        r.pattern == "/api/v1/journeys" || r.pattern.starts_with("/api/v1/departures/");
    return asks ? std::optional{errand::browse} : std::nullopt;
  }
  constexpr auto kErrandsByPattern = std::to_array<std::pair<std::string_view, errand>>({
      {"/api/v1/order-quotes", errand::browse},
      {"/api/v1/orders", errand::hold},
      {"/api/v1/waitlist", errand::hold},
      {"/api/v1/watch-jobs", errand::hold},
      {"/api/v1/me/notification-channels/{id}/test", errand::hold},  // others get a message
      {"/api/v1/accounts", errand::sign_up},
      {"/api/v1/challenges", errand::challenge},
      {"/api/v1/devices", errand::challenge},
  });
  for (auto const& [pattern, what] : kErrandsByPattern) {
    if (r.method == "POST" && r.pattern == pattern) {
      return what;
    }
  }
  return r.method == "POST" && r.pattern == "/api/v1/sessions" ? std::optional{errand::sign_in}
                                                               : std::nullopt;
}

}  // namespace

std::vector<http::route> routes(context& c) {
  auto all = std::vector<http::route>{};
  auto const allowed = permits{c.people};
  auto const add = [&](urgency u, std::vector<http::route> part) {
    for (auto& each : part) {
      auto const what = errand_of(each);
      auto inner = allowed.guarded(std::move(each));
      if (what) {
        inner = c.guard.guarded(*what, std::move(inner));
      }
      all.push_back(c.seen.counted(c.entrance.guarded(u, std::move(inner))));
    }
  };
  add(urgency::browse, browse_routes(c));
  add(urgency::hold, account_routes(c));
  add(urgency::hold, own_account_routes(c));
  add(urgency::hold, new_order_routes(c));
  add(urgency::hold, entering_routes(c));
  add(urgency::hold, watch_routes(c));
  if (c.channels != nullptr) {
    add(urgency::hold, channel_routes(c));
  }
  add(urgency::order_read, order_read_routes(c));
  add(urgency::order_read, invoice_routes(c));
  add(urgency::order_read, personal_routes(c));
  add(urgency::order_read, traveller_routes(c));
  add(urgency::money, money_routes(c));
  add(urgency::money, staff_routes(c));
  if (c.agencies != nullptr) {
    // They neither sell seats nor wait for who does.
    for (auto& each : agency_routes(*c.agencies)) {
      all.push_back(c.seen.counted(allowed.guarded(std::move(each))));
    }
    for (auto& each : signed_agency_routes(*c.agencies)) {
      all.push_back(c.seen.counted(std::move(each)));
    }
  }
  // As cheap as a refusal, or wanted most when it is crowded.
  for (auto part : {static_routes(c), waiting_routes(c), service_routes(c)}) {
    for (auto& each : part) {
      all.push_back(c.seen.counted(allowed.guarded(std::move(each))));
    }
  }
  return all;
}

}  // namespace chepiao::api
