#include "server/console/catalog/draft_requests.h"

#include <memory>

#include <boost/json.hpp>

#include "server/common/json_body.h"
#include "server/common/query.h"

namespace chepiao::api::admin {
namespace {

http::response draft_answer_of(draft_service const& drafts,
                               draft_handler const& handle,
                               http::request const& request) {
  try {
    if (!request.captures.empty()) {
      drafts.readable(request.captures[0]);  // an unknown draft is reported before a bad body
    }
    return handle(request);
  } catch (draft_error const& error) {
    return draft_problem(error);
  } catch (std::exception const& error) {
    return refused(report_failure("a request about a draft", error));
  }
}

}  // namespace

http::response draft_problem(draft_error const& error) {
  auto answer = refused(error.why);
  auto body = boost::json::parse(answer.body).as_object();
  for (auto const& [name, value] : error.json()) {
    body[name] = value;
  }
  answer.body = boost::json::serialize(body);
  return answer;
}

boost::json::object draft_body(http::request const& request) {
  auto memory = json_memory{};
  return {or_draft_error(parse_body(request, memory)), boost::json::storage_ptr{}};
}

precondition precondition_of(http::request const& request) {
  auto const if_match = request.header("if-match");
  return {.if_match = if_match ? std::optional{std::string{*if_match}} : std::nullopt,
          .must_be_new = request.header("if-none-match") == "*"};
}

entity_page entity_page_of(http::request const& request) {
  auto const text = [&](std::string_view name) {
    return std::string{request.query_value(name).value_or("")};
  };
  auto const edited = text("edited");
  if (!edited.empty() && edited != "true" && edited != "false") {
    reject_field("edited", "edited must be true or false", "edited 应为 true 或 false");
  }
  // A cursor is the offset of its page.
  auto const* const start = request.query_value("cursor") ? "cursor" : "offset";
  return {.search = text("q"),
          .where = text("where"),
          .sort = text("sort"),
          .only_edited = edited == "true",
          .offset = or_draft_error(query_number(request, start, {0, 1'000'000'000, 0})),
          .limit = or_draft_error(query_number(request, "limit", {1, 200, 50}))};
}

http::response tagged_json(int status, boost::json::object const& body, std::string tag) {
  auto out = private_json(status, boost::json::serialize(body));
  out.headers.emplace_back("ETag", std::move(tag));
  return out;
}

http::handler queued_for_draft(draft_service& drafts, bool builds_catalog, draft_handler handle) {
  return [&drafts, builds_catalog, handle = std::move(handle)](http::request request,
                                                               reply_to reply) {
    auto const shared = std::shared_ptr{std::move(reply)};
    auto work = [&drafts, handle, shared, request = std::move(request)] {
      shared->respond(draft_answer_of(drafts, handle, request));
    };
    if (!(builds_catalog ? drafts.versions().run(std::move(work)) : drafts.run(std::move(work)))) {
      shared->respond(refused(refusal_code::overloaded));
    }
  };
}

}  // namespace chepiao::api::admin
