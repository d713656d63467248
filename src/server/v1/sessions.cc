#include <cstddef>
#include <utility>

#include "contract/accounts.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/session_book.h"
#include "identity/accounts/staff_sign_in.h"
#include "server/common/caller.h"
#include "server/common/permissions_json.h"
#include "server/endpoint/endpoint_table.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"
#include "server/v1/session_json.h"

namespace chepiao::api::v1 {
namespace {

async_result<contract::Session> sign_in_with_password(request_context const& c,
                                                      contract::NewSession const& body) {
  auto const start = [&](auto done) {
    c.accounts.sign_in(
        credentials{
            .username = body.username, .password = body.password, .code = body.code.value_or("")},
        visitor_of(c.request), body.renewable.value_or(false), std::move(done));
  };
  return async_result<session>::from(start).then(
      [&c, is_by_address = normal_email(body.username).has_value()](
          session const& opened) -> async_result<contract::Session> {
        c.abuse.signed_in(opened.account);
        if (!is_by_address) return session_json(opened);
        return c.run_on(pool_name::readers, [&c, opened]() -> result<contract::Session> {
          auto out = session_json(opened);
          out.username = c.accounts.username_of(opened.account);
          return out;
        });
      });
}

async_result<contract::Session> refresh_session(request_context const& c,
                                                contract::Refresh const& body) {
  auto const start = [&](auto done) {
    c.accounts.sessions().refresh(body.refresh_token, visitor_of(c.request), std::move(done));
  };
  return async_result<session>::from(start).then(
      [](session const& opened) -> result<contract::Session> { return session_json(opened); });
}

result<contract::Sessions> list_sessions(request_context const& c) {
  auto const current = TRY(session_of(c.accounts, c.request));
  auto out = contract::Sessions{};
  for (auto const& each : c.accounts.sessions().of(c.caller)) {
    out.sessions.push_back({.session_id = to_hex_id(each.id),
                            .device = each.from.device,
                            .address = each.from.peer,
                            .opened_at = {each.opened_at, seconds{0}},
                            .used_at = {each.used_at, seconds{0}},
                            .ends_at = {each.ends_at, seconds{0}},
                            .current = each.id == current.session});
  }
  return out;
}

async_result<void> end_current_session(request_context const& c) {
  auto const current = TRY(session_of(c.accounts, c.request));
  return async_result<void>::from([&](auto const& done) {
    c.accounts.sessions().end(c.caller, current.session, [done](result<void> const& ended) {
      // A session that was ended elsewhere meanwhile is signed out too.
      done(ended || ended.error().code == refusal_code::unknown_session ? result<void>{} : ended);
    });
  });
}

async_result<void> end_session(request_context const& c) {
  auto const id = TRY(from_hex_id<session_id>(c.path(), refusal_code::unknown_session));
  return async_result<void>::from(
      [&](auto done) { c.accounts.sessions().end(c.caller, id, std::move(done)); });
}

async_result<void> end_other_sessions(request_context const& c) {
  auto const current = TRY(session_of(c.accounts, c.request));
  return async_result<void>::from([&](auto done) {
    c.accounts.sessions().end_others(c.caller, current.session, std::move(done));
  });
}

// A role within a part also lists permissions that work only for the whole operator.
permission_set effective_permissions(access_control const& access, account_id who) {
  auto out = access.permissions_of(who);
  auto const personal = permissions_of(standard_role::customer);
  for (auto i = std::size_t{0}; i < permission_table().size(); ++i) {
    if (out[i] && !personal[i] && permission_table()[i].over == permission_row::reach::whole) {
      out[i] = access.may(who, static_cast<permission>(i));
    }
  }
  return out;
}

result<contract::Permissions> get_permissions(request_context const& c) {
  auto const& access = c.accounts.access();
  auto const book = access.book();
  auto out =
      contract::Permissions{.permissions = permissions_json(access.permissions_of(c.caller)),
                            .effective = permissions_json(effective_permissions(access, c.caller)),
                            .grants = {}};
  out.second_factor_missing =
      !check_second_factor(c.accounts, c.caller, TRY(bearer_token(c.request))).has_value();
  for (auto const& each : book->grants()) {
    if (each.holder != c.caller) continue;
    out.grants.push_back({.grant_id = each.number,
                          .role = each.role,
                          .scope = each.where.text(),
                          .until = c.local(each.until)});
  }
  return out;
}

}  // namespace

void add_session_endpoints(endpoint_table& table) {
  table.add<op::signIn>(sign_in_with_password);
  table.add<op::refreshSession>(refresh_session);
  table.add<op::listSessions>(list_sessions);
  table.add<op::signOut>(end_current_session);
  table.add<op::endSession>(end_session);
  table.add<op::endOtherSessions>(end_other_sessions);
  table.add<op::getPermissions>(get_permissions);
}

}  // namespace chepiao::api::v1
