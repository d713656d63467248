#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <future>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "retail/watch/watch_order.h"
#include "test/retail/watch/watch_node.h"

namespace chepiao::test {

// A sale with two nodes that have the same jobs, as after a fail-over where the old one still
// lives. Every call returns when all is decided, answered and told, and nothing is decided while
// the nodes work: what happens depends on the calls alone, not on how fast threads are.
class watch_nodes {
 public:
  explicit watch_nodes(std::shared_ptr<small_world const> world) {
    things_.world = std::move(world);
    open();
  }
  ~watch_nodes() { close(); }
  watch_nodes(watch_nodes const&) = delete;
  watch_nodes& operator=(watch_nodes const&) = delete;

  static constexpr auto kNodes = std::size_t{2};
  watch_node& node(std::size_t n) { return nodes_.at(n); }
  void start(std::size_t n) {
    told_ = rows();
    // As the program asks its order store.
    node(n).start(things_, life_->sales, [this, all = events()](account_id, watch_id job) {
      auto out = watchman::found_out{.waiting = waiting_order_of(job)};
      for (auto const& happened : all) {
        auto const step = order_step::in(happened);
        auto tickets = order_step::tickets_in(happened);
        if (!tickets.empty() &&
            (is_order_of(step->order, job) || is_waiting_order_of(step->order, job))) {
          out.orders.push_back({step->order, step->status, std::move(tickets)});
        }
      }
      return out;
    });
  }
  void start_all() {
    for (auto n = std::size_t{0}; n < kNodes; ++n) {
      if (!node(n).lives()) {
        start(n);
      }
    }
  }

  // Both write the job down.
  bool add(account_id account, watch_id job, watch_wish const& wish) {
    start_all();
    auto good = true;
    for (auto& each : nodes_) {
      good = each.watch().add(account, job, wish).has_value() && good;
    }
    pass(milliseconds{1});
    return good;
  }

  // Those that live work, one after the other, while the deciding thread is held up.
  void work(std::vector<std::size_t> const& turns) {
    told_ = rows();
    auto go_on = std::promise<void>{};
    life_->sales.find_order({1, 1}, [until = go_on.get_future()](auto const&) { until.wait(); });
    for (auto const n : turns) {
      if (node(n).lives()) {
        node(n).watch().work();
      }
    }
    go_on.set_value();
    settle();
  }
  void work_all() {
    for (auto n = std::size_t{0}; n < kNodes; ++n) {
      work({n});
      work({n});  // looks at the answers
    }
  }

  bool is_anybody_watching() {
    return std::ranges::any_of(
        nodes_, [](watch_node& each) { return each.lives() && each.watch().watching() > 0; });
  }

  result<reply> ask(command_body body) {
    auto answer = submit(life_->sales, keyed(++asked_, std::move(body))).get();
    settle();
    told_ = rows();
    return answer;
  }

  void pass(milliseconds time) {
    things_.time.advance(time);
    settle();
  }

  // Rows of the journal that nobody has been told of yet: a sudden end may lose the last of them.
  std::size_t untold() const { return rows() - told_; }
  // All programs end at once; it takes a while until they are started again.
  void crash(std::size_t rows_lost, milliseconds down) {
    close();
    if (rows_lost > 0) {
      auto& left = things_.disk->rows;
      left.erase(left.end() - static_cast<std::ptrdiff_t>(rows_lost), left.end());
      things_.files.files.clear();  // a snapshot is never ahead of the journal
    }
    things_.time.advance(down);
    open();
  }

  // All that were ever made, by the journal; of the waitlist those that got their seats.
  std::vector<order_reserved> orders() const { return events_of<order_reserved>(); }
  std::vector<order_granted> granted() const { return events_of<order_granted>(); }
  std::vector<order_waitlisted> waiting() const { return events_of<order_waitlisted>(); }
  // Orders that came instead of one on the waitlist: both stand in one record.
  std::size_t made_instead() const {
    auto out = std::size_t{0};
    for (auto const& each : records()) {
      out += std::ranges::any_of(each.events, is<order_cancelled>) &&
                     std::ranges::any_of(each.events, is<order_reserved>)
                 ? 1
                 : 0;
    }
    return out;
  }
  std::shared_ptr<journal::memory_disk> journal() const { return things_.disk; }

 private:
  // The latest, as far as a watchman wants to know it.
  std::optional<order_view> waiting_order_of(watch_id job) const {
    auto out = std::optional<order_view>{};
    for (auto const& happened : events()) {
      auto const step = order_step::in(happened);
      if (step && is_waiting_order_of(step->order, job)) {
        out.emplace();
        out->order = step->order;
        out->status = step->status;
      }
    }
    return out;
  }
  template <typename Event>
  std::vector<Event> events_of() const {
    auto out = std::vector<Event>{};
    for (auto const& happened : events()) {
      if (auto const* const found = std::get_if<Event>(&happened)) {
        out.push_back(*found);
      }
    }
    return out;
  }
  template <typename Event>
  static bool is(event const& happened) {
    return std::holds_alternative<Event>(happened);
  }
  std::vector<record> records() const {
    auto out = std::vector<record>{};
    for (auto const& row : things_.disk->rows) {
      if (row.kind == journal::row_kind::data) {
        std::ranges::move(decode(row.payload), std::back_inserter(out));
      }
    }
    return out;
  }
  std::vector<event> events() const {
    auto out = std::vector<event>{};
    for (auto const& each : records()) {
      out.insert(out.end(), each.events.begin(), each.events.end());
    }
    return out;
  }

  void open() {
    auto options = pipeline_options{};
    options.batch_records_max = 1;  // so that rows are the same every time, and settle() is true
    options.snapshot_every = std::chrono::years{1};
    life_ = std::make_unique<life>(things_, staged_log::plan{}, options);
    for (auto& each : nodes_) {
      life_->sales.add_listener(each, rows());
    }
    life_->sales.start();
    settle();
    start_all();
  }
  void close() {
    for (auto& each : nodes_) {
      each.die();
    }
    life_.reset();
  }

  // A question is decided after all that was asked before; with one record or answer a batch, all
  // of that is then with the flushing thread, which does such a job when it has told of it.
  void settle() {
    auto told = std::promise<void>{};
    auto& sales = life_->sales;
    sales.find_order({1, 1}, [&](auto const&) {
      sales.read_journal(0, 0, [&](auto const&, auto const&) { told.set_value(); });
    });
    told.get_future().get();
  }
  std::size_t rows() const { return things_.disk->rows.size(); }

  durable_things things_;
  std::array<watch_node, kNodes> nodes_;
  std::unique_ptr<life> life_;
  std::size_t told_ = 0;  // rows that somebody knows of
  std::uint64_t asked_ = 0;
};

}  // namespace chepiao::test
