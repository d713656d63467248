#include "back_office/data_import/batches.h"

#include <algorithm>
#include <future>
#include <utility>

#include "sales/command/refusals.h"

namespace chepiao::data_import {

std::vector<result<void>> call_in_batches(std::size_t count, batch_call const& call) {
  // Large enough to share a flush, and so small that buyers hardly wait behind it.
  constexpr auto kBatchSize = std::size_t{500};
  auto out = std::vector<result<void>>(count, refuse(refusal_code::overloaded));
  auto batch = std::vector<std::size_t>{};
  for (auto next = std::size_t{0}; next < count || !batch.empty();) {
    while (next < count && batch.size() < kBatchSize) batch.push_back(next++);
    auto answers = std::vector<std::future<result<void>>>{};
    for (auto const i : batch) {
      auto promise = std::promise<result<void>>{};
      answers.push_back(promise.get_future());
      call(i, [promise = std::move(promise)](result<void> outcome) mutable {
        promise.set_value(std::move(outcome));
      });
    }
    for (auto i = std::size_t{0}; i < batch.size(); ++i) out[batch[i]] = answers[i].get();
    auto const is_decided = [&](std::size_t i) {
      return out[i] || out[i].error().code != refusal_code::overloaded;
    };
    if (std::erase_if(batch, is_decided) == 0) break;
  }
  return out;
}

result<void> first_refusal(std::span<result<void> const> results) {
  auto const found = std::ranges::find_if(results, [](auto const& each) { return !each; });
  return found == results.end() ? result<void>{} : *found;
}

}  // namespace chepiao::data_import
