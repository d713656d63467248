#pragma once

#include <map>
#include <memory>
#include <string>

#include "notify/outbox/mail_address.h"
#include "notify/outbox/smtp_carrier.h"
#include "retail/payment/payment_counter.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/connections/sections.h"
#include "server/offsite/service.h"
#include "server/settings/backup_plan.h"
#include "server/settings/server_config.h"

// Readers that turn a section's values into what the server uses, through the parsers of the flags
// and files. They call no service. For wrong values they throw, with a message for the operator.

namespace chepiao::app::connections {

struct reader_context {
  server_config const& config;
  live_catalog const& catalog;
  clock const& time;
  rng& random;
  offsite::service* offsite_copy = nullptr;  // null if this server can have none
};

// Null if the section is not stored, or if a flag overrides it.
field_values const* in_force(section_id, stored_sections const&, server_config const&);

std::string read_site(field_values const&);

struct mail_route {
  outbound::smtp_server server;
  outbound::mail_address from;
};
mail_route read_mail(field_values const&, outbound::caller&, clock const&);

// The provider may be released at any time: its calls in flight keep it alive.
std::shared_ptr<payment::provider> read_provider(section const&,
                                                 field_values const&,
                                                 outbound::caller&,
                                                 reader_context const&);

std::string redirect_uri_of(std::string const& site);
oidc::settings read_sign_on(field_values const&, std::string const& site);

// With null, the plan of the flags.
backup_plan read_backups(field_values const*, server_config const&);

offsite::plan read_offsite(field_values const&, server_config const&);

// Why stored sections could not be put in force.
using section_problems = std::map<section_id, std::string>;

// The providers of --payments, or else the stored ones. Only the file's errors are thrown.
api::payment_counter::offer read_payments(stored_sections const&,
                                          outbound::caller&,
                                          reader_context const&,
                                          section_problems&);

api::connected_services public_services(stored_sections const&, server_config const&);

}  // namespace chepiao::app::connections
