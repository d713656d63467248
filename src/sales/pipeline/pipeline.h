#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/runtime/urgency.h"
#include "sales/command/boarding_passes.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/command/sale_limits.h"
#include "sales/event/record.h"
#include "sales/inventory/availability.h"

// Runs the engine on a journal. One thread decides, one thread flushes; while a batch is being
// flushed the next one gathers. Nothing leaves here before it is durable: replies, reads and
// refusals that tell of an order (`not_cancellable`, `unpaid_order_exists`, ...) wait for the flush
// that covers the state they were answered from. Only a refusal to sell (`sold_out`, `seat_taken`,
// `not_on_sale`, ...) is told at once: it gives nothing away.

namespace chepiao {

namespace journal {
class log;
struct row;
}  // namespace journal
class quota_policies;
struct timetable;
struct tariff;
struct rulebook;
class io;
struct activation_result;  // sales/command/catalog_impact.h
struct catalog_impact;
struct recovered_state;  // recovery.h
struct booking_view;     // sales/journeys

// Durable records, handed on in order: every row of the journal once, rows without records with
// none (never null). Called on the flush thread (what is already in the journal: within start()),
// after the replies of the batch were given: must not block for long and must not throw.
class durable_listener {
 public:
  virtual ~durable_listener() = default;
  virtual void on_durable(std::uint64_t seq, shared_records const&) = 0;
};

struct pipeline_options {
  sale_limits limits;
  // Requests waiting; fewer when deciding is slow, so that nobody waits long, and for what is less
  // urgent (admission.h). Beyond: refusal `overloaded`.
  std::size_t queue_max = 8192;
  // How long the last in the queue may have to wait, measured in real time.
  std::chrono::nanoseconds patience = std::chrono::milliseconds{500};
  std::size_t batch_records_max = 1024;
  std::size_t batch_bytes_max = std::size_t{1} << 20;
  std::uint64_t snapshot_every_bytes = std::uint64_t{64} << 20;
  seconds snapshot_every{60};
  std::size_t snapshots_kept = 3;
  bool snapshots_at_stop = true;
};

// Figures for /metrics; any thread.
struct pipeline_figures {
  std::uint64_t durable_seq = 0;
  std::uint64_t records = 0;
  std::uint64_t refusals = 0;
  std::uint64_t batches = 0;
  std::uint64_t queue_depth = 0;
  std::uint64_t queue_limit = 0;                 // beyond it even payments are refused
  std::array<std::uint64_t, kUrgencies> shed{};  // refused as `overloaded`, by urgency
  std::uint64_t flush_microseconds_total = 0;
  std::uint64_t snapshots = 0;
  std::uint64_t snapshots_failed = 0;
  std::uint64_t departures_open = 0;
  std::uint64_t orders_in_memory = 0;
  std::uint64_t keys_in_memory = 0;
  bool storage_full = false;
};

// What recovery found.
struct recovery_report {
  std::uint64_t snapshot_seq = 0;            // 0: none was used
  std::optional<std::uint64_t> replica_seq;  // a replica's state at this row was used instead
  std::uint64_t rows_folded = 0;             // of the journal, after either
  std::uint64_t records_folded = 0;
  std::uint64_t epoch = 0;  // the one begun
  // Of the recovered state. None if the state is large, and was not saved just as it is.
  std::optional<digest256> state_root{};
  catalog_version catalog{};  // in force at the journal's end; 0: none was ever activated
  digest256 catalog_digest{};
  std::vector<std::string> notes;  // snapshots passed over, and why; for the log
};

class pipeline {
 public:
  struct parts {
    std::shared_ptr<timetable const> schedule;
    std::shared_ptr<tariff const> prices;
    std::shared_ptr<rulebook const> rules = nullptr;  // bound to the schedule; see selling_rules
    journal::log& log;
    clock& time;
    io& files;
    std::string snapshot_folder;
    std::shared_ptr<quota_policies const> quotas = {};  // null: whoever comes first
    // From replica::hand_over(), in place of a snapshot. The pipeline empties it.
    std::shared_ptr<recovered_state> warm_state = {};
  };

