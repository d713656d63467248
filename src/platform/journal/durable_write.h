#pragma once

#include <chrono>
#include <exception>
#include <string>
#include <string_view>

#include "platform/base/failure.h"
#include "platform/journal/journal.h"

// The failure policy of a journal's writer: wait for a full disk or a lock, never retry anything
// else.

namespace chepiao::journal {

// Another session of the database holds a lock, or the database is away. Nothing was written, and a
// later append may succeed.
class storage_locked : public storage_failure {
 public:
  explicit storage_locked(std::string const& what)
      : storage_failure{failure_cause::store_error, what} {}
};

// The pause between two attempts on a full disk.
inline constexpr auto kFullDiskRetry = std::chrono::milliseconds{200};
// The time without an append after which a writer reports lull::idle.
inline constexpr auto kIdleAfter = std::chrono::seconds{1};

// Runs `write` until it succeeds. After storage_full and storage_locked nothing was written, so it
// runs again if `wait(code)` returns true; the code is the refusal for requests meanwhile. After
// any other error the outcome is unknown, and `fail` gets the message. False: what was to be
// written must not be acknowledged.
template <typename Write, typename Wait, typename Fail>
[[nodiscard]] bool write_durably(Write const& write, Wait const& wait, Fail const& fail) {
  auto const waits_after = [&](std::exception const& e) {
    return wait(report_failure("writing a journal", e));
  };
  for (;;) {
    try {
      write();
      return true;
    } catch (storage_full const& e) {
      if (!waits_after(e)) {
        return false;
      }
    } catch (storage_locked const& e) {
      if (!waits_after(e)) {
        return false;
      }
    } catch (std::exception const& e) {
      fail(e.what());
      return false;
    }
  }
}

// Ends the process with code 70, without running destructors that might write or acknowledge.
// `name` is the journal's in the message.
[[noreturn]] void exit_after_failed_write(std::string_view name, std::string const& why);

}  // namespace chepiao::journal
