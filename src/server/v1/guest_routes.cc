#include "server/v1/guest_routes.h"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/personal_text.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_text.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/guest_link.h"
#include "sales/read_model/order_view.h"
#include "server/common/json_body.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kGuestTokenBytesMax = std::size_t{512};
constexpr auto kGuestsPerAddressMax = std::size_t{500};

result<std::string> read_guest_email(json_fields const& fields) {
  return normal_email(TRY(personal_text(fields, "email")));
}

result<guest_contact> read_guest_contact(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"email", "language"}));
  auto email = TRY(read_guest_email(fields));
  auto const language = fields.has("language") ? TRY(fields.text("language", 2)) : "zh";
  if (language != "zh" && language != "en") {
    return refuse(refusal_code::invalid_field, "language");
  }
  return guest_contact{
      .email = std::move(email),
      .phone = {},
      .language = language == "en" ? outbound::language::en : outbound::language::zh};
}

// A guest uses up the same allowance as a new account, so it is no cheaper way to a fresh identity.
result<guest_contact> admit_guest(guest_scope const& scope, http::request const& request) {
  auto contact = TRY(read_guest_contact(request));
  TRY(scope.check_enabled());
  if (!scope.accounts.accounts().admit_sign_up(request.peer)) {
    return refuse(refusal_code::too_many_attempts);
  }
  return contact;
}

http::response guest_session_response(guest_session const& opened) {
  auto out = std::string{"{\"token\":"};
  append_quoted(out, opened.token);
  out += ",\"ordering_ends_at\":";
  append_time(out, opened.ordering_ends_at, seconds{0});
  out += ",\"expires_at\":";
  append_time(out, opened.expires_at, seconds{0});
  return private_json(201, out + '}');
}

void begin_guest_session(guest_dependencies const& deps,
                         http::request const& request,
                         reply_to reply) {
  auto const contact = admit_guest(deps.scope, request);
  if (!contact) {
    return reply->respond(refused(contact.error()));
  }
  deps.scope.accounts.checkouts().begin(
      *contact, request.peer,
      [&abuse = deps.abuse, reply = std::move(reply)](result<guest_session> const& opened) {
        if (!opened) {
          return reply->respond(refused(opened.error()));
        }
        abuse.signed_up(opened->account);
        reply->respond(guest_session_response(*opened));
      });
}

result<guest_grant> read_guest_grant(identity const& accounts, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"token"}));
  return accounts.checkouts().verify(TRY(fields.text("token", kGuestTokenBytesMax)));
}

result<http::response> guest_orders_response(guest_dependencies const& deps,
                                             guest_grant const& grant) {
  auto const& accounts = deps.scope.accounts;
  if (!accounts.checkouts().started_at(grant.account) ||
      accounts.customers().is_disabled(grant.account)) {
    return refuse(refusal_code::guest_link_invalid);
  }
  auto orders = TRY(deps.scope.orders_of(grant));
  auto out = std::string{"{\"expires_at\":"};
  append_time(out, grant.expires_at, seconds{0});
  out += ",\"orders\":[";
  for (auto& each : orders) {
    out += out.back() == '[' ? "" : ",";
    deps.renderer.append(out, view_of(std::move(each)));
  }
  return private_json(200, out + "]}");
}

void list_guest_orders(guest_dependencies const& deps,
                       http::request const& request,
                       reply_to reply) {
  auto const grant = read_guest_grant(deps.scope.accounts, request);
  if (!grant) {
    return reply->respond(refused(grant.error()));
  }
  respond_from(deps.scope.history.readers, urgency::order_read, std::move(reply),
               [deps, grant = *grant] { return answer_of(guest_orders_response(deps, grant)); });
}

struct lost_link {
  order_reference reference{};
  std::string email;
};

result<lost_link> read_lost_link(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"reference", "email"}));
  auto const reference =
      parse_order_reference(compact_number(TRY(personal_text(fields, "reference"))));
  if (!reference) return refuse(refusal_code::invalid_field, "reference");
  return lost_link{.reference = *reference, .email = TRY(read_guest_email(fields))};
}

// Only an order that was paid counts: anybody can make an unpaid one for a stranger's address.
std::optional<stored_order> order_of_lost_link(guest_scope const& scope, lost_link const& lost) {
  constexpr auto kOrdersPerGuestMax = std::size_t{100};
  for (auto const guest : scope.accounts.checkouts().with_email(lost.email, kGuestsPerAddressMax)) {
    for (auto& order : scope.history.kept.orders_of(guest, "", kOrdersPerGuestMax).orders) {
      if (reference_of(order.order) == lost.reference && was_ticketed(order) &&
          scope.time.now() < journey_end(order) + kGuestLinkLifetime) {
        return std::move(order);
      }
    }
  }
  return std::nullopt;
}

void send_lost_link(identity const& accounts, outbound::outbox& mail, stored_order const& order) {
  auto const profile = accounts.accounts().profile_of(order.account);
  if (profile && accounts.checkouts().admit_link_email(order.account)) {
    mail.post(guest_link_email(accounts, order, {profile->email, profile->speaks}),
              [](result<void> const&) {});
  }
}

// Answers before it looks, so that neither the response nor its timing shows whether there is a
// match. The responder is held until the work ends, because it keeps the catalog version alive.
void resend_guest_link(guest_dependencies const& deps,
                       http::request const& request,
                       reply_to reply) {
  auto lost = read_lost_link(request);
  if (!lost) {
    return reply->respond(refused(lost.error()));
  }
  auto const shared = std::shared_ptr{std::move(reply)};
  auto const taken = deps.scope.history.readers.run(
      urgency::browse, [scope = deps.scope, lost = *std::move(lost), shared] {
        shared->respond(no_content());
        if (scope.mail == nullptr || !scope.history.catch_up()) {
          return;
        }
        if (auto const order = order_of_lost_link(scope, lost)) {
          send_lost_link(scope.accounts, *scope.mail, *order);
        }
      });
  if (!taken) {
    shared->respond(refused(refusal_code::overloaded));
  }
}

}  // namespace

route_table guest_routes(guest_dependencies const& deps) {
  return {
      {"POST",
       "/api/v1/guest-sessions",
       {.access = kPublic, .priority = urgency::hold, .rate_limit = errand::sign_up},
       std::bind_front(begin_guest_session, deps),
       kBodyBytesMax},
      {"POST",
       "/api/v1/guest-orders",
       {.access = kPublic,
        .priority = urgency::order_read,
        .rate_limit = errand::browse,
        .scores_risk = false},
       std::bind_front(list_guest_orders, deps),
       kBodyBytesMax},
      {"POST",
       "/api/v1/guest-links",
       {.access = kPublic,
        .priority = urgency::hold,
        .rate_limit = errand::sign_in,
        .scores_risk = false},
       std::bind_front(resend_guest_link, deps),
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::v1