  // Recovers (newest good snapshot, then the journal's tail) and begins an epoch, durably. Throws
  // journal::corrupt_journal, journal::storage_full, journal::append_failed, std::system_error, and
  // std::runtime_error when the clock is many weeks behind the journal's end and does not
  // overrule it: all that has a deadline would be decided at a time that is not.
  pipeline(parts, pipeline_options);
  ~pipeline();  // stop()

  // Before start(). The listener outlives the pipeline and sees every row after `after_seq`.
  void add_listener(durable_listener&, std::uint64_t after_seq);
  // Before start(). Sells from this catalog instead of the one in `parts`, and with its limits,
  // without writing an event: for the version that recovered() names.
  void use_catalog(std::shared_ptr<catalog_snapshot const>);
  // Before start(). The departures that the journal names without a route, for describe_departures.
  // Reads the whole journal.
  std::vector<departure_id> departures_without_route() const;
  // Tells the listeners what is already in the journal, then starts the threads. Throws
  // journal::corrupt_journal, also when a listener has seen more than the journal holds.
  void start();

  // Refuses new work, decides and flushes what is queued, answers everybody, writes a last
  // snapshot. Not from a thread of the pipeline. A second call does nothing.
  void stop();

  using on_reply = std::move_only_function<void(result<reply>)>;
  using on_order = std::move_only_function<void(result<order_view>)>;
  using on_quote = std::move_only_function<void(result<quote_view>)>;
  using on_seats = std::move_only_function<void(result<seat_map_view>)>;

