#include "agency/tasks/bureau.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "agency/tasks/announcement_store.h"
#include "agency/tasks/book_fold.h"
#include "agency/tasks/callback_sender.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/handing.h"
#include "agency/tasks/inbox_feed.h"
#include "agency/tasks/notice_preferences.h"
#include "agency/tasks/pnr_claims.h"
#include "agency/tasks/poll_board.h"
#include "agency/tasks/publisher.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/recovery.h"
#include "agency/tasks/replay.h"
#include "agency/tasks/schedule_runner.h"
#include "agency/tasks/schema.h"
#include "agency/tasks/screenshot_requests.h"
#include "agency/tasks/search_index.h"
#include "agency/tasks/shredder.h"
#include "agency/tasks/snapshots.h"
#include "agency/tasks/terminal_log.h"
#include "agency/tasks/top_up_records.h"
#include "agency/tasks/writer.h"
#include "platform/base/catching_up_clock.h"
#include "platform/base/guarded_clock.h"
#include "platform/journal/journal.h"
#include "platform/journal/recovery.h"

namespace chepiao::bureau {
namespace {

constexpr auto kFile = "bureau.db";
constexpr auto kSnapshots = "snapshots";

}  // namespace

// In the order in which they need each other.
struct task_bureau::impl {
  impl(parts, bureau_options const&);

  recovered_state begin();

  parts given;
  catching_up_clock time;
  bureau_options options;
  sql::connection db;
  snapshots shelf;
  callback_sender* told_of_callbacks = nullptr;  // once there is one
  book_fold books;
  recovered_state recovered;
  books_gate gate;
  writer writing;
  reading_room room;
  search_index index{writing, given.seal, given.secret};
  publisher publishing;
  handing hands;
  poll_board board;
  callback_sender sender;
  schedule_runner runner;
  shredder shreds;
  inbox_feed inboxes;

