#include "server/endpoint/async_result.h"

#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <utility>

#include <gtest/gtest.h>

namespace chepiao::api {
namespace {

struct async_steps : testing::Test {
  async_result<int> later() {
    return async_result<int>::from([this](auto done) { finish = std::move(done); });
  }
  void observe(async_result<int> last) {
    std::move(last).state()->when_settled(
        [this](async_state::outcome done) { seen = std::move(done); });
  }
  static result<int> doubled(int value) { return 2 * value; }

  std::function<void(result<int>)> finish;
  std::optional<async_state::outcome> seen;
};

TEST_F(async_steps, run_whether_the_value_comes_before_or_after_them) {
  observe(async_result<int>{1}.then([this](int) { return later(); }).then(doubled));
  EXPECT_FALSE(seen);
  finish(21);
  EXPECT_EQ(*static_cast<int*>(seen.value().value.get()), 42);
}

TEST_F(async_steps, are_skipped_after_a_refusal) {
  observe(later().then(doubled));
  finish(refuse(refusal_code::stopping));
  EXPECT_EQ(seen.value().refused.value().why.code, refusal_code::stopping);
}

TEST_F(async_steps, never_throw_on_the_writers_thread) {
  observe(later().then([](int) -> result<int> { throw std::runtime_error{"disk"}; }).then(doubled));
  finish(1);
  EXPECT_THROW(std::rethrow_exception(seen.value().failure), std::runtime_error);
}

TEST_F(async_steps, are_freed_with_a_callback_that_is_never_called) {
  auto const held = std::make_shared<int>();
  observe(later().then([held](int value) { return doubled(value); }));
  EXPECT_EQ(held.use_count(), 2);
  finish = nullptr;
  EXPECT_EQ(held.use_count(), 1);
}

}  // namespace
}  // namespace chepiao::api
