#include "server/console/catalog/catalog_requests.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "identity/accounts/identity.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/refusals.h"
#include "platform/http_server/gzip.h"
#include "platform/text/scan.h"
#include "server/common/create_only.h"
#include "server/endpoint/typed_call.h"

namespace chepiao::api::console {

draft_result<boost::json::object> draft_body(request_context const& c) {
  TRY(c.drafts.readable(c.path()));
  return read_input<boost::json::object>(c);
}

precondition precondition_of(request_context const& c) {
  return {.if_match = c.request.header("if-match").transform(http::with_plain_etags),
          .must_be_new = is_create_only(c.request)};
}

draft_result<entity_page> entity_page_of(result<contract::DraftListQuery> const& input) {
  auto const query = TRY(input);
  auto const edited = query.edited.value_or("");
  if (!edited.empty() && edited != "true" && edited != "false") {
    return reject_field("edited", "edited must be true or false", "edited 应为 true 或 false");
  }
  // A cursor is the offset of its page.
  auto const offset = parse_integer<std::size_t>(query.cursor.value_or(query.offset.value_or("0")));
  if (!offset || *offset > 1'000'000'000) {
    return refuse(refusal_code::invalid_field, query.cursor ? "cursor" : "offset");
  }
  return entity_page{.search = query.q.value_or(""),
                     .where = query.where.value_or(""),
                     .sort = query.sort.value_or(""),
                     .only_edited = edited == "true",
                     .offset = *offset,
                     .limit = query.limit.as<std::size_t>()};
}

result<catalog_version> version_in_path(request_context const& c) {
  auto const number = parse_integer<std::uint32_t>(c.path()).value_or(0);
  if (number == 0) return refuse(refusal_code::unknown_version);
  return catalog_version{number};
}

std::optional<contract::text> catalog_author_name(request_context const& c,
                                                  std::optional<account_id> author) {
  return contract::unless_empty(author ? c.accounts.username_of(*author).value_or("") : "");
}

boost::json::object version_with_author(request_context const& c,
                                        version_info const& info,
                                        catalog_version in_force) {
  auto out = version_json(info, in_force);
  if (auto const name = catalog_author_name(c, info.origin.author)) out["author"] = *name;
  return out;
}

api_result<boost::json::object> catalog_activation_json(request_context const& c,
                                                        activation_outcome const& outcome,
                                                        bool is_dry_run) {
  auto body = outcome_json(outcome);
  if (auto const& version = outcome.version) {
    body["version"] = version_with_author(c, *version, version->number);
  } else if (!is_dry_run) {
    auto error = api_error{refusal{outcome.refusal()}};
    for (auto const* const name : {"impact", "problems", "risks"}) {
      error.details[name] = std::move(body.at(name));
    }
    return std::unexpected{std::move(error)};
  }
  return body;
}

}  // namespace chepiao::api::console
