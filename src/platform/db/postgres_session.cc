#include "platform/db/postgres_session.h"

#include <cerrno>
#include <utility>

#include <fmt/format.h>
#include <libpq-fe.h>
#include <poll.h>

#include "platform/base/lease_deadline.h"
#include "platform/db/postgres_errors.h"
#include "platform/db/spare_connections.h"

namespace chepiao::postgres {
namespace {

constexpr auto kPingInterval = milliseconds{250};
// A thread that is stuck must not hold its locks for ever.
constexpr auto kIdleTransactionMax = seconds{60};
constexpr auto kBinaryFormat = 1;

void note_warning(void* warning, PGresult const* notice) {
  auto const* const severity = PQresultErrorField(notice, PG_DIAG_SEVERITY_NONLOCALIZED);
  auto const* const state = PQresultErrorField(notice, PG_DIAG_SQLSTATE);
  if (severity != nullptr && std::string_view{severity} == "WARNING") {
    *static_cast<std::string*>(warning) = state != nullptr ? state : "01000";
  }
}

transaction_state state_of(PGconn const* handle) {
  switch (PQtransactionStatus(handle)) {
    case PQTRANS_IDLE:
      return transaction_state::none;
    case PQTRANS_INTRANS:
      return transaction_state::open;
    default:
      return transaction_state::failed;
  }
}

// Like poll(), until the lease was renewed in two seconds in a row or the leader stops.
int poll_during_stall(pollfd& socket) {
  constexpr auto kSliceMs = 1000;
  for (auto renewed_slices = 0; renewed_slices < 2 && are_pauses_allowed();) {
    auto const deadline = lease_deadline();
    if (auto const ready = ::poll(&socket, 1, kSliceMs); ready != 0) {
      return ready;
    }
    renewed_slices = lease_deadline() != deadline ? renewed_slices + 1 : 0;
  }
  return 0;
}

}  // namespace

session::session(std::string const& url, milliseconds timeout)
    : handle_{take_or_open_handle(url, timeout)}, timeout_{timeout} {
  PQsetNoticeReceiver(handle_.get(), note_warning, &warning_);
  if (PQsetnonblocking(handle_.get(), 1) != 0 || PQenterPipelineMode(handle_.get()) == 0) {
    give_up_with_libpq_error();
  }
}

std::vector<result> session::exchange(std::span<command const> commands, wait_limit limit) {
  auto const guard = std::lock_guard{mutex_};
  check_usable();
  warning_.clear();
  for (auto const& next : commands) {
    send(next);
  }
  send({.what = command::action::sync});
  auto results = receive(limit);
  state_ = state_of(handle_.get());
  last_exchange_ = std::chrono::steady_clock::now();
  return results;
}

void session::send(command const& next) {
  static auto const kNoParameters = wire_parameters{};
  auto const& given = next.parameters != nullptr ? *next.parameters : kNoParameters;
  auto const count = static_cast<int>(given.values.size());
  auto const formats = std::vector<int>(given.values.size(), kBinaryFormat);
  auto is_sent = 0;
  switch (next.what) {
    case command::action::query:
      is_sent =
          PQsendQueryParams(handle_.get(), next.sql, count, given.types.data(), given.values.data(),
                            given.lengths.data(), formats.data(), kBinaryFormat);
      break;
    case command::action::prepare:
      is_sent = PQsendPrepare(handle_.get(), next.name, next.sql, count, given.types.data());
      break;
    case command::action::execute:
      is_sent = PQsendQueryPrepared(handle_.get(), next.name, count, given.values.data(),
                                    given.lengths.data(), formats.data(), kBinaryFormat);
      break;
    case command::action::sync:
      is_sent = PQpipelineSync(handle_.get());
      ++unanswered_syncs_;
      break;
  }
  if (is_sent == 0) {
    give_up_with_libpq_error();
  }
}

std::vector<result> session::receive(wait_limit limit) {
  auto results = std::vector<result>{};
  while (unanswered_syncs_ > 0) {
    while (PQisBusy(handle_.get()) != 0) {
      wait_for_server(limit);
    }
    auto next = result{PQgetResult(handle_.get())};
    if (next.get() == nullptr) {  // the end of one command's results
      if (PQstatus(handle_.get()) != CONNECTION_OK) {
        give_up_with_libpq_error();
      }
    } else if (PQresultStatus(next.get()) == PGRES_PIPELINE_SYNC) {
      --unanswered_syncs_;
    } else if (next.has_failed() && is_fatal(next)) {
      give_up(fmt::format("lost the connection to PostgreSQL: {}", describe(next)));
    } else {
      results.push_back(std::move(next));
    }
  }
  return results;
}

void session::wait_for_server(wait_limit limit) {
  auto const unsent = PQflush(handle_.get());
  if (unsent < 0) {
    give_up_with_libpq_error();
  }
  if (PQisBusy(handle_.get()) == 0) {  // a flush that has to wait also reads
    return;
  }
  auto socket = pollfd{.fd = PQsocket(handle_.get()),
                       .events = static_cast<short>(unsent > 0 ? POLLIN | POLLOUT : POLLIN),
                       .revents = 0};
  auto ready = ::poll(&socket, 1, static_cast<int>(timeout_.count()));
  if (ready == 0 && limit == wait_limit::stall) {
    ready = poll_during_stall(socket);
  }
  if (ready == 0 || (ready < 0 && errno != EINTR)) {
    give_up(fmt::format("PostgreSQL did not answer within {} ms", timeout_.count()));
  }
  if (PQconsumeInput(handle_.get()) == 0) {
    give_up_with_libpq_error();
  }
}

void session::give_up_with_libpq_error() {
  give_up(fmt::format("lost the connection to PostgreSQL: {}",
                      one_line(PQerrorMessage(handle_.get()))));
}

void session::give_up(std::string const& why) {
  auto const guard = std::lock_guard{mutex_};
  handle_.reset();
  state_ = transaction_state::none;
  lost_because_ = why;
  throw connection_lost{why};
}

bool session::is_closed() {
  auto const guard = std::lock_guard{mutex_};
  if (!handle_) {
    return true;
  }
  // Unless it was pinged, the server sends nothing but the reason for closing.
  auto socket =
      pollfd{.fd = PQsocket(handle_.get()),
             .events = static_cast<short>(POLLRDHUP | (unanswered_syncs_ > 0 ? 0 : POLLIN)),
             .revents = 0};
  return ::poll(&socket, 1, 0) > 0;
}

void session::check_usable() const {
  if (!handle_) {
    throw connection_lost{lost_because_};
  }
}

void session::keep_transactions_alive() {
  if (!pinger_.joinable()) {
    pinger_ = std::jthread{[this](std::stop_token const& stop) { ping_until(stop); }};
  }
}

void session::ping_until(std::stop_token const& stop) {
  auto lock = std::unique_lock{mutex_};
  while (
      !stop_requested_.wait_for(lock, stop, kPingInterval, [&] { return stop.stop_requested(); })) {
    auto const idle = std::chrono::steady_clock::now() - last_exchange_;
    // The next exchange reads the answer, or meets the failure.
    if (state_ != transaction_state::none && idle >= kPingInterval && idle < kIdleTransactionMax &&
        PQpipelineSync(handle_.get()) != 0) {
      ++unanswered_syncs_;
    }
  }
}

}  // namespace chepiao::postgres
