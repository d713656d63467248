#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "agency/host/office_desk.h"
#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"

// The host session: a desk of a travel agency, worked by short typed commands
// (docs/agencies/host-commands.md). It sells by the same commands as /api/v1 does; what only
// agencies want to know of a booking (contact, remarks, who else may read it, queues) it keeps
// itself, sealed, in DIR/host.db.
//
//   auto desk = host::sessions{{...}};
//   desk.type({.at = {user, "WEB"}, .text = "AV:BJPSHH/25NOV"}, [](host::screen s) { ... });

namespace chepiao {

class identity;
class live_catalog;
class order_store;
class pipeline;

namespace host {

// Who types, and where. Each workplace has a session of its own, with five work areas.
struct workplace {
  account_id user{};     // signed in already: passwords are none of the host's affair
  std::string terminal;  // its PID: 1 to 32 letters, digits, - or _; "WEB" for a browser
  friend auto operator<=>(workplace const&, workplace const&) = default;
};

// What was typed: a command, or several, one a line or joined by ^ or |. They are run in order
// until one is refused.
struct typed {
  workplace at;
  std::string text;      // at most kTextMax bytes
  std::string key = {};  // as if #KEY:... stood before it: what is booked, paid, cancelled or split
                         // is done once for a key, and told again when it is asked for again
};
constexpr auto kTextMax = std::size_t{4096};

// The answer to the last command, or to the one that was refused.
struct screen {
  std::string text;  // one page, UTF-8, lines of about 80 columns
  int page = 1;      // from 1; PN, PB, PF, PL and PN1 (all on one) turn them
  int pages = 1;
  std::string code = "ok";  // else the stable word of why not: "sold_out", "format", "no_pnr" ...
  std::string data =
      "{}";  // the same as a JSON object, all pages of it; of a refusal: line, zh, en
};

// A booking that is about to be paid.
struct fare_request {
  account_id typist{};
  agency::locator pnr{};
  account_id buyer{};
  minor_units due{};
  bool is_change = false;
};

// The payment of a fare out of a task's hold, in place of the buyer's balance.
struct task_payment {
  payment_id payment;
  account_id payer{};
  std::unique_lock<std::mutex> lock;  // the task cannot end while this is held
};

// Where a PNR of this host comes from, as far as that decides whose it is.
struct pnr_origin {
  agency::locator code{};
  agency::locator booked_as{};  // differs for a PNR that was split from another
  agency::office_no office{};
  account_id made_by{};  // a person or a terminal; 0: unknown
  std::vector<agency::office_no> authorised{};
};

// A PNR, and which of its booking's passengers it holds.
struct pnr_party {
  pnr_origin origin;
  std::vector<passenger_id> passengers;
};

struct parts {
  std::filesystem::path data_folder;
  live_catalog const& catalog;
  pipeline& sales;  // lives longer; so do all others here
  identity& people;
  office_desk const& offices;
  clock const& time;
  rng& chance;
  // The store of orders, once it knows all that was told before; null when that takes too long. May
  // block.
  std::function<order_store*()> past;
  // Has the work done soon on a thread that may block: most commands wait for the disk. False when
  // there is too much to do already. Not a thread of the pipeline or of identity.
  std::function<bool(std::move_only_function<void()>)> run;
  // The task that pays the fare, if any does. May block; may be empty.
  std::function<result<std::optional<task_payment>>(fare_request const&)> paying_task = {};
  // Whether the typist may see and change the PNR while working for that office, as far as the
  // office may. May block. Empty: everybody may.
  std::function<bool(account_id typist, agency::office_no, pnr_origin const&)> may_use = {};
  // Called when a refund or a change may have made money due, before its screen is shown. May
  // block; may be empty.
  std::function<void()> after_refund = {};
};

struct figures {
  std::uint64_t sessions = 0;  // in memory
  std::uint64_t commands = 0;
  std::uint64_t refused = 0;  // of them
};

class sessions {
 public:
  // Opens or creates host.db: throws unusable_database, sql::error.
  explicit sessions(parts);
  ~sessions();  // when all that `run` was given has ended

  using on_screen = std::move_only_function<void(screen)>;
  // Any thread; never blocks. Answers once, on a thread of `run` or, when it is not even begun,
  // before this returns. A session does one thing at a time: who types meanwhile is told to wait.
  // What was not ended by @ is forgotten after kIdle.
  void type(typed, on_screen);
  static constexpr auto kIdle = seconds{600};

  // Clears away bookings that never came to be (the process ended in between), those that were
  // travelled long ago, and idle sessions. Blocks; to be called now and then, daily will do. Throws
  // sql::error.
  void tidy();
  // The account is erased, and with it its sessions and what is kept of bookings that it bought.
  // Likewise.
  void forget(account_id);
  // Nothing for a code that is no PNR of this host. Blocks.
  std::optional<pnr_origin> origin_of(agency::locator) const;
  // The booking that a PNR code or a ticket number of this host belongs to. Blocks.
  std::optional<order_id> booking_named(std::string_view) const;
  // Several after a split. Blocks, as do the next two.
  std::vector<pnr_party> pnrs_of(order_id booking) const;
  // Puts the PNRs of the account's new notices into their offices' queues, once for each notice.
  void queue_notices(order_store&, account_id);
  // Puts the PNR into the queue RE, unless it is there with this time and reason.
  void queue_refund_news(agency::locator, instant, std::string const& why);

  void backup_to(std::filesystem::path const& folder) const;

  figures count() const;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace host
}  // namespace chepiao
