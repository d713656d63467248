#pragma once

#include <exception>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "platform/base/failure.h"
#include "platform/base/refusal.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"

// The few kinds of answers there are.

namespace chepiao::api {

// JSON that concerns one account or changes by the second: never stored by caches.
http::response private_json(int status, std::string body);
// 204: it was done, and there is nothing to say.
http::response no_content();
// A body that any cache may keep for a while, with its fingerprint; 304 when the client has it
// already.
http::response shared_answer(http::request const&, std::string_view content_type, std::string body);
// A body that caches may keep, but ask about each time, with the tag that names it; 304 when the
// client has it already.
http::response tagged_answer(http::request const&,
                             std::string const& tag,
                             std::shared_ptr<std::string const> body);
// Problem details; 401 names the scheme to sign in with.
http::response refused(refusal const&);

// What `make` returns. What it throws is reported (failure.h) and becomes a problem response: a
// callback of the pipeline must not throw.
template <typename Make>
http::response or_failure(Make const& make) {
  try {
    return make();
  } catch (std::exception const& e) {
    return refused(report_failure("a request", e));
  }
}

// For a job of a worker_pool: if `work` throws, `refuse` gets the error code, and the exception
// goes on to the pool, which reports it.
template <typename Work, typename Refuse>
void refuse_on_failure(Work&& work, Refuse const& refuse) {
  try {
    std::forward<Work>(work)();
  } catch (std::exception const& e) {
    refuse(refusal_for(cause_of(e)));
    throw;
  }
}

// The same, where the client is answered with a problem response.
template <typename Work>
void respond_on_failure(http::responder& reply, Work&& work) {
  refuse_on_failure(std::forward<Work>(work), [&](refusal_id why) { reply.respond(refused(why)); });
}

// Answers with make() from a thread of the pool; refusal overloaded when the pool is full. For what
// is long, or may read a disk, and is asked for on a thread that others wait for.
template <typename Make>
void respond_from(worker_pool& pool, urgency u, std::unique_ptr<http::responder> reply, Make make) {
  auto shared = std::shared_ptr{std::move(reply)};
  auto const taken = pool.run(u, [make = std::move(make), shared] {
    auto answer = http::response{};
    respond_on_failure(*shared, [&] { answer = make(); });
    shared->respond(std::move(answer));
  });
  if (!taken) {
    shared->respond(refused(refusal_code::overloaded));
  }
}

}  // namespace chepiao::api
