#include "platform/http_server/talker.h"

#include <chrono>
#include <exception>
#include <utility>

#include "platform/base/failure.h"
#include "platform/base/lease_deadline.h"
#include "platform/text/utf8.h"

namespace chepiao::http {
namespace {

// For the client to say goodbye, too.
constexpr auto kFarewell = milliseconds{2000};

// Whoever was to answer and drops this ends the conversation.
class owed_answer {
 public:
  explicit owed_answer(std::shared_ptr<talker> to) : to_{std::move(to)} {}
  owed_answer(owed_answer&&) noexcept = default;
  owed_answer& operator=(owed_answer&&) = delete;
  ~owed_answer() {
    if (to_) {
      to_->answer({.is_last = true});
    }
  }
  void operator()(talk::answer given) { std::exchange(to_, nullptr)->answer(std::move(given)); }

 private:
  std::shared_ptr<talker> to_;
};

}  // namespace

talker::talker(std::shared_ptr<io_thread> thread,
               std::unique_ptr<text_wire> wire,
               talk with,
               std::move_only_function<void()> ended)
    : thread_{std::move(thread)},
      wire_{std::move(wire)},
      with_{std::move(with)},
      ended_{std::move(ended)} {}

void talker::start() {
  set_deadline(thread_->shared().options.write_deadline);
  wire_->open([self = shared_from_this()](error_code ec) { self->on_opened(ec); });
}

void talker::on_opened(error_code ec) {
  if (phase_ != phase::opening) {
    return;
  }
  if (ec) {
    finish();
  } else if (with_.greeting.empty()) {
    listen(with_.first_deadline);
  } else {
    phase_ = phase::saying;
    wire_->write(std::move(with_.greeting), [self = shared_from_this()](error_code failed) {
      failed ? self->finish() : self->listen(self->with_.first_deadline);
    });
  }
}

void talker::listen(milliseconds patience) {
  if (phase_ == phase::over) {
    return;
  }
  if (thread_->shared().stopping) {
    end();
    return;
  }
  phase_ = phase::listening;
  set_deadline(patience);
  wire_->read([self = shared_from_this()](error_code ec, std::string text) {
    self->on_heard(ec, std::move(text));
  });
}

void talker::on_heard(error_code ec, std::string text) {
  if (ec) {  // the client is gone, perhaps because it was told goodbye
    finish();
    return;
  }
  if (phase_ != phase::listening) {
    return;
  }
  if (is_paused()) {
    end();
    return;
  }
  phase_ = phase::thinking;
  deadline_.reset();
  // Whoever throws drops what it owes, and that ends the conversation.
  try {
    with_.hear(std::move(text), owed_answer{shared_from_this()});
  } catch (std::exception const& e) {
    report_failure("a message on a WebSocket or host connection", e);
    thread_->shared().figures.handler_failures.fetch_add(1, std::memory_order_relaxed);
  }
}

void talker::answer(talk::answer given) {
  if (thread_->is_current()) {
    say(std::move(given));
    return;
  }
  thread_->post([self = shared_from_this(), given = std::move(given)]() mutable {
    self->say(std::move(given));
  });
}

void talker::say(talk::answer given) {
  if (phase_ != phase::thinking) {
    return;
  }
  is_last_ = given.is_last;
  if ((given.text.empty() && is_last_) || is_paused()) {
    end();
    return;
  }
  phase_ = phase::saying;
  set_deadline(thread_->shared().options.write_deadline);
  wire_->write(is_utf8(given.text) ? std::move(given.text) : repaired_utf8(given.text),
               [self = shared_from_this()](error_code ec) { self->on_said(ec); });
}

void talker::on_said(error_code ec) {
  if (phase_ != phase::saying) {
    return;
  }
  if (ec) {
    finish();
  } else if (is_last_) {
    end();
  } else {
    listen(with_.idle_deadline);
  }
}

void talker::end() {
  phase_ = phase::ending;
  set_deadline(kFarewell);
  wire_->end([self = shared_from_this()](error_code) { self->finish(); });
}

void talker::finish() {
  if (phase_ == phase::over) {
    return;
  }
  phase_ = phase::over;
  if (auto tell = std::exchange(ended_, nullptr)) {
    tell();
  }
}

// What is not open yet, or says something, sees by itself that the server is stopping.
void talker::stop() {
  if (phase_ == phase::listening) {
    end();
  }
}

void talker::cut() {
  phase_ = phase::over;
  deadline_.reset();
  ended_ = nullptr;
  wire_->close();
  with_ = {};
}

void talker::on_sweep(moment now) {
  if (!deadline_ || now < *deadline_) {
    return;
  }
  if (phase_ == phase::listening) {
    end();
  } else {
    finish();
  }
}

void talker::set_deadline(milliseconds from_now) {
  deadline_ = std::chrono::steady_clock::now() + from_now;
}

}  // namespace chepiao::http
