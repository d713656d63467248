#include "server/middleware/permits.h"

#include <memory>
#include <stdexcept>
#include <utility>

#include <boost/json.hpp>

#include "identity/accounts/api_clients.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/openapi_text.h"

namespace chepiao::api {
namespace {

std::string in_capitals(std::string_view method) {
  auto out = std::string{method};
  for (auto& c : out) {
    c = static_cast<char>(c & ~0x20);
  }
  return out;
}

// `is_for_people`: it is about what is their own, which lies in no part of the operator.
result<void> may(identity const& people,
                 permission wanted,
                 bool is_for_people,
                 http::request const& request) {
  auto const who = TRY(account_of(people, request));
  auto const& access = people.access();
  auto const allowed = is_for_people || row_of(wanted).over == permission_row::reach::part
                           ? access.may_somewhere(who, wanted)
                           : access.may(who, wanted);
  return allowed ? result<void>{} : refuse(refusal_code::not_allowed);
}

// Their name, password, devices, phone and data. A program has none of these.
bool is_about_a_person(std::string_view pattern) {
  return pattern.starts_with("/api/v1/me") || pattern.starts_with("/api/v1/sessions") ||
         pattern.starts_with("/api/v1/device-sign-ins");
}

bool is_program(http::request const& request) {
  auto const token = bearer_token(request);
  return token && api_clients::is_token(*token);
}

}  // namespace

permits::permits(identity const& people) : people_{people} {
  auto const contract = boost::json::parse(ops::openapi_text());
  for (auto const& [path, methods] : contract.at("paths").as_object()) {
    for (auto const& [method, operation] : methods.as_object()) {
      auto const is_open = operation.at("security").as_array().empty();
      (is_open ? open_ : protected_)
          .emplace(in_capitals(method) + " " + std::string{path},
                   std::string{operation.at("operationId").as_string()});
    }
  }
}

http::route permits::guarded(http::route plain) const {
  auto const name = plain.method + " " + plain.pattern;
  if (open_.contains(name)) {
    return plain;
  }
  auto const operation = protected_.find(name);
  auto const wanted =
      operation == protected_.end() ? std::nullopt : permission_named(operation->second);
  if (!wanted) {
    throw std::logic_error{name +
                           " needs a place in openapi/chepiao.json and, when one has to "
                           "sign in for it, in identity/permission.cc"};
  }
  // People do that by themselves, about what is their own: the endpoint finds nothing else.
  auto const is_for_people =
      permissions_of(standard_role::customer).test(std::to_underlying(*wanted));
  auto const never_by_programs = is_about_a_person(plain.pattern);
  auto const endpoint = std::make_shared<http::handler const>(std::move(plain.handle));
  plain.handle = [&people = people_, wanted = *wanted, is_for_people, never_by_programs, endpoint](
                     http::request request, std::unique_ptr<http::responder> reply) {
    auto const by_program = is_program(request);
    if (by_program && never_by_programs) {
      return reply->respond(refused(refusal_code::not_allowed));
    }
    if (!is_for_people || by_program) {
      if (auto const allowed = may(people, wanted, is_for_people, request); !allowed) {
        return reply->respond(refused(allowed.error()));
      }
    }
    (*endpoint)(std::move(request), std::move(reply));
  };
  return plain;
}

}  // namespace chepiao::api
