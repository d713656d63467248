#pragma once

#include <future>
#include <memory>
#include <utility>

#include "platform/base/result.h"

namespace chepiao::api::cloud {

// What `ask(callback)` is told. Only for threads that may block; the bureau answers everybody, also
// when it stops.
template <typename What, typename Ask>
result<What> told_by(Ask ask) {
  // The callback keeps it until it has ended: the one who waits may go on before that.
  auto promised = std::make_shared<std::promise<result<What>>>();
  auto answered = promised->get_future();
  ask([promised = std::move(promised)](result<What> got) { promised->set_value(std::move(got)); });
  return answered.get();
}

}  // namespace chepiao::api::cloud