  task_desk tasks;
  terminal_desk terminals;
  money_desk money;
  top_up_records top_ups;
  fare_records fares;
  pnr_claims pnrs;
  callback_desk callbacks;
  notice_desk notices;
  notice_preferences preferences{writing, room};
  announcement_store announcements{writing, room, inboxes, given.seal};
  disruption_store disruptions{writing, sender, room};
  terminal_log terminal_events{room};
  schedule_desk schedules;
  statistics_desk statistics;
};

task_bureau::impl::impl(parts p, bureau_options const& o)
    : given{std::move(p)},
      time{given.time, corrected(given.time, given.log.end().at)},
      options{o},
      db{open_bureau(given.folder / kFile, o.rebuilds_books)},
      shelf{given.files, given.folder / kSnapshots, o.rules},
      books{db, o.utc_offset,
            [this](account_id user, instant due) {
              if (told_of_callbacks != nullptr) {
                told_of_callbacks->note(user, due);
              }
            },
            given.staff, given.listener},
      recovered{begin()},
      writing{{.log = given.log,
               .time = time,
               .state = *recovered.state,
               .db = db,
               .books = books,
               .gate = gate,
               .shelf = shelf},
              {.queue_max = o.queue_max,
               .batch_max = o.batch_max,
               .books_lag = o.books_lag,
               .snapshot_every = o.snapshot_every,
               .snapshot_every_bytes = o.snapshot_every_bytes}},
      room{given.folder / kFile, o.readers, gate},
      publishing{writing, index, given.time, given.seal, given.secret},
      hands{writing, given.seal},
      board{writing, time, [this](waiting_poll one) { hands.decide(board, std::move(one)); }},
      sender{writing, {.seal = given.seal, .caller = given.caller, .signer = given.signer}},
      runner{writing, publishing, {.seal = given.seal, .clerk = given.clerk, .zones = given.zones, .time = given.time}},
      shreds{writing, o.papers_kept, given.time},
      inboxes{writing, given.listener},
      tasks{writing, publishing, index, room, given.seal},
      terminals{writing, board, index, room, given.seal, time},
      money{writing, room},
      top_ups{writing, room},
      fares{writing, room, given.seal},
      pnrs{writing, room},
      callbacks{writing, sender, room},
      notices{writing, room, inboxes, given.staff},
      schedules{writing, runner, room, given.seal, given.zones},
      statistics{room, o.utc_offset} {
  told_of_callbacks = &sender;
  sender.find_all();
  runner.find_next();
  board.refresh_all();
  for (auto const terminal : load_screenshot_requests(db)) {
    board.ask_for_screenshot(terminal);
  }
  writing.on_touched([this](auto const& touched) { board.refresh(touched); });
  writing.add(board);  // first: who was heard of is not silent
  writing.add(sender);
  writing.add(runner);
  writing.add(index);
  writing.add(shreds);
  writing.add(inboxes);
}

recovered_state task_bureau::impl::begin() {
  auto const now = overrules_journal(given.time)
                       ? time.now()
                       : journal::epoch_start_time(given.log, given.time.now(), kJournalName);
  auto out = recover(options.rules, given.log, shelf.folder(), db, books);
  out.state->resume(now);
  given.log.begin_epoch(now, "bureau");
  if (out.report.rows_folded > 0) {  // now, while nobody waits
    shelf.write_later(snapshot_of(*out.state, given.log.end()));
  } else {
    shelf.go_on_from(out.report.snapshot_seq);
  }
  return out;
}

task_bureau::task_bureau(parts p, bureau_options options)
    : impl_{std::make_unique<impl>(std::move(p), options)} {}

task_bureau::~task_bureau() {
  stop();
}

void task_bureau::on_fatal(std::function<void(std::string const&)> handler) {
  impl_->writing.on_fatal(std::move(handler));
}

void task_bureau::start() {
  impl_->writing.start();
}

void task_bureau::stop() {
  impl_->writing.stop();
  impl_->shelf.stop();
}

task_desk& task_bureau::tasks() {
  return impl_->tasks;
}

terminal_desk& task_bureau::terminals() {
  return impl_->terminals;
}

top_up_records& task_bureau::top_ups() {
  return impl_->top_ups;
}

pnr_claims& task_bureau::pnrs() {
  return impl_->pnrs;
}
fare_records& task_bureau::fares() {
  return impl_->fares;
}

money_desk& task_bureau::money() {
  return impl_->money;
}

callback_desk& task_bureau::callbacks() {
  return impl_->callbacks;
}

notice_desk& task_bureau::notices() {
  return impl_->notices;
}

notice_preferences& task_bureau::preferences() {
  return impl_->preferences;
}

announcement_store& task_bureau::announcements() {
  return impl_->announcements;
}

disruption_store& task_bureau::disruptions() {
  return impl_->disruptions;
}

terminal_log const& task_bureau::terminal_events() const {
  return impl_->terminal_events;
}

schedule_desk& task_bureau::schedules() {
  return impl_->schedules;
}

statistics_desk const& task_bureau::statistics() const {
  return impl_->statistics;
}

bureau_figures task_bureau::figures() const {
  auto const written = impl_->writing.count();
  return {.tasks = written.tasks,
          .durable_seq = written.durable_seq,
          .records = written.records,
          .batches = written.batches,
          .flush_microseconds_total = written.flush_microseconds,
          .queue_depth = written.queue_depth,
          .shed = written.shed,
          .polls_waiting = impl_->board.waiting(),
          .snapshots_failed = impl_->shelf.failed(),
          .storage_full = written.is_full};
}

bureau_report const& task_bureau::recovered() const {
  return impl_->recovered.report;
}

void task_bureau::set_rules(agency::dispatch_rules const& rules, told<void> tell) {
  auto& writing = impl_->writing;
  writing.insist([&writing, rules, tell = std::move(tell)](auto no) mutable {
    if (no) {
      tell(refuse(*no));
      return;
    }
    writing.state().set_rules(rules, writing.now());
    writing.answer(std::move(tell), result<void>{});
  });
}

void task_bureau::clock_moved() {
  impl_->writing.ring();
}

}  // namespace chepiao::bureau
