#include "sales/pipeline/pipeline.h"

#include <algorithm>
#include <iterator>
#include <stdexcept>
#include <utility>

#include <pthread.h>

#include "platform/base/check.h"
#include "platform/base/guarded_clock.h"
#include "platform/journal/durable_write.h"
#include "platform/journal/journal.h"
#include "platform/journal/recovery.h"
#include "platform/journal/replay.h"
#include "sales/event/record.h"
#include "sales/pipeline/impl.h"
#include "sales/pipeline/undescribed.h"

namespace chepiao {
namespace {

constexpr auto kJournalName = "the journal";
// While fewer wait, nobody passes anybody: nothing would be gained.
constexpr auto kFirstComeFirstServed = std::size_t{256};

// Takes the catalog out of the parts, so that it is freed once the engine has another.
shared_catalog take_catalog(pipeline::parts& from, sale_limits const& limits) {
  auto out = std::make_shared<catalog_snapshot>();
  out->content = {.schedule = std::move(from.schedule),
                  .prices = std::move(from.prices),
                  .rules = std::move(from.rules)};
  out->limits = limits;
  out->quotas = std::move(from.quotas);
  return out;
}

recovered_state recover_from(pipeline::parts& given, sale_limits const& limits) {
  auto catalog = take_catalog(given, limits);
  auto out = given.warm_state ? resume(std::move(*given.warm_state), given.log)
                              : recover(rules_of(*catalog), given.log,
                                        snapshot_folder{given.files, given.snapshot_folder});
  out.state->use_catalog(std::move(catalog));
  return out;
}

// The epoch begins even at a time that the clock overrules. The deciding thread goes back from it.
instant first_time(pipeline::parts const& given) {
  auto const now = given.time.now();
  return overrules_journal(given.time) ? std::max(now, given.log.end().at)
                                       : journal::epoch_start_time(given.log, now, kJournalName);
}

template <typename Command>
read_request make_quote_read(Command body, pipeline::on_quote done) {
  auto const policy = read_policy::of_order(body.order);
  return make_read(policy, std::move(done), [body = std::move(body)](engine const& e, instant now) {
    return e.quote(body, now);
  });
}

}  // namespace

pipeline::impl::impl(parts p, pipeline_options o)
    : given{std::move(p)},
      options{std::move(o)},
      recovered{recover_from(given, options.limits)},
      state{*recovered.state},
      decider{state,
              given.log.begin_epoch(first_time(given), kWriterName).at,
              {.batch_records_max = options.batch_records_max,
               .batch_bytes_max = options.batch_bytes_max}},
      snapshots{snapshot_folder{given.files, given.snapshot_folder}, options.snapshots_kept},
      on_fatal{[](std::string const& why) { journal::exit_after_failed_write(kJournalName, why); }},
      last_snapshot{given.time.now()} {
  recovered.report.epoch = given.log.end().epoch;
  durable_seq = given.log.end().seq;
  journal_bytes = recovered.bytes_folded;
  publish_counts();
}

void pipeline::impl::tell_listeners_the_past() {
  for (auto const& one : listeners) {
    journal::replay<record>(given.log, one.after, decode, [&](journal::decoded_row<record> r) {
      one.listener->on_durable(r.at.seq,
                               std::make_shared<std::vector<record> const>(std::move(r.records)));
    });
  }
}

void pipeline::impl::start() {
  CHECK(!started && !stopping);
  tell_listeners_the_past();
  {
    auto const lock = std::lock_guard{mutex};
    started = true;
  }
  flush_thread = std::thread{[this] { flush_loop(); }};
  decide_thread = std::thread{[this] { decide_loop(); }};
  // For who looks at the process with top or perf.
  ::pthread_setname_np(flush_thread.native_handle(), "flush");
  ::pthread_setname_np(decide_thread.native_handle(), "decide");
}

void pipeline::impl::stop() {
  auto was_started = false;
  {
    auto const lock = std::lock_guard{mutex};
    if (stopping.exchange(true)) {
      return;
    }
    was_started = started;
  }
  decider_bell.notify_one();
  flusher_bell.notify_one();
  if (!was_started) {
    for (; !queued.empty(); queued.pop()) {
      refuse_request(queued.next(), refusal_code::stopping);
    }
    for (auto& left : jobs) {
      left();
    }
    return;
  }
  decide_thread.join();
  flush_thread.join();
  if (!options.snapshots_at_stop) {
    return;  // a successor may be waiting, so only the destructor waits for one that is under way
  }
  snapshots.stop();
  if (!dead && !no_room && !suspension() && journal_bytes > bytes_at_snapshot) {
    decider.attach_state();
    snapshots.write(*decider.seal().state, given.log.end());
  }
}

void pipeline::impl::enqueue(request&& r) {
  auto refused = std::optional<refusal_id>{};
  auto wake = false;
  auto const is_read = std::holds_alternative<read_request>(r);
  if (no_room.load(std::memory_order_relaxed) && !is_read) {
    refused = no_room_refusal.load();
  } else if (auto const why = is_read ? std::nullopt : suspension()) {
    refused = why;
  } else if (std::holds_alternative<command_request>(r) &&
             status_of(given.time) == clock_status::unconfirmed) {
    // An unconfirmed time may be months too early. Every channel takes this code for "try again".
    refused = refusal_code::stopping;
  } else {
    auto const lock = std::lock_guard{mutex};
    if (stopping || dead) {
      refused = refusal_code::stopping;
    } else if (!has_room(urgency_of(r))) {
      refused = refusal_code::overloaded;
      count_shed(urgency_of(r));
    } else {
      auto const passes =
          urgency_of(r) == urgency::money && waiting_requests >= kFirstComeFirstServed;
      passes ? queued.push_passing(std::move(r)) : queued.push(std::move(r));
      waiting_requests.fetch_add(1, std::memory_order_relaxed);
      wake = std::exchange(decider_sleeps, false);
    }
  }
  if (wake) {
    decider_bell.notify_one();
  }
  if (refused) {
    refuse_request(r, *refused);
  }
}

bool pipeline::impl::has_room(urgency u) const {
  return door.has_room(u, waiting_requests.load(std::memory_order_relaxed));
}

void pipeline::impl::count_shed(urgency u) {
  shed[static_cast<std::size_t>(u)].fetch_add(1, std::memory_order_relaxed);
}

bool pipeline::impl::turns_away(urgency u) {
  if (has_room(u)) {
    return false;
  }
  count_shed(u);
  return true;
}

pipeline_figures pipeline::impl::figures() const {
  auto refused = std::array<std::uint64_t, kUrgencies>{};
  std::ranges::copy(shed, refused.begin());
  return {.durable_seq = durable_seq,
          .records = records,
          .refusals = refusals,
          .batches = batches,
          .queue_depth = waiting_requests,
          .queue_limit = door.limit(),
          .shed = refused,
          .flush_microseconds_total = flush_us,
          .snapshots = snapshots.written(),
          .snapshots_failed = snapshots.failed(),
          .departures_open = departures,
          .orders_in_memory = orders,
          .keys_in_memory = keys,
          .storage_full = (no_room && no_room_refusal.load() == refusal_code::storage_full) ||
                          suspension() == refusal_code::storage_full};
}

pipeline::pipeline(parts p, pipeline_options options)
    : impl_{std::make_unique<impl>(std::move(p), std::move(options))} {}
pipeline::~pipeline() {
  stop();
}

void pipeline::add_listener(durable_listener& listener, std::uint64_t after_seq) {
  CHECK(!impl_->started);
  impl_->listeners.push_back({.listener = &listener, .after = after_seq});
}
void pipeline::use_catalog(std::shared_ptr<catalog_snapshot const> catalog) {
  CHECK(!impl_->started);
  impl_->state.use_catalog(std::move(catalog));
}
std::vector<departure_id> pipeline::departures_without_route() const {
  CHECK(!impl_->started);
  try {
    return undescribed_departures(impl_->given.log, 0);
  } catch (journal::corrupt_journal const& e) {
    // A start needs only the rows after its snapshot, so older damage must not prevent it.
    auto& report = impl_->recovered.report;
    report.notes.push_back(
        std::string{"only open departures get their routes; run `chepiao verify`: "} + e.what());
    auto ids = undescribed_departures(impl_->given.log, report.snapshot_seq);
    std::ranges::transform(impl_->state.open_departures(), std::back_inserter(ids),
                           &engine::open_departure::departure);
    std::ranges::sort(ids);
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    return ids;
  }
}
void pipeline::on_fatal(std::function<void(std::string const&)> handler) {
  CHECK(!impl_->started);
  impl_->on_fatal = std::move(handler);
}
void pipeline::start() {
  impl_->start();
}
void pipeline::stop() {
  impl_->stop();
}

void pipeline::submit(command asked, on_reply tell) {
  impl_->enqueue(command_request{.asked = std::move(asked), .tell = std::move(tell)});
}
void pipeline::submit_operation(command_body asked, on_done tell) {
  impl_->enqueue(operation_request{.asked = std::move(asked), .tell = std::move(tell)});
}
void pipeline::activate(activate_catalog asked,
                        std::function<void()> switch_readers,
                        on_activation tell) {
  impl_->enqueue(activation_request{.asked = std::move(asked),
                                    .switch_readers = std::move(switch_readers),
                                    .tell = std::move(tell)});
}

void pipeline::preview(std::shared_ptr<catalog_snapshot const> next, on_impact done) {
  impl_->read(
      {urgency::order_read}, std::move(done),
      [next = std::move(next)](engine const& e, instant now) { return e.preview(*next, now); });
}
void pipeline::find_order(order_id order, account_id account, on_order done) {
  impl_->read(read_policy::of_order(order), std::move(done),
              [=](engine const& e, instant) { return e.find_order(order, account); });
}
void pipeline::find_order(order_id order, on_order done) {
  impl_->read(read_policy::of_order(order), std::move(done),
              [=](engine const& e, instant) { return e.find_order(order); });
}
void pipeline::find_booking(order_id order, on_booking done, std::optional<sales_channel> channel) {
  impl_->read({urgency::order_read}, std::move(done),
              [=](engine const& e, instant now) { return e.find_booking(order, now, channel); });
}
void pipeline::find_departure(departure_id departure, on_departure done) {
  impl_->read(read_policy::of_departure(), std::move(done),
              [=](engine const& e, instant) { return e.find_departure(departure); });
}
void pipeline::find_boarding(departure_id departure, on_departure done) {
  impl_->read(read_policy::of_departure(), std::move(done), [=](engine const& e, instant) {
    return e.find_departure(departure, engine::detail::with_boarding);
  });
}
void pipeline::find_payment(payment_id payment, account_id account, on_payment done) {
  impl_->read({urgency::order_read}, std::move(done),
              [=](engine const& e, instant) { return e.find_payment(payment, account); });
}
void pipeline::find_money(payment_id from, std::size_t max, on_money done) {
  impl_->read({urgency::money}, std::move(done), [=](engine const& e, instant) {
    return e.under_way(from, std::min(max, kMoneyAtOnce));
  });
}
void pipeline::find_balance(account_id account, on_balance done) {
  impl_->read({urgency::order_read}, std::move(done),
              [=](engine const& e, instant) { return e.balance(account); });
}
void pipeline::find_balance(voucher_id voucher, on_balance done) {
  impl_->read({urgency::order_read}, std::move(done),
              [=](engine const& e, instant) { return e.balance(voucher); });
}
void pipeline::find_vouchers(std::vector<voucher_id> ids, on_vouchers done) {
  impl_->read({urgency::order_read}, std::move(done),
              [ids = std::move(ids)](engine const& e, instant) {
                auto out = std::vector<voucher_view>{};
                for (auto const id : ids) {
                  out.push_back(e.find_voucher(id));
                }
                return out;
              });
}
void pipeline::find_open_passes(std::vector<order_id> ids, on_open_passes done) {
  impl_->read({urgency::order_read}, std::move(done),
              [ids = std::move(ids)](engine const& e, instant) {
                auto out = std::vector<std::optional<pass_view>>{};
                for (auto const id : ids) {
                  out.push_back(e.find_pass(id));
                }
                return out;
              });
}
void pipeline::seat_openings(std::vector<opening_ticket> tickets, on_opening_seats done) {
  impl_->read({urgency::order_read}, std::move(done),
              [tickets = std::move(tickets)](engine const& e, instant now) {
                return e.seat_openings(tickets, now);
              });
}
void pipeline::find_passes(account_id account, on_passes done) {
  impl_->read({urgency::order_read}, std::move(done),
              [=](engine const& e, instant) { return e.find_passes(account); });
}
void pipeline::find_pass_ticket(order_id pass,
                                std::optional<departure_id> departure,
                                instant at,
                                on_pass_ticket done) {
  impl_->read({urgency::money}, std::move(done),
              [=](engine const& e, instant) { return e.find_pass_ticket(pass, departure, at); });
}
void pipeline::find_boarding_passes(departure_id departure, on_boarding_passes done) {
  impl_->read({urgency::order_read}, std::move(done),
              [departure, accepts_test = accepts_test_money()](engine const& e, instant) {
                return e.find_boarding_passes(departure, accepts_test);
              });
}
void pipeline::find_moved_ticket(ticket_id shown,
                                 std::optional<departure_id> departure,
                                 std::move_only_function<void(result<ticket_id>)> done) {
  impl_->read({urgency::money}, std::move(done),
              [=](engine const& e, instant) { return e.find_moved_ticket(shown, departure); });
}
void pipeline::find_promo_codes(std::optional<std::string> code, on_promo_codes done) {
  // A leaked code must be found and switched off during a rush.
  impl_->read(
      {urgency::money}, std::move(done),
      [code = std::move(code)](engine const& e, instant) { return e.find_promo_codes(code); });
}
void pipeline::quote(hold_seats body, on_quote done) {
  impl_->enqueue(make_quote_read(std::move(body), std::move(done)));
}
void pipeline::quote(refund_tickets body, on_quote done) {
  impl_->enqueue(make_quote_read(std::move(body), std::move(done)));
}
void pipeline::quote(refund_past_order body, on_quote done) {
  impl_->read(
      {urgency::money}, std::move(done),
      [body = std::move(body)](engine const& e, instant now) { return e.quote(body, now); });
}
void pipeline::quote(change_tickets body, on_quote done) {
  impl_->enqueue(make_quote_read(std::move(body), std::move(done)));
}
void pipeline::quote(change_extras body, on_quote done) {
  impl_->enqueue(make_quote_read(std::move(body), std::move(done)));
}
void pipeline::seat_map(departure_id departure,
                        place_class_id place_class,
                        stop_index from,
                        stop_index to,
                        on_seats done,
                        std::optional<station_pair> stations) {
  impl_->read(read_policy::of_seat_map(), std::move(done), [=](engine const& e, instant now) {
    return e.seat_map(departure, place_class, from, to, now, stations);
  });
}

availability const& pipeline::seats() const {
  return *impl_->recovered.seats;
}
bool pipeline::turns_away(urgency u) {
  return impl_->turns_away(u);
}
void pipeline::take_test_money(test_money policy) {
  impl_->test_policy = policy;
}
bool pipeline::accepts_test_money() const {
  return impl_->test_policy != test_money::refused;
}
void pipeline::find_test_sales(std::size_t max, on_test_sales done) {
  impl_->read({urgency::money}, std::move(done),
              [=](engine const& e, instant) { return e.find_test_sales(max); });
}
void pipeline::suspend_while(std::function<std::optional<refusal_id>()> why) {
  impl_->suspension = std::move(why);
}
pipeline_figures pipeline::figures() const {
  return impl_->figures();
}
recovery_report const& pipeline::recovered() const {
  return impl_->recovered.report;
}
bool pipeline::ready() const {
  auto const lock = std::lock_guard{impl_->mutex};
  return impl_->started && !impl_->stopping && !impl_->dead;
}

void pipeline::clock_moved() {
  {
    auto const lock = std::lock_guard{impl_->mutex};
    impl_->clock_was_moved = true;
  }
  impl_->decider_bell.notify_one();
}

void pipeline::read_journal(std::uint64_t after, std::size_t bytes, on_rows done) {
  impl_->run_between_batches([this, after, bytes, done = std::move(done)]() mutable {
    auto rows = std::vector<journal::row>{};
    auto failure = std::exception_ptr{};
    try {
      if (impl_->stopping) {
        throw std::runtime_error{"the server is stopping"};
      }
      rows = impl_->given.log.some_after(after, bytes);
    } catch (...) {
      failure = std::current_exception();
    }
    done(std::move(rows), failure);
  });
}

// Once the pipeline stops, the job runs here and must not touch the journal.
void pipeline::impl::run_between_batches(std::move_only_function<void()> task) {
  {
    auto const lock = std::lock_guard{mutex};
    if (!stopping) {
      jobs.emplace_back(std::move(task));
      flusher_bell.notify_one();
      return;
    }
  }
  task();
}

}  // namespace chepiao
