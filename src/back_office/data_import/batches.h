#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "platform/base/result.h"

// Many calls to a writer that commits in groups, such as the pipeline or identity.

namespace chepiao::data_import {

using on_call_done = std::move_only_function<void(result<void>)>;
using batch_call = std::function<void(std::size_t, on_call_done)>;

// Makes the calls 0 to `count` - 1, some hundreds at a time, and waits for their results. A call
// that is refused as `overloaded` is repeated for as long as others get through.
std::vector<result<void>> call_in_batches(std::size_t count, batch_call const&);

result<void> first_refusal(std::span<result<void> const>);

// The callback for a call whose value is not needed.
inline auto without_value(on_call_done done) {
  return [done = std::move(done)]<typename Value>(result<Value> outcome) mutable {
    done(outcome ? result<void>{} : std::unexpected{outcome.error()});
  };
}

}  // namespace chepiao::data_import
