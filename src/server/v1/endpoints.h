#pragma once

#include <memory>
#include <string>

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "retail/documents/invoice_terms.h"
#include "server/common/order_text.h"
#include "server/common/ticket_papers.h"
#include "server/context/context.h"
#include "server/middleware/doorkeeper.h"
#include "server/v1/past_orders.h"
#include "server/v1/told_order.h"

// The whole of /api/v1 on one screen: each endpoint holds exactly what it needs. Those that return
// an answer give it at once; the others answer later and block nobody.

namespace chepiao::api::v1 {

using outcome = result<http::response>;
using reply_to = std::unique_ptr<http::responder>;

struct get_settings {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  public_facts const& facts;
  payment_counter const& counter;
  wire_names const& names;
  clock const& time;
  outcome operator()(http::request const&) const;
};

struct find_stations_endpoint {
  timetable const& schedule;
  outcome operator()(http::request const&) const;
};

struct find_journeys {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  pipeline const& sales;
  clock const& time;
  search_answers& answers;
  quota_policies const* quotas;
  outcome operator()(http::request const&) const;
};

// With changes, or filtered or in another order: longer to find, so not on the caller's thread.
// Told anew each time: what is not shown because it is sold out may be free again with the next
// order.
struct plan_journeys {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  pipeline const& sales;
  clock const& time;
  planner const& plan;
  worker_pool& planners;
  quota_policies const* quotas;
  void operator()(http::request const&, reply_to) const;
};

struct search_journeys {
  find_journeys plain;
  plan_journeys with_wishes;
  void operator()(http::request, reply_to) const;
};

struct get_departure {
  timetable const& schedule;
  tariff const& prices;
  sale_limits const& limits;
  wire_names const& names;
  pipeline const& sales;
  clock const& time;
  outcome operator()(http::request const&) const;
};

struct get_seats {
  timetable const& schedule;
  wire_names const& names;
  pipeline& sales;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct watch_availability {
  timetable const& schedule;
  sale_limits const& limits;
  wire_names const& names;
  pipeline const& sales;
  live_counts& live;
  quota_policies const* quotas;
  clock const& time;
  void operator()(http::request, reply_to) const;
};

struct create_account {
  identity& people;
  account_keys& keys;
  warden& guard;
  void operator()(http::request, reply_to) const;
};

struct sign_in {
  identity& people;
  warden& guard;
  void operator()(http::request, reply_to) const;
};

struct ask_for_challenge {
  warden& guard;
  void operator()(http::request const&, reply_to) const;
};

struct name_device {
  warden& guard;
  void operator()(http::request const&, reply_to) const;
};

struct sign_out {
  identity& people;
  void operator()(http::request, reply_to) const;
};

// At an OpenID provider; null: there is none to sign in with.
struct begin_provider_sign_in {
  oidc::sign_on* provider;
  void operator()(http::request const&, reply_to) const;
};

struct finish_provider_sign_in {
  identity& people;
  oidc::sign_on* provider;
  void operator()(http::request const&, reply_to) const;
};

// RFC 6749, 4.4: a program shows its secret.
struct issue_client_token {
  identity const& people;
  outcome operator()(http::request const&) const;
};

// What the one who asks may do for the operator.
struct get_permissions {
  timetable const& schedule;
  identity const& people;
  outcome operator()(http::request const&) const;
};

struct refresh_session {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct list_sessions {
  identity& people;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct end_session {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct end_other_sessions {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct create_order {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  void operator()(http::request, reply_to) const;
};

// What an order would cost; nothing is held.
struct quote_order {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  wire_names const& names;
  void operator()(http::request, reply_to) const;
};

struct join_waitlist_endpoint {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  void operator()(http::request, reply_to) const;
};

// With money that is there the order is paid then; else a payment begins with a provider.
struct pay_order_endpoint {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  payment_counter const& counter;
  worker_pool& signers;
  void operator()(http::request, reply_to) const;
};

// What became of a payment.
struct get_payment {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What a provider says of a payment, signed by it.
struct take_notice {
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What the account has paid in and not spent.
struct get_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  void operator()(http::request const&, reply_to) const;
};

struct cancel_order_endpoint {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct refund_tickets_endpoint {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct quote_refund {
  sale_limits const& limits;
  identity const& people;
  pipeline& sales;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct quote_change {
  timetable const& schedule;
  sale_limits const& limits;
  identity const& people;
  pipeline& sales;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct change_tickets_endpoint {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct list_orders {
  identity const& people;
  past_orders past;
  order_text text;
  void operator()(http::request, reply_to) const;
};

struct list_notices {
  identity const& people;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

// What the account paid and got back in a month.
struct get_statement {
  timetable const& schedule;
  clock const& time;
  identity const& people;
  past_orders past;
  void operator()(http::request const&, reply_to) const;
};

struct get_order {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

// What a gate reads, signed: as an Aztec code, or as the QR code that phones read as well (only the
// compact form, for it is text).
struct get_ticket_code {
  enum class form : std::uint8_t { aztec, qr };
  form drawn{};
  identity const& people;
  pipeline& sales;
  past_orders past;
  ticket_papers papers;
  void operator()(http::request, reply_to) const;
};

// The tickets of an order to keep: on paper, or as events of a calendar.
struct get_order_file {
  enum class form : std::uint8_t { pdf, calendar };
  form made{};
  identity const& people;
  pipeline& sales;
  past_orders past;
  ticket_papers papers;
  clock const& time;
  void operator()(http::request const&, reply_to) const;
};

// What an order was invoiced for, and to whom; a credit note follows when tickets were given back.
struct order_invoices {
  enum class form : std::uint8_t { made_out, list, pdf, data };
  form shown{};
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  past_orders past;
  clock const& time;
  invoice_terms const& terms;
  void operator()(http::request const&, reply_to) const;
};

// All that is kept of who asks.
struct get_personal_data {
  identity const& people;
  past_orders past;
  order_text text;
  watchman& watch;
  void operator()(http::request const&, reply_to) const;
};

struct own_phone {
  enum class what : std::uint8_t { tell, set, erase };
  what asked{};
  identity const& people;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

struct erase_account {
  timetable const& schedule;
  identity& people;
  past_orders past;
  clock const& time;
  outbound::outbox* letters;  // null: there is no mail server
  watchman& watch;
  void operator()(http::request const&, reply_to) const;
};

// With which barcodes can be checked by anybody.
struct get_ticket_keys {
  ticket_seal const& seal;
  rail_seal const& rail;
  outcome operator()(http::request const&) const;
};

}  // namespace chepiao::api::v1
