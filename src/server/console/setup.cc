#include <exception>
#include <utility>

#include "contract/access.h"
#include "identity/accounts/customer.h"
#include "identity/accounts/first_administrator.h"
#include "identity/accounts/form.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/personal_text.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/failure.h"
#include "platform/runtime/worker_pool.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

// The public routes of the first run, which create the first administrator with a one-time token.

namespace chepiao::api::console {
namespace {

result<contract::GetSetupResult> get_setup(request_context const& c) {
  return contract::GetSetupResult{.needs_administrator = c.accounts.first_run().is_needed()};
}

void log_first_administrator(request_context const& c, account_id created) {
  try {
    c.audit_log.write({.at = c.time.now(),
                       .who = created,
                       .peer = c.request.peer,
                       .what = "POST " + std::string{c.operation.pattern},
                       .asked = {},
                       .status = 201,
                       .outcome = R"({"role":"administrator"})"});
  } catch (std::exception const& e) {
    report_failure("logging the first administrator", e);
  }
}

async_result<contract::Account> create_first_administrator(
    request_context const& c,
    contract::CreateFirstAdministratorBody const& body,
    worker_pool& audit_writer) {
  auto const token = TRY(personal_text(body.token, "token"));
  auto const username = TRY(personal_text(body.username, "username"));
  auto const password = TRY(personal_text(body.password, "password"));
  auto const email = TRY(personal_text(body.email, "email"));
  auto const account = new_account{.username = normal_username(username),
                                   .password = std::string{password},
                                   .email = std::string{email},
                                   .speaks = language_from_code<outbound::language>(body.language)};
  auto created = async_result<account_id>::from(
      [&](auto done) { c.accounts.first_run().create(token, account, std::move(done)); });
  // The account exists whether or not the entry can be written, so the response says so either way.
  return std::move(created).then([&c, &audit_writer, name = account.username](account_id id) {
    auto const shown = contract::Account{.account_id = customer_id_text(id), .username = name};
    return async_result<contract::Account>::from([&](auto const& done) {
      auto const is_queued = audit_writer.run(urgency::money, [&c, id, shown, done] {
        log_first_administrator(c, id);
        done(shown);
      });
      if (!is_queued) done(shown);
    });
  });
}

}  // namespace

void add_setup_endpoints(endpoint_table& table, worker_pool& audit_writer) {
  table.add<op::getSetup>(get_setup);
  table.add<op::createFirstAdministrator>(
      [&audit_writer](request_context const& c,
                      contract::CreateFirstAdministratorBody const& body) {
        return create_first_administrator(c, body, audit_writer);
      });
}

}  // namespace chepiao::api::console
