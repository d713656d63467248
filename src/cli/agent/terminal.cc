#include "cli/agent/terminal.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <sys/utsname.h>

#include "cli/agent/agency_server.h"
#include "cli/agent/clerk.h"
#include "cli/agent/host_driver.h"
#include "cli/agent/lease_keeper.h"
#include "cli/agent/machine_use.h"
#include "cli/agent/work_record.h"
#include "platform/base/enum_table.h"

namespace chepiao::agent {
namespace {

using standing = outcome::standing;

constexpr auto kRestMin = milliseconds{1'000};
constexpr auto kRestMax = milliseconds{60'000};
constexpr auto kRestInOutageMax = milliseconds{4'000};
constexpr auto kAskEvery = milliseconds{3'000};  // and up to two seconds more

std::string system_name() {
  auto about = utsname{};
  ::uname(&about);
  return fmt::format("{} {} {}", about.sysname, about.release, about.machine);
}

std::string_view spoken(standing is) {
  constexpr auto kWords =
      std::to_array<std::string_view>({"done", "failed", "to be done later", "was not done",
                                       "outcome unknown", "needs verification"});
  return enum_entry(kWords, is);
}

}  // namespace

struct terminal::impl {
  explicit impl(terminal_parts p)
      : with{std::move(p)},
        line{{.calls = with.calls,
              .waiting = with.waiting,
              .time = with.time,
              .chance = with.chance},
             with.who},
        server{line, with.who.id, with.sends_pictures},
        own_host{line},
        bad_host{real_host(), with.faults.value_or(host_faults{}), with.waiting, with.chance},
        machine{with.folder},
        lease{{.server = server, .waiting = with.waiting, .time = with.steady, .machine = machine}},
        record{with.folder, with.who.secret, with.files, with.chance},
        worker{{.plays = with.plays,
                .host = with.faults ? bad_host : real_host(),
                .lease = lease,
                .record = record,
                .time = with.steady}} {}

  driver& real_host() { return with.host != nullptr ? *with.host : own_host; }
  bool is_over() const { return with.waiting.is_over(); }
  void rest(server_no const&);
  void sign_on();
  void finish_left();
  void turn();
  void work(handed_task const&);
  void report(handed_task const&, outcome);

  terminal_parts const with;
  server_line line;
  agency_server server;
  host_driver own_host;
  sim_driver bad_host;
  machine_watch machine;
  lease_keeper lease;
  work_record record;
  clerk worker;

  terminal_terms terms;
  std::optional<std::int64_t> configuration;  // that the terms are of
  milliseconds next_rest = kRestMin;
  bool is_quiet = false;
};

// Longer each time, so that a server that comes back is not run down by all terminals at once. One
// that is away or busy is asked as often as it is polled, which it is made for: longer rests would
// spare it little, and leave its tasks undone when it is back.
void terminal::impl::rest(server_no const& why) {
  constexpr auto kWords = std::to_array<std::string_view>(
      {"is busy", "does not answer", "does not know this terminal, or has disabled it",
       "does not understand", "says that the task is not assigned to this terminal"});
  if (is_over()) {
    return;
  }
  auto const is_stranger = why.why == server_no::kind::stranger;
  if (why.why == server_no::kind::unsent || why.why == server_no::kind::silent) {
    next_rest = std::min(next_rest, kRestInOutageMax);
  }
  auto const some = milliseconds{with.chance.next_u64() % kRestMin.count()};
  auto const time = (is_stranger ? kRestMax : next_rest) + some;
  next_rest = std::min(next_rest * 2, kRestMax);
  with.tell(fmt::format("the server {}; next try in {} s", enum_entry(kWords, why.why),
                        std::chrono::ceil<seconds>(time).count()));
  lease.pause(time);
}

void terminal::impl::sign_on() {
  while (!is_over()) {
    auto const told = server.sign_on({.version = with.version,
                                      .system = system_name(),
                                      .commands = lease.commands(),
                                      .features = with.plays.features});
    if (told) {
      next_rest = kRestMin;
      terms = *told;
      with.tell(fmt::format("terminal {} works for {}", with.who.id, terms.office));
      return;
    }
    rest(told.error());
  }
}

void terminal::impl::finish_left() {
  auto const task = record.read();
  if (!task || is_over()) {
    return;
  }
  with.tell(fmt::format("{} was interrupted: verifying whether it was done", task->id));
  lease.begin(*task, terms.lease, with.steady.elapsed());
  report(*task, worker.settle(*task, terms.office));
}

void terminal::impl::work(handed_task const& task) {
  with.tell(
      fmt::format("{} {}{}", task.id, task.type, task.only_look ? ", verification only" : ""));
  if (with.handler) {
    auto shown = std::string{};
    auto what = with.handler(task, shown);
    lease.show(std::move(shown));
    lease.count_command();
    lease.look(true);
    return report(task, std::move(what));
  }
  report(task,
         task.only_look ? worker.verify(task, terms.office) : worker.perform(task, terms.office));
}

void terminal::impl::report(handed_task const& task, outcome what) {
  with.tell(fmt::format("{}: {}", task.id, spoken(what.is)));
  while (what.is != standing::left) {
    auto const told = server.report(task, what, [this] { lease.look(); });
    if (told || told.error().why == server_no::kind::not_ours) {
      with.tell(fmt::format("{}: reported, {}", task.id,
                            told ? *told : "but it is no longer assigned to this terminal"));
      next_rest = kRestMin;
      record.clear();
      break;
    }
    if (is_over()) {
      break;
    }
    if (told.error().why != server_no::kind::wrong) {
      rest(told.error());
    } else if (what.result.is_null()) {
      with.tell(fmt::format("{}: the server refuses the report: {}", task.id, told.error().text));
      record.clear();
      break;
    } else {
      what.result = nullptr;  // it was done all the same
    }
  }
  lease.end();
}

void terminal::impl::turn() {
  auto const asked_at = with.steady.elapsed();
  auto const told = server.poll(with.wait);
  if (!told) {
    return rest(told.error());
  }
  next_rest = kRestMin;
  if (told->task) {  // before anything else is said: a heartbeat without its lease would end it
    auto const mine = told->signals.leases.find(told->task->lease);
    lease.begin(*told->task, terms.lease, asked_at,
                mine == told->signals.leases.end() ? milliseconds{0} : mine->second);
  }
  if (std::exchange(is_quiet, told->signals.is_quiet) != told->signals.is_quiet) {
    with.tell(is_quiet ? "it gets no new tasks" : "it gets tasks again");
  }
  auto const number = told->signals.configuration;
  if (std::exchange(configuration, number).value_or(number) != number) {
    sign_on();
  }
  lease.look(told->signals.wants_screen);
  if (told->task) {
    return work(*told->task);
  }
  auto const own = kAskEvery + milliseconds{with.chance.next_u64() % 2'000};
  lease.pause(told->next > milliseconds{0} ? std::min(told->next, kRestMax) : own);
}

terminal::terminal(terminal_parts with) : impl_{std::make_unique<impl>(std::move(with))} {}
terminal::~terminal() = default;

void terminal::run() {
  impl_->sign_on();
  impl_->finish_left();
  while (!impl_->is_over()) {
    impl_->turn();
  }
}

}  // namespace chepiao::agent
