#include "platform/http_client/smtp_threads.h"

#include <algorithm>
#include <condition_variable>
#include <set>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include <curl/curl.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

#include "platform/base/failure.h"
#include "platform/base/lease_deadline.h"

namespace chepiao::outbound {

// Its methods need the owner's mutex, unless they say otherwise.
class smtp_threads::worker {
 public:
  explicit worker(smtp_threads& owner) : owner_{owner}, thread_{[this] { work(); }} {}

  void give(std::unique_ptr<trip> next) {
    next_ = std::move(next);
    wake_.notify_one();
  }

  // An idle connection can still say QUIT.
  void interrupt() {
    shut_sockets(is_busy_ ? SHUT_RDWR : SHUT_RD);
    wake_.notify_one();
  }

  void join() {  // without the mutex
    if (thread_.joinable()) thread_.join();
  }

 private:
  using held_lock = std::unique_lock<std::mutex>;
  // Shorter than any mail server's patience, so that a connection seldom dies while it is idle.
  static constexpr auto kIdleTime = seconds{5};

  void work() {
    ::pthread_setname_np(::pthread_self(), "smtp");
    auto const is_wanted = [this] { return next_ || owner_.is_stopping_; };
    auto lock = held_lock{owner_.mutex_};
    while (next_ || !owner_.is_stopping_) {
      if (!wake_.wait_for(lock, kIdleTime, is_wanted)) {
        hang_up(lock);
        wake_.wait(lock, is_wanted);
      }
      if (auto next = std::move(next_)) carry_out(std::move(next), lock);
    }
    hang_up(lock);
  }

  void carry_out(std::unique_ptr<trip> next, held_lock& lock) {
    if (url_ != next->what->url()) hang_up(lock);
    url_ = next->what->url();
    auto outcome = std::expected<int, no_answer>{std::unexpected{no_answer::stopping}};
    if (!owner_.is_stopping_) {
      auto const is_connected = !sockets_.empty();
      is_busy_ = true;
      lock.unlock();
      if (!is_connected) addresses_ = owner_.names_.addresses_of(next->to.host);
      outcome = perform(*next);
      lock.lock();
      is_busy_ = false;
      if (!outcome && owner_.is_stopping_) outcome = std::unexpected{no_answer::stopping};
    }
    // Before the callback, so that the transfer which follows from it gets this connection.
    owner_.idle_.insert(sockets_.empty() ? owner_.idle_.begin() : owner_.idle_.end(), this);
    lock.unlock();
    owner_.on_end_(*next, outcome);
    next.reset();
    lock.lock();
  }

  // Without the mutex.
  std::expected<int, no_answer> perform(trip& next) {
    if (addresses_.empty() || is_paused()) return std::unexpected{no_answer::unreachable};
    if (!allows(next.rules, addresses_)) return std::unexpected{no_answer::not_allowed};
    next.handle = std::move(handle_);
    set_up(next, 0, addresses_, owner_.options_.trusted);
    auto* const handle = next.handle.get();
    curl_easy_setopt(handle, CURLOPT_MAXCONNECTS, 1L);
    curl_easy_setopt(handle, CURLOPT_SOCKOPTFUNCTION, &on_open);
    curl_easy_setopt(handle, CURLOPT_SOCKOPTDATA, this);
    curl_easy_setopt(handle, CURLOPT_CLOSESOCKETFUNCTION, &on_close);
    curl_easy_setopt(handle, CURLOPT_CLOSESOCKETDATA, this);
    auto const outcome = outcome_of(next, curl_easy_perform(handle));
    curl_easy_reset(handle);  // it points into the transfer; the connection stays
    handle_ = std::move(next.handle);
    return outcome;
  }

  // libcurl sends QUIT, and would wait minutes for the reply.
  void hang_up(held_lock& lock) {
    shut_sockets(SHUT_RD);
    lock.unlock();
    handle_.reset();
    lock.lock();
  }

  void shut_sockets(int how) const {
    for (auto const each : sockets_) {
      ::shutdown(each, how);
    }
  }

  static int on_open(void* context, curl_socket_t socket, curlsocktype /*purpose*/) {
    auto& self = *static_cast<worker*>(context);
    auto const lock = std::lock_guard{self.owner_.mutex_};
    self.sockets_.insert(socket);
    return self.owner_.is_stopping_ ? CURL_SOCKOPT_ERROR : CURL_SOCKOPT_OK;
  }

  static int on_close(void* context, curl_socket_t socket) {
    auto& self = *static_cast<worker*>(context);
    auto const lock = std::lock_guard{self.owner_.mutex_};
    self.sockets_.erase(socket);
    return ::close(socket);
  }

  smtp_threads& owner_;
  std::condition_variable wake_;
  std::unique_ptr<trip> next_;
  std::set<curl_socket_t> sockets_;
  bool is_busy_ = false;

  // Only for its thread.
  std::string url_;
  std::vector<ip_address> addresses_;
  curl_easy handle_;

  std::thread thread_;
};

smtp_threads::smtp_threads(dialer_options const& options, resolver& names, on_end ended)
    : options_{options}, names_{names}, on_end_{std::move(ended)} {}

smtp_threads::~smtp_threads() {
  stop();
}

void smtp_threads::run(std::unique_ptr<trip> next) {
  auto lock = std::unique_lock{mutex_};
  auto const refusal = is_stopping_ ? no_answer::stopping : no_answer::too_many;
  if (!is_stopping_ && idle_.empty()) {
    try {
      idle_.push_back(workers_.emplace_back(std::make_unique<worker>(*this)).get());
    } catch (std::system_error const& e) {
      report_failure("starting a thread for the mail server", e);
    }
  }
  if (is_stopping_ || idle_.empty()) {
    lock.unlock();
    return on_end_(*next, std::unexpected{refusal});
  }
  idle_.back()->give(std::move(next));
  idle_.pop_back();
}

void smtp_threads::stop() {
  {
    auto const lock = std::lock_guard{mutex_};
    is_stopping_ = true;
    std::ranges::for_each(workers_, &worker::interrupt);
  }
  std::ranges::for_each(workers_, &worker::join);
}

}  // namespace chepiao::outbound
