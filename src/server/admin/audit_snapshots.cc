#include <future>
#include <memory>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/admin/departure_routes.h"
#include "server/admin/order_routes.h"
#include "server/common/order_text.h"

namespace chepiao::api::admin {
namespace {

// Tells what a GET endpoint answers.
class overheard final : public http::responder {
 public:
  explicit overheard(std::promise<std::string> told) : told_{std::move(told)} {}

  void respond(http::response answer) override {
    told_.set_value(answer.status < 400 ? answer.content() : "");
  }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }

 private:
  std::promise<std::string> told_;
};

}  // namespace

std::string seen_run(get_run const& run, http::request const& request) {
  auto told = std::promise<std::string>{};
  auto answer = told.get_future();
  run(request, std::make_unique<overheard>(std::move(told)));
  return answer.get();
}

std::string seen_order(pipeline& sales, http::request const& request) {
  auto const id = parse_order_id(request.captures.at(0));
  if (!id) {
    return "";
  }
  auto told = std::promise<std::string>{};
  auto answer = told.get_future();
  sales.find_order(*id, [told = std::move(told)](result<order_view> const& found) mutable {
    told.set_value(found ? state_text(*found) : "");
  });
  return answer.get();
}

}  // namespace chepiao::api::admin
