#pragma once

#include <functional>
#include <set>
#include <string>

#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "server/telemetry/span.h"

namespace chepiao::telemetry {

struct tracer_options {
  bool logs_requests = false;  // otherwise only those answered with 500
  double sample_ratio = 1;     // of the traces that begin here; a caller's decision is kept
  std::function<void(span)> on_sampled = {};  // any thread; may be empty
};

// Middleware that makes each request a span of a W3C trace. The handler sees the span in the
// request's `traceparent` header, so forwarding the headers continues the trace; the client gets
// it as `Traceresponse`. Must outlive the routes, their responders and their spans.
class request_tracer {
 public:
  request_tracer(tracer_options, rng&);

  http::route wrap(http::route);  // one thread at a time

 private:
  class traced_responder;

  span begin(http::request&) const;
  void finish(span) const;

  tracer_options options_;
  rng& random_;
  std::set<std::string, std::less<>> names_;  // the methods and patterns that spans refer to
};

}  // namespace chepiao::telemetry
