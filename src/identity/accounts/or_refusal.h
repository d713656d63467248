#pragma once

#include <exception>
#include <new>

#include "platform/base/result.h"

namespace chepiao {

// What `work` returns, or why it cannot be had: threads of a pool have nobody above them who would
// catch.
template <typename Work>
auto or_refusal(Work work) -> decltype(work()) {
  try {
    return work();
  } catch (std::bad_alloc const&) {
    return refuse(refusal_code::overloaded);
  } catch (std::exception const&) {
    return refuse(refusal_code::storage_full);
  }
}

}  // namespace chepiao
