#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/deferred_bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/catalog_changes/changed_departures.h"
#include "sales/command/boarding_passes.h"
#include "sales/command/catalog_impact.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/event/record.h"
#include "sales/inventory/availability.h"
#include "sales/journeys/booking_view.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/rules.h"

namespace chepiao {

// The single writer's whole state. Pure: time and random numbers arrive in the arguments.
// decide() says what would happen; only apply() changes anything.
class engine {
 public:
  // `published` receives the free counts of departures as they open, if they have the layout that
  // the timetable gives them; it outlives the engine. May be null.
  engine(selling_rules, availability* published);
  ~engine();
  engine(engine&&) noexcept;

  // What a command leads to. A replayed command has no record: nothing new happened.
  struct decision {
    std::optional<record> happened;
    std::optional<recorded_result> answer;  // of commands that answer with an order
    bool replayed = false;
  };
  // activate_catalog is refused here: it needs decide_activation() and activate().
  result<decision> decide(command const&, instant now) const;

  // Folds one record. A record that does not fit the state is a bug or corruption: CHECK.
  void apply(record const&);
  // The same for several, in order, and faster.
  void apply_all(std::span<record const>);

  // For the decisions from now on. It is not recorded; at first, test money is mixed.
  void take_test_money(test_money);

  // --- catalog versions

  // The version that the records have put in force; 0 and zeros before the first activation.
  catalog_version version_in_force() const;
  digest256 const& digest_in_force() const;
  // Open departures are still to be adjusted to it: follow_catalog is due, and nothing else may be
  // decided.
  bool is_following() const;
  // Sells from this catalog from now on, and keeps it alive. For the version in force, after
  // recovery; an interrupted following resumes with it.
  void use_catalog(shared_catalog);

  // What activating the catalog now would do. Refusal: invalid_field "currency", when it has
  // another one while tickets, waitlist deposits, cards, vouchers or account balances exist.
  result<catalog_impact> preview(catalog_snapshot const&, instant now) const;

  struct activation {
    catalog_impact impact;
    std::optional<record> happened;  // none: there are conflicts, and the policy is to refuse
    shared_catalog next;
    std::vector<changed_departure> changed;
  };
  // Refusals: catalog_outdated, and those of preview().
  result<activation> decide_activation(activate_catalog const&, instant now) const;
  // Folds the record of an activation that was just decided, and sells from its catalog. Returns
  // what keeps the replaced catalog alive.
  std::shared_ptr<void const> activate(activation const&);

  // --- reads

  // The order as it was told with this answer. CHECKs that the order exists.
  order_view view(recorded_result const&) const;
  result<order_view> find_order(order_id, account_id) const;
  result<order_view> find_order(order_id) const;  // whosever it is
  // By any of its orders. With a channel, it has the actions that its tickets allow there.
  result<booking_view> find_booking(order_id,
                                    instant now,
                                    std::optional<sales_channel> = std::nullopt) const;
  // Refusal: unknown_departure.
  enum class detail : std::uint8_t { plain, with_boarding };
  result<departure_view> find_departure(departure_id, detail = detail::plain) const;
  // Refusal: unknown_payment, also for who did not make it.
  result<payment_view> find_payment(payment_id, account_id) const;
  // In order of id, from there on, at most so many payments.
  money_under_way under_way(payment_id from, std::size_t max) const;
  minor_units balance(account_id) const;  // of the operator's currency
  minor_units balance(voucher_id) const;  // likewise; what can be spent of it
  voucher_view find_voucher(voucher_id) const;
  std::optional<pass_view> find_pass(order_id) const;
  // The account's passes that are paid for, and neither refunded nor closed; oldest first.
  std::vector<order_view> find_passes(account_id) const;
  // As in sales/booking/departures/pass_ticket.h.
  std::optional<ticket_id> find_pass_ticket(order_id, std::optional<departure_id>, instant) const;
  // As in sales/booking/departures/find_boarding_passes.h.
  std::vector<boarding_passes> find_boarding_passes(departure_id, bool accepts_test_passes) const;
  // As in sales/booking/disruptions/operator_moves.h.
  ticket_id find_moved_ticket(ticket_id, std::optional<departure_id>) const;
  // As in sales/booking/orders/end_test_orders.h.
  test_sales find_test_sales(std::size_t max) const;
  // That code, if it exists; without one, all of them in alphabetical order.
  std::vector<promo_code_view> find_promo_codes(std::optional<std::string> const& code) const;
  // What it would cost; the refusals of the command.
  result<quote_view> quote(hold_seats const&, instant now) const;
  result<quote_view> quote(refund_tickets const&, instant now) const;
  result<quote_view> quote(refund_past_order const&, instant now) const;
  result<quote_view> quote(change_tickets const&, instant now) const;
  result<quote_view> quote(change_extras const&, instant now) const;
  // The seats that these tickets would get if they were all imported now, or why they get none.
  std::vector<result<named_seat>> seat_openings(std::span<opening_ticket const>, instant now) const;
  result<seat_map_view> seat_map(departure_id,
                                 place_class_id,
                                 stop_index from,
                                 stop_index to,
                                 instant now,
                                 std::optional<station_pair> = {}) const;

  // Departures and passes close, and keys are forgotten, so much later than they are due. No
  // correction of the clock could undo these.
  void delay_final_timers(milliseconds);
  void delay_waitlist_ends(milliseconds);
  seconds hold_time() const;
  bool has_expired_holds(expire_holds const&, instant now) const;

  // When the next timer command (see kIsTimer) is due, and that command. A day that has ended by
  // `now` is closed before older timers run, so that their money counts on the day that it moves.
  struct due_timer {
    instant at{};
    command_body body;
  };
  std::optional<due_timer> next_due(instant now = {}) const;
  // Seats came back that somebody may wait for, or quotas let them have more by now: serve_waitlist
  // is due, and decide() CHECKs that nothing but timers is asked before it was decided for all of
  // them.
  bool has_to_serve(instant now) const;
  // Quotas may be others than those under which the records were written that were folded so far:
  // whoever waits under one is looked at again. To be called before the first decision.
  void look_at_all_who_wait();

  // The whole state as bytes, the same for the same history, and back. load() throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);
  // The bytes of save(), for another thread to read while the engine goes on. Orders, tickets,
  // accounts, payments and keys are copied only where they change meanwhile. May outlive the
  // engine.
  deferred_bytes image() const;
  // Whether these bytes of save() lack parts that a replay would give. Throws corrupt_bytes.
  static bool is_outdated(std::span<std::byte const> saved);
  // Hash of save(): equal for live, recovered and restored state.
  digest256 state_root() const;

  // Departures with stock: what a re-import must keep.
  struct open_departure {
    departure_id departure;
    std::uint64_t layout = 0;
    std::string formation;  // where the operator named other coaches than the timetable's
    std::size_t live_tickets = 0;
    std::size_t waiting = 0;  // orders that wait for seats
  };
  std::vector<open_departure> open_departures() const;  // in order of id

  struct figures {
    std::uint64_t departures = 0;
    std::uint64_t orders = 0;
    std::uint64_t live_tickets = 0;
    std::uint64_t keys = 0;
  };
  figures count() const;

 private:
  struct state;
  std::unique_ptr<state> state_;
};

}  // namespace chepiao
