#include "sales/orders/end_test_sales.h"

#include <cstddef>
#include <future>
#include <utility>
#include <vector>

#include "platform/base/await_result.h"

namespace chepiao::sales {

// It takes several rounds: a pending change ends before its tickets, and a ride before its pass.
result<void> end_test_sales(pipeline& engine) {
  constexpr auto kOrdersAtOnce = std::size_t{512};
  for (;;) {
    auto const left = TRY(await_result<test_sales>(
        [&](auto done) { engine.find_test_sales(kOrdersAtOnce, std::move(done)); }));
    auto outcomes = std::vector<std::future<result<void>>>{};
    for (auto const order : left.orders) {
      auto promise = std::promise<result<void>>{};
      outcomes.push_back(promise.get_future());
      engine.submit_operation(end_test_order{order},
                              [promise = std::move(promise)](result<void> outcome) mutable {
                                promise.set_value(std::move(outcome));
                              });
    }
    auto last = result<void>{};
    auto has_ended_any = false;
    for (auto& each : outcomes) {
      last = each.get();
      has_ended_any = has_ended_any || last.has_value();
    }
    if (!has_ended_any) return last;
  }
}

}  // namespace chepiao::sales
