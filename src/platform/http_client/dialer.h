#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>

#include "platform/base/enum_table.h"
#include "platform/http_client/caller.h"
#include "platform/http_client/egress_rules.h"
#include "platform/http_client/resolver.h"
#include "platform/http_client/transfer.h"

namespace chepiao::outbound {

struct dialer_options {
  egress_rules rules{};
  std::filesystem::path trusted{};  // certificates (PEM); empty: those that this machine trusts
  std::size_t calls_max = 256;      // at a time; the next one is told too_many
  long connections_max = 64;        // the other calls wait for one
};

struct dialer_figures {
  std::size_t open = 0;
  std::uint64_t answered = 0;
  std::array<std::uint64_t, kEnumCount<no_answer>> failed{};
};

// The only way out: nothing else in the program looks up names or connects. One thread speaks HTTP,
// each SMTP connection has its own, and others look up names. A name is looked up once a call or
// SMTP connection, all its addresses are checked, the connection goes to one of them, and the
// socket is opened only after its address was checked once more. No proxy, no redirect, nothing
// unpacked; certificates are verified. Only emails and calls with an Idempotency-Key share
// connections: one that died while idle makes the library send a call again.
class dialer final : public caller {
 public:
  // The resolver outlives it. Throws std::runtime_error.
  dialer(dialer_options, resolver&);
  ~dialer() override;  // stop()

  void send(call, on_answer) override;
  void run(std::unique_ptr<transfer>);  // never blocks
  // Ends what is under way (no_answer::stopping). May take as long as a look-up of a name.
  // Idempotent; not from a callback.
  void stop();
  dialer_figures figures() const;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::outbound
