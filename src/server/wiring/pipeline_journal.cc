#include "server/wiring/pipeline_journal.h"

#include <future>
#include <utility>
#include <vector>

namespace chepiao::app {

journal_source journal_of(pipeline& sales) {
  auto const read = [&sales](std::uint64_t after, std::size_t bytes) {
    auto task = std::promise<std::vector<journal::row>>{};
    auto rows = task.get_future();
    sales.read_journal(after, bytes,
                       [task = std::move(task)](std::vector<journal::row> found,
                                                std::exception_ptr const& failure) mutable {
                         failure ? task.set_exception(failure) : task.set_value(std::move(found));
                       });
    return rows.get();
  };
  return {.end = [&sales] { return sales.figures().durable_seq; }, .read = read};
}

}  // namespace chepiao::app
