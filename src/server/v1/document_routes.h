#pragma once

#include <cstdint>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "retail/documents/invoice_terms.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/common/ticket_papers.h"
#include "server/middleware/route.h"

// Routes for barcodes, printable tickets, calendar files and invoices.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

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

// With which barcodes can be checked by anybody.
struct get_ticket_keys {
  ticket_seal const& seal;
  rail_seal const& rail;
  outcome operator()(http::request const&) const;
};

struct document_dependencies {
  timetable const& schedule;
  invoice_terms const& invoicing;
  identity& accounts;
  pipeline& sales;
  ticket_seal const& ticket_signer;
  rail_seal const& rail_signer;
  ticket_papers documents;
  past_orders history;
  past_orders print_history;
  clock& time;
};
route_table document_routes(document_dependencies const&);

}  // namespace chepiao::api::v1
