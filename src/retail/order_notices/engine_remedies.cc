#include "retail/order_notices/engine_remedies.h"

#include <algorithm>
#include <cstddef>
#include <future>
#include <utility>
#include <vector>

namespace chepiao {

result<void> add_remedies(pipeline& sales, std::span<booking_update* const> updates) {
  // Each round waits for one flush, and a hold waits behind at most one round.
  constexpr auto kReadsPerRound = std::size_t{16};
  while (!updates.empty()) {
    auto const count = std::min(updates.size(), kReadsPerRound);
    auto answers = std::vector<std::future<result<booking_view>>>{};
    answers.reserve(count);
    for (auto const* const update : updates.first(count)) {
      auto answer = std::promise<result<booking_view>>{};
      answers.push_back(answer.get_future());
      sales.find_booking(update->news.front().order,
                         [promise = std::move(answer)](result<booking_view> found) mutable {
                           promise.set_value(std::move(found));
                         });
    }
    for (auto i = std::size_t{0}; i < count; ++i) {
      auto found = answers[i].get();
      if (found) {
        updates[i]->use_engine_view(*std::move(found));
      } else if (found.error().code != refusal_code::unknown_order) {
        return std::unexpected{found.error()};
      }
    }
    updates = updates.subspan(count);
  }
  return {};
}

}  // namespace chepiao
