#include <future>
#include <memory>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/order_text.h"
#include "server/console/departure_routes.h"
#include "server/console/order_routes.h"

namespace chepiao::api::admin {
namespace {

// Responder that captures the body of a successful response.
class body_capture final : public http::responder {
 public:
  explicit body_capture(std::promise<std::string> state) : body_{std::move(state)} {}

  void respond(http::response answer) override {
    body_.set_value(answer.status < 400 ? answer.content() : "");
  }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

 private:
  std::promise<std::string> body_;
};

}  // namespace

std::string departure_snapshot(get_run const& run, http::request const& request) {
  auto state = std::promise<std::string>{};
  auto answer = state.get_future();
  run(request, std::make_unique<body_capture>(std::move(state)));
  return answer.get();
}

std::string order_snapshot(pipeline& sales, http::request const& request) {
  auto const id = parse_order_id(request.captures.at(0));
  if (!id) {
    return "";
  }
  auto state = std::promise<std::string>{};
  auto answer = state.get_future();
  sales.find_order(*id, [state = std::move(state)](result<order_view> const& found) mutable {
    state.set_value(found ? state_text(*found) : "");
  });
  return answer.get();
}

}  // namespace chepiao::api::admin
