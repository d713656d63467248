#include "agency/dispatch/task_table.h"

#include "platform/base/check.h"

namespace chepiao::agency {

task_row const* task_table::find(task_id id) const {
  auto const number = std::to_underlying(id);
  auto const at = number / kChunk - first_;  // wraps around for those before
  if (at >= chunks_.size() || chunks_[at] == nullptr) {
    return nullptr;
  }
  auto const& row = chunks_[at]->rows[number % kChunk];
  return row.id() == id && id != task_id{} ? &row : nullptr;
}

task_row& task_table::add(task_id id) {
  auto const number = std::to_underlying(id);
  if (chunks_.empty()) {
    first_ = number / kChunk;
  }
  while (first_ + chunks_.size() <= number / kChunk) {
    chunks_.emplace_back();
  }
  auto& part = chunks_[number / kChunk - first_];
  CHECK(&part == &chunks_.back());
  if (part == nullptr) {
    part = std::make_unique<chunk>();
  }
  auto& row = part->rows[number % kChunk];
  CHECK(id != task_id{} && row.id() == task_id{});
  row.what.task = id;
  ++part->used;
  ++size_;
  return row;
}

void task_table::remove(task_id id) {
  CHECK(find(id) != nullptr);
  auto const number = std::to_underlying(id);
  auto& part = chunks_[number / kChunk - first_];
  part->rows[number % kChunk] = {};
  --size_;
  if (--part->used > 0) {
    return;
  }
  part = nullptr;
  // The last one stays, so that ids go on from there.
  while (chunks_.size() > 1 && chunks_.front() == nullptr) {
    chunks_.pop_front();
    ++first_;
  }
}

}  // namespace chepiao::agency