  // Any thread; never blocks. The callback runs exactly once and must not block or throw. It runs
  // on a thread of the pipeline; when the request is not even queued (`overloaded`, `stopping`,
  // `storage_full`), before this returns, on the caller's. While there is no room for the journal,
  // commands are refused as `storage_full`; orders that wait for room and reads of them likewise;
  // other reads go on. What was decided before is written as soon as there is room. A lock on the
  // journal has the same effect, with `storage_failed`. Decided in the
  // order in which they came; but where hundreds wait, payments, cancellations and refunds pass the
  // others: who needs one command decided after another asks when the first is answered.
  void submit(command, on_reply);
  // What an operator asks (cancel_departure, shorten_departure, restock_departure): likewise, but
  // it answers with no order.
  using on_done = std::move_only_function<void(result<void>)>;
  void submit_operation(command_body, on_done);
  // Activates a catalog version. Once the open departures have followed it, and before any other
  // command is decided, `switch_readers` runs on the deciding thread; the callback runs when all of
  // that is durable. Conflicts are a result, not a refusal.
  using on_activation = std::move_only_function<void(result<activation_result>)>;
  void activate(activate_catalog, std::function<void()> switch_readers, on_activation);
  // What activating it now would do. Changes nothing.
  using on_impact = std::move_only_function<void(result<catalog_impact>)>;
  void preview(std::shared_ptr<catalog_snapshot const>, on_impact);
  // The order as last decided; `unknown_order` when it is not this account's.
  void find_order(order_id, account_id, on_order);
  // For staff: whosever it is.
  void find_order(order_id, on_order);
  // The booking that this order belongs to, whosever it is; `unknown_order` once it has left
  // memory. With a channel, it has the actions that its tickets allow there.
  using on_booking = std::move_only_function<void(result<booking_view>)>;
  void find_booking(order_id, on_booking, std::optional<sales_channel> = std::nullopt);
  using on_departure = std::move_only_function<void(result<departure_view>)>;
  void find_departure(departure_id, on_departure);
  // The same, with everybody who may board.
  void find_boarding(departure_id, on_departure);
  // A payment by who made it. Refusal: unknown_payment.
  using on_payment = std::move_only_function<void(result<payment_view>)>;
  void find_payment(payment_id, account_id, on_payment);
  // What payment providers are to be asked about, from this payment on, at most `max` and
  // kMoneyAtOnce of them.
  static constexpr auto kMoneyAtOnce = std::size_t{512};
  using on_money = std::move_only_function<void(result<money_under_way>)>;
  void find_money(payment_id from, std::size_t max, on_money);
  // What the account has paid in and not spent.
  using on_balance = std::move_only_function<void(result<minor_units>)>;
  void find_balance(account_id, on_balance);
  void find_balance(voucher_id, on_balance);
  // One for each id.
  using on_vouchers = std::move_only_function<void(result<std::vector<voucher_view>>)>;
  void find_vouchers(std::vector<voucher_id>, on_vouchers);
  using on_open_passes =
      std::move_only_function<void(result<std::vector<std::optional<pass_view>>>)>;
  void find_open_passes(std::vector<order_id>, on_open_passes);
  // As engine::find_passes.
  using on_passes = std::move_only_function<void(result<std::vector<order_view>>)>;
  void find_passes(account_id, on_passes);
  // As engine::find_pass_ticket.
  using on_pass_ticket = std::move_only_function<void(result<std::optional<ticket_id>>)>;
  void find_pass_ticket(order_id pass, std::optional<departure_id>, instant at, on_pass_ticket);
  // As engine::find_boarding_passes.
  using on_boarding_passes = std::move_only_function<void(result<std::vector<boarding_passes>>)>;
  void find_boarding_passes(departure_id, on_boarding_passes);
  // As engine::find_moved_ticket.
  void find_moved_ticket(ticket_id,
                         std::optional<departure_id>,
                         std::move_only_function<void(result<ticket_id>)>);
  // That promo code, if it exists; without one, all of them in alphabetical order.
  using on_promo_codes = std::move_only_function<void(result<std::vector<promo_code_view>>)>;
  void find_promo_codes(std::optional<std::string> code, on_promo_codes);
  // What the command would cost if it were decided now; its refusals.
  void quote(hold_seats, on_quote);
  void quote(refund_tickets, on_quote);
  void quote(refund_past_order, on_quote);
  void quote(change_tickets, on_quote);
  void quote(change_extras, on_quote);
  // As engine::seat_openings.
  using on_opening_seats = std::move_only_function<void(result<std::vector<result<named_seat>>>)>;
  void seat_openings(std::vector<opening_ticket>, on_opening_seats);
  // Seats of a departure that may never have been held from. Refusals as for a hold.
  void seat_map(departure_id,
                place_class_id,
                stop_index from,
                stop_index to,
                on_seats,
                std::optional<station_pair> = {});

  // Would a request be refused as `overloaded` now? If so it counts as refused. Any thread; cheap:
  // asked before what a request costs, so that a refusal does not cost the same.
  bool turns_away(urgency);

  // As in the engine, also for the commands that are queued. Any thread.
  void take_test_money(test_money);
  bool accepts_test_money() const;
  // As engine::find_test_sales.
  using on_test_sales = std::move_only_function<void(result<test_sales>)>;
  void find_test_sales(std::size_t max, on_test_sales);

  // Before start(). While `why` gives a code, all but reads are refused with it, and timers wait.
  // It is called often, on any thread.
  void suspend_while(std::function<std::optional<refusal_id>()> why);

  // Any thread.
  availability const& seats() const;
  pipeline_figures figures() const;
  bool ready() const;  // recovered, running, not stopping
  recovery_report const& recovered() const;

  // Any thread. Reads journal rows as log::some_after does, on the flush thread between two
  // batches. The callback gets the rows or what failed, and must not block.
  using on_rows = std::move_only_function<void(std::vector<journal::row>, std::exception_ptr)>;
  void read_journal(std::uint64_t after, std::size_t bytes, on_rows);

  // Any thread. Looks at the clock again: for clocks that are moved by hand.
  void clock_moved();

  // Before start(). Called once, on the flush thread, when the journal can no longer be trusted:
  // nothing after its last acknowledged row may be told to anybody. The default prints the reason
  // and ends the process with exit code 70. Should the handler return, everything is refused as
  // `stopping` from then on.
  void on_fatal(std::function<void(std::string const&)>);

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
