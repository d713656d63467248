#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "platform/db/postgres.h"
#include "platform/db/postgres_connect.h"
#include "platform/db/postgres_result.h"

namespace chepiao::postgres {

// Parameter values in binary format, as libpq takes them.
struct wire_parameters {
  std::vector<unsigned> types;
  std::vector<char const*> values;  // null for NULL
  std::vector<int> lengths;
};

// One step of a pipeline. The texts and parameters must outlive the exchange.
struct command {
  enum class action : std::uint8_t { query, prepare, execute, sync };
  action what = action::query;
  char const* sql = nullptr;
  char const* name = nullptr;  // of the prepared statement
  wire_parameters const* parameters = nullptr;
};

enum class transaction_state : std::uint8_t { none, open, failed };

enum class wait_limit : std::uint8_t {
  timeout,
  // Beyond the timeout while the lease is not renewed either: then the whole database is stalled,
  // as by a lost standby, and the answer may still come.
  stall,
};

// A libpq connection in pipeline mode on a non-blocking socket. It never cancels a query: that
// would turn a commit that waits for the standby into a success. It closes the socket instead.
class session {
 public:
  // Throws connection_lost.
  session(std::string const& url, milliseconds timeout);

  // Sends the commands and a final sync in one round trip. Returns a result for each command that
  // is no sync, and one more if an implicit commit failed.
  std::vector<result> exchange(std::span<command const>, wait_limit = wait_limit::timeout);

  // Whether the server has closed the connection since the last exchange. It sends nothing.
  bool is_closed();
  // Closes the socket, then throws connection_lost.
  [[noreturn]] void give_up(std::string const& why);
  // Throws connection_lost if the session was given up.
  void check_usable() const;

  // From now on, pings the server while a transaction is open and idle. The server's idle timeout
  // then ends the transactions of frozen or unreachable processes, but not those of busy ones.
  void keep_transactions_alive();

  transaction_state state() const { return state_; }
  // The SQLSTATE of a warning during the last exchange; empty if there was none.
  std::string const& warning() const { return warning_; }
  void set_timeout(milliseconds timeout) { timeout_ = timeout; }

 private:
  void send(command const&);
  std::vector<result> receive(wait_limit);
  void wait_for_server(wait_limit);
  [[noreturn]] void give_up_with_libpq_error();
  void ping_until(std::stop_token const&);

  std::string warning_;
  connection_handle handle_;
  milliseconds timeout_;
  std::string lost_because_;

  // Shared with the ping thread, like the handle. Recursive because an exchange can give up.
  std::recursive_mutex mutex_;
  transaction_state state_ = transaction_state::none;
  int unanswered_syncs_ = 0;
  std::chrono::steady_clock::time_point last_exchange_;
  std::condition_variable_any stop_requested_;
  std::jthread pinger_;
};

}  // namespace chepiao::postgres
