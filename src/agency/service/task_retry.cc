#include "agency/service/task_retry.h"

#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/publishing.h"
#include "platform/base/await_result.h"

namespace chepiao::agency {
namespace {

constexpr auto kRetryChainMax = 20;

std::string retry_request_id(bureau::task_row const& task) {
  return "again-" + api::cloud::text_of(task.id);
}

result<api::cloud::task_order> original_order(api::agency_cloud& service,
                                              bureau::task_row const& task,
                                              bureau::filed_terms const& terms) {
  auto const parameters = service.tasks.tasks().parameters(task.id);
  auto error = boost::system::error_code{};
  auto const params = boost::json::parse(parameters.value_or(""), error);
  if (error) return refuse(refusal_code::not_allowed, "params");  // they were erased
  auto body =
      terms.choices.empty() ? boost::json::object{} : boost::json::parse(terms.choices).as_object();
  body["type"] = offices::name_of(task.type);
  body["params"] = params;
  auto const text = fmt::format(R"({{"params":{}}})", parameters.value_or(""));
  auto out = TRY(api::cloud::read_order(body, text));
  out.kind =
      out.kind.value_or(offices::office_kind::rail);  // air parameters always name their kind
  if (task.part_of) {  // the other terminals' parts must not run twice
    out.terminals = {task.terminal};
  }
  if (holds_fare(task.type)) {
    out.fare_most = task.fare_most;
  }
  return out;
}

result<bureau::publication> prepare_retry(api::agency_cloud& service,
                                          bureau::task_row const& task) {
  auto terms = service.tasks.tasks().terms_of(task.id).value_or(bureau::filed_terms{});
  auto const order = TRY(original_order(service, task, terms));
  auto out = TRY(api::cloud::draw_up(service, task.user, order));
  // The user accepted one price, and the failed attempt may have been charged already.
  if (out.wish.fee + task.fee_paid > task.fee) return refuse(refusal_code::quote_outdated);
  out.source = task.source;
  out.request_id = retry_request_id(task);
  out.known_as = task.request_id;
  out.callback_url = std::move(terms.callback_url);
  out.credential = terms.credential;
  out.tells_when_done = true;  // the user does not know of the retry
  return out;
}

}  // namespace

std::optional<bureau::task_row> retry_of(api::agency_cloud& service, bureau::task_row const& task) {
  return service.tasks.tasks().find(task.user, retry_request_id(task));
}

result<std::vector<bureau::task_row>> retry_chain(api::agency_cloud& service,
                                                  bureau::task_row const& task) {
  auto chain = std::vector{task};
  for (auto i = 0; i < kRetryChainMax; ++i) {
    auto next = retry_of(service, chain.back());
    if (!next) return chain;
    chain.push_back(*std::move(next));
  }
  return refuse(refusal_code::not_allowed, "task");
}

result<task_retry> republish_task(api::agency_cloud& service, bureau::task_row const& task) {
  auto const chain = TRY(retry_chain(service, task));
  auto const& last = chain.back();
  if (last.state == task_state::cancelled) return refuse(refusal_code::not_allowed, "state");
  if (last.parts > 0) return refuse(refusal_code::not_allowed, "parts");
  if (!is_over(last.state) || last.state == task_state::done) {
    return task_retry{.task = last.id};
  }
  auto retry = TRY(prepare_retry(service, last));
  auto const accepted = TRY(await_result<bureau::published_task>(
      [&](auto done) { service.tasks.tasks().publish(std::move(retry), std::move(done)); }));
  return task_retry{.task = accepted.task, .is_new = true};
}

}  // namespace chepiao::agency
