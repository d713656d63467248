#include "server/admin/looks.h"

#include <future>
#include <memory>
#include <utility>

#include "platform/text/json_text.h"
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

}  // namespace

looks looks_of(context const& c) {
  return {.run = {c.schedule, c.names, c.sales},
          .jobs = {c.schedule, c.jobs, c.time},
          .people = c.people,
          .sales = {c.schedule, c.sales, c.hall, c.time}};
}

look looks::at(std::string_view pattern) const {
  auto const is_about = [&](std::string_view part) { return pattern.contains(part); };
  if (is_about("/departures/{id}")) {
    return [run = run](http::request const& r) { return seen_run(run, r); };
  }
  if (is_about("/orders/{id}")) {
    return [&sales = run.sales](http::request const& r) { return seen_order(sales, r); };
  }
  if (is_about("/jobs/{name}")) {
    return [jobs = jobs](http::request const& r) { return seen_job(jobs, r); };
  }
  if (is_about("/sales/{id}")) {
    return [sales = sales](http::request const& r) { return seen_sale(sales, r); };
  }
  if (is_about("/roles/{name}")) {
    return [&people = people](http::request const& r) { return seen_role(people, r); };
  }
  if (is_about("/clients/{name}")) {
    return [&schedule = run.schedule, &people = people](http::request const& r) {
      return seen_client(schedule, people, r);
    };
  }
  if (is_about("/grants")) {
    return [&schedule = run.schedule, &people = people](http::request const& r) {
      return seen_grant(schedule, people, r);
    };
  }
  return {};
}

}  // namespace chepiao::api::admin
