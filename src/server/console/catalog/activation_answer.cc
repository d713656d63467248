#include "server/console/catalog/activation_answer.h"

#include <exception>
#include <memory>
#include <utility>

#include <boost/json.hpp>

#include "planning/catalog_versions/catalog_json.h"

namespace chepiao::api::admin {

void respond_from(catalog_service& service,
                  reply_to reply,
                  std::move_only_function<result<http::response>()> make) {
  auto const shared = std::shared_ptr{std::move(reply)};
  auto const is_queued = service.run([shared, make = std::move(make)]() mutable {
    shared->respond(or_failure([&] { return answer_of(make()); }));
  });
  if (!is_queued) {
    shared->respond(refused(refusal_code::overloaded));
  }
}

boost::json::object version_with_author(version_info const& info,
                                        catalog_version in_force,
                                        identity const& accounts) {
  auto out = version_json(info, in_force);
  if (auto const name =
          info.origin.author ? accounts.username_of(*info.origin.author) : std::nullopt) {
    out["author"] = *name;
  }
  return out;
}

http::response activation_answer(result<activation_outcome> const& outcome,
                                 bool is_dry_run,
                                 identity const& accounts) {
  if (!outcome) {
    return refused(outcome.error());
  }
  auto body = outcome_json(*outcome);
  if (auto const& version = outcome->version) {
    body["version"] = version_with_author(*version, version->number, accounts);
  } else if (!is_dry_run) {
    auto answer = refused(outcome->refusal());
    auto problem = boost::json::parse(answer.body).as_object();
    problem["impact"] = std::move(body.at("impact"));
    problem["problems"] = std::move(body.at("problems"));
    problem["risks"] = std::move(body.at("risks"));
    answer.body = boost::json::serialize(problem);
    return answer;
  }
  return private_json(200, boost::json::serialize(body));
}

}  // namespace chepiao::api::admin
