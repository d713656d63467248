#include "server/console/customers/setup_routes.h"

#include <memory>
#include <utility>

#include "identity/accounts/customer.h"
#include "identity/accounts/first_administrator.h"
#include "identity/accounts/form.h"
#include "identity/accounts/personal_text.h"
#include "server/common/json_body.h"

namespace chepiao::api::admin {
namespace {

namespace json = boost::json;

constexpr auto kAdministratorPath = "/api/v1/setup/administrator";

struct setup_request {
  std::string token;
  new_account account;
};

result<setup_request> setup_request_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"token", "username", "password", "email", "language"}));
  auto const token = TRY(personal_text(fields, "token"));
  auto const username = TRY(personal_text(fields, "username"));
  auto const password = TRY(personal_text(fields, "password"));
  auto const email = TRY(personal_text(fields, "email"));
  auto const language = fields.has("language") ? TRY(fields.text("language", 2)) : "zh";
  if (language != "zh" && language != "en") return refuse(refusal_code::invalid_field, "language");
  return setup_request{
      .token = std::string{token},
      .account = {.username = normal_username(username),
                  .password = std::string{password},
                  .email = std::string{email},
                  .speaks = language == "en" ? outbound::language::en : outbound::language::zh}};
}

// The account exists whether or not the entry can be written, so the response says so either way.
void log_and_respond(setup_dependencies const& deps,
                     logbook_entry entry,
                     std::string const& username,
                     reply_to reply) {
  auto const respond = [to = std::shared_ptr{std::move(reply)},
                        body = json::serialize(json::object{
                            {"account_id", customer_id_text(entry.who)}, {"username", username}})] {
    to->respond(private_json(201, body));
  };
  auto const taken = deps.audit_writer.run(
      urgency::money, [&log = deps.audit_log, entry = std::move(entry), respond] {
        try {
          log.write(entry);
        } catch (std::exception const&) {
          respond();
          throw;  // the pool counts it
        }
        respond();
      });
  if (!taken) {
    respond();
  }
}

void create_administrator(setup_dependencies const& deps,
                          http::request const& request,
                          reply_to reply) {
  auto const given = setup_request_in(request);
  if (!given) {
    return reply->respond(refused(given.error()));
  }
  deps.accounts.first_run().create(
      given->token, given->account,
      [deps, peer = request.peer, username = given->account.username,
       reply = std::move(reply)](result<account_id> const& created) mutable {
        if (!created) {
          return reply->respond(refused(created.error()));
        }
        log_and_respond(deps,
                        {.at = deps.time.now(),
                         .who = *created,
                         .peer = peer,
                         .what = std::string{"POST "} + kAdministratorPath,
                         .asked = {},
                         .status = 201,
                         .outcome = R"({"role":"administrator"})"},
                        username, std::move(reply));
      });
}

}  // namespace

route_table setup_routes(setup_dependencies const& deps) {
  return {
      {"GET",
       "/api/v1/setup",
       {.access = kPublic},
       synchronous([&accounts = deps.accounts](http::request const&) -> result<http::response> {
         auto const is_needed = accounts.first_run().is_needed();
         return private_json(200,
                             json::serialize(json::object{{"needs_administrator", is_needed}}));
       })},
      {"POST",
       kAdministratorPath,
       {.access = kPublic, .priority = urgency::money, .audit = {.mode = audit_mode::by_handler}},
       [deps](http::request const& request, reply_to reply) {
         create_administrator(deps, request, std::move(reply));
       },
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::admin
