#include "agency/tasks/backlog.h"

#include <algorithm>
#include <utility>

#include "agency/tasks/book_fold.h"
#include "platform/db/transaction.h"

namespace chepiao::bureau {
namespace {

constexpr auto kEventsBehindMax = std::size_t{256};  // some milliseconds, for which polls wait

}  // namespace

backlog::backlog(sql::connection& db, book_fold& books, books_gate& gate, milliseconds lag)
    : db_{db}, books_{books}, gate_{gate}, lag_{lag} {}

void backlog::add(journal::position const& at, std::vector<agency::record> records) {
  for (auto const& each : records) {
    events_ += each.events.size();
  }
  rows_.push_back({.at = at, .records = std::move(records)});
}

void backlog::about_to_tell() {
  if (!rows_.empty()) {
    gate_.telling(rows_.back().at.seq);
  }
}

std::optional<milliseconds> backlog::patience() const {
  if (rows_.empty()) {
    return std::nullopt;
  }
  if (events_ >= kEventsBehindMax || gate_.is_called_for()) {
    return milliseconds{0};
  }
  auto const left = due_at_ - std::chrono::steady_clock::now();
  return std::max(std::chrono::ceil<milliseconds>(left), milliseconds{0});
}

void backlog::enter(std::span<std::move_only_function<void()>> more) {
  if (rows_.empty() && more.empty()) {
    return;
  }
  db_.execute("PRAGMA synchronous = NORMAL");
  auto all = transaction{db_};
  auto brought = std::vector<news>{};
  for (auto const& each : rows_) {
    auto const of_row = books_.enter(each.at, each.records);
    brought.insert(brought.end(), of_row.begin(), of_row.end());
  }
  for (auto& one : more) {
    one();
  }
  all.commit();
  rows_.clear();
  events_ = 0;
  due_at_ = std::chrono::steady_clock::now() + lag_;
  books_.tell(brought);
  gate_.entered();
}

}  // namespace chepiao::bureau
