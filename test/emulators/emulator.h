#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "test/emulators/clockwork.h"

// Payment providers as their documentation describes them, with books of their own, in virtual
// time. They speak the real formats with real signatures, and can misbehave.

namespace chepiao::emulators {

// In how many of a thousand cases something goes wrong.
struct mischief {
  int requests_lost = 0;  // nothing happens
  int answers_lost = 0;   // it happens, and nobody hears of it
  int notices_twice = 0;
  int notices_late = 0;    // by up to `late_max`: so they come in any order
  int notices_forged = 0;  // a forgery comes as well
  int refunds_refused = 0;
  int refunds_slow = 0;  // done within `late_max`
  milliseconds late_max = std::chrono::hours{25};
  bool is_down = false;  // nobody answers, no notice is sent
};

struct refund {
  minor_units amount{};
  std::string reference;
  instant done_at{};
};

struct trade {
  enum class state : std::uint8_t { open, paid, closed };
  std::string number;     // the merchant's
  std::string reference;  // the provider's
  std::string subject;
  minor_units amount{};
  currency money;
  instant until{};
  std::string notices;    // where they go
  std::string back = {};  // where the buyer goes afterwards; may be empty
  state is = state::open;
  bool is_opened = false;  // by the buyer
  instant paid_at{};
  std::map<std::string, refund> refunds = {};  // by the merchant's number

  minor_units refunded() const;
};

struct world {
  clockwork& time;
  rng& chance;
  outbound::caller& merchant;  // takes the notices
};

class emulator : public outbound::caller {
 public:
  explicit emulator(world around) : around_{around} {}

  void send(outbound::call, on_answer) final;

  // The buyer pays. False: it cannot be paid, or not any more.
  bool pay(std::string const& number);
  // Money that the merchant has of it.
  minor_units kept(std::string const& number) const;
  std::map<std::string, trade> const& trades() const { return trades_; }

  // The notice of a payment, signed now.
  virtual outbound::call notice_of(trade const&) = 0;
  // Notices that nobody may take for genuine, each wrong in another way.
  virtual std::vector<outbound::call> forgeries_of(trade const&) = 0;
  // How long after a notice that was not taken the next one comes.
  virtual std::span<seconds const> schedule() const = 0;

  mischief spoil;
  std::uint64_t notices_sent = 0;  // without forged ones
  std::uint64_t forgeries_sent = 0;
  std::uint64_t forgeries_taken = 0;  // must stay 0

 protected:
  virtual outbound::answer handle(outbound::call const&) = 0;
  virtual bool is_taken(outbound::answer const&) const = 0;

  instant now() const { return around_.time.now(); }
  bool happens(int permille);
  std::uint64_t draw(std::uint64_t bound) { return around_.chance.next_u64() % bound; }
  std::string new_number(std::string_view start, std::size_t digits);
  trade* find(std::string const& number);
  trade& add(trade);
  // The refund of this number, made now if there is none and the money suffices; null: refused.
  refund const* give_back(trade&, std::string const& number, minor_units, std::string reference);

  world around_;

 private:
  void notify(std::string const& number, std::size_t attempt);
  void forge(trade const&);

  std::map<std::string, trade> trades_;
  std::uint64_t numbers_ = 0;
};

// Whatever the case of its name; else empty.
std::string header_of(outbound::call const&, std::string_view lower_case_name);

// Parts of URLs and forms, read without the product's help.
std::map<std::string, std::string> fields_of(std::string_view form);
std::string decoded(std::string_view);
std::string encoded(std::string_view);

}  // namespace chepiao::emulators
