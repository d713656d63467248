#include "sim/agency/simple_machine.h"

namespace chepiao::sim {

using namespace agency;

simple_machine::simple_machine(world& around, server& service, host& there, terminal_id id)
    : world_{around}, server_{service}, host_{there}, id_{id} {
  world_.future.after(world_.between({}, seconds{5}), [this] { poll(); });
}

void simple_machine::poll() {
  auto const step = ++step_;
  world_.send([this, step] {
    server_.hear(id_, {});
    server_.ask(take_tasks{id_, 1}, [this, step](result<reply> const& got) {
      if (!got || std::get<taken_tasks>(*got).tasks.empty()) {
        return;
      }
      auto const task = std::get<taken_tasks>(*got).tasks.front().task;
      auto const wish = server_.state().find(task)->what.wish;
      if (wish.pnr) {
        host_.name_booking(task, *wish.pnr);
      }
      world_.send([this, step, task, type = wish.type] {
        if (step == step_) {
          work(task, type);
        }
      });
    });
  });
  world_.future.after(world_.between(seconds{3}, seconds{5}), [this, step] {
    if (step == step_) {
      poll();
    }
  });
}

void simple_machine::work(task_id task, task_type type) {
  ++step_;
  auto const time = world_.goes_wrong(100) ? world_.between(seconds{20}, kSimpleWorkMax)
                                           : world_.between(milliseconds{200}, seconds{3});
  world_.future.after(time, [this, task, type] { finish(task, type); });
}

void simple_machine::finish(task_id task, task_type type) {
  using enum report_task::outcome;
  if (world_.goes_wrong(100)) {
    return crash();
  }
  auto const luck = world_.chance.below(100);
  auto const says = luck < 3 ? failed : luck < 5 ? try_later : done;
  if (says == done && !is_read(type)) {
    host_.change(task);
  }
  if (world_.goes_wrong(100)) {
    return crash();
  }
  auto const is_paid = says == done && type == task_type::issue_ticket;
  report({.terminal = id_,
          .task = task,
          .says = world_.goes_wrong(50) ? cannot_tell : says,
          .fare = is_paid ? host::fare_of(task) : fine_units{}});
}

void simple_machine::crash() {
  world_.future.after(world_.between(seconds{2}, seconds{90}), [this] { poll(); });
}

void simple_machine::report(report_task const& said) {
  auto const step = step_;
  world_.send([this, step, said = said]() mutable {
    said.paid_before = server_.tickets_paid_at(said.task);
    server_.hear(id_, {});
    server_.ask(said, [this, step](result<reply> const&) {
      world_.send([this, step] {
        if (step == step_) {
          poll();
        }
      });
    });
  });
  world_.future.after(seconds{2}, [this, step, said] {
    if (step == step_) {
      report(said);
    }
  });
}

}  // namespace chepiao::sim
