#include "server/middleware/route.h"

#include <utility>

#include "platform/http_server/talk.h"

namespace chepiao::api {
namespace {

class pinning_responder final : public http::responder {
 public:
  pinning_responder(std::shared_ptr<void const> pinned, std::unique_ptr<http::responder> inner)
      : pinned_{std::move(pinned)}, inner_{std::move(inner)} {}

  void respond(http::response answer) override { inner_->respond(std::move(answer)); }
  std::shared_ptr<http::event_stream> stream() override { return inner_->stream(); }
  void converse(http::request const& request, http::talk with) override {
    inner_->converse(request, std::move(with));
  }

 private:
  std::shared_ptr<void const> pinned_;
  std::unique_ptr<http::responder> inner_;
};

}  // namespace

http::route plain_route(route_row row) {
  return {.method = std::string{row.operation.method},
          .pattern = std::string{row.operation.pattern},
          .handle = std::move(row.handle),
          .body_max = row.operation.body_max,
          .admit = std::move(row.admit)};
}

reply_to keeping_alive(std::shared_ptr<void const> kept, reply_to reply) {
  return std::make_unique<pinning_responder>(std::move(kept), std::move(reply));
}

}  // namespace chepiao::api
