#include "platform/http_server/session.h"

#include <algorithm>
#include <utility>

#include <time.h>

#include "platform/http_server/exchange.h"
#include "platform/http_server/target.h"
#include "platform/text/ascii.h"

namespace chepiao::http {
namespace {

constexpr auto kHeadBuffer = std::size_t{4} * 1024;
constexpr auto kBodyBuffer = std::size_t{16} * 1024;
// Each piece has the whole write deadline, so that a large file may take longer than a small
// answer.
constexpr auto kPiece = std::size_t{256} * 1024;
constexpr auto kKeptOutput = std::size_t{4} * 1024;
constexpr auto kLinger = milliseconds{1000};

// The kernel's last tick, some milliseconds ago at the most: near enough for a deadline, and read
// in a fraction of the time.
moment now_to_a_tick() {
  auto tick = timespec{};
  ::clock_gettime(CLOCK_MONOTONIC_COARSE, &tick);
  return moment{std::chrono::seconds{tick.tv_sec} + std::chrono::nanoseconds{tick.tv_nsec}};
}

}  // namespace

session::session(std::shared_ptr<io_thread> thread, std::string peer)
    : thread_{std::move(thread)}, peer_{std::move(peer)} {}

session::~session() = default;

void session::start() {
  thread_->add(*this);
  if (thread_->shared().stopping) {
    close();
    return;
  }
  set_deadline(thread_->shared().options.header_deadline);
  open_transport();
}

void session::on_opened(error_code ec) {
  if (phase_ != phase::opening || ec) {
    close();
    return;
  }
  if (auto const& talk_to = thread_->shared().talk_to) {
    thread_->shared().figures.streams_open.fetch_add(1, std::memory_order_relaxed);
    auto with = talk_to(peer_);
    auto const how = speech{.key = {}, .protocol = {}, .text_max = with.text_max};
    talk_on(how, std::move(with));
    return;
  }
  next_request();
}

void session::next_request() {
  phase_ = phase::idle;
  head_only_ = false;
  if (thread_->shared().stopping) {
    close();
    return;
  }
  if (out_.capacity() > kKeptOutput) {
    out_ = {};
  }
  if (in_.unread().empty()) {
    if (in_.memory() > kHeadBuffer) {
      in_ = {};
    }
    set_deadline(thread_->shared().options.idle_deadline);
    read();
    return;
  }
  take_head();
}

void session::read() {
  if (reading_) {
    return;
  }
  auto const head_buffer =
      in_.unread().size() < kHeadBuffer ? kHeadBuffer : thread_->shared().options.header_bytes_max;
  reading_ = true;
  read_some(in_.room(phase_ == phase::reading_body ? kBodyBuffer : head_buffer));
}

void session::on_read(error_code ec, std::size_t size) {
  reading_ = false;
  in_.add(size);
  if (ec && phase_ == phase::holding_back) {
    // It may have closed only its own direction, and still read the response.
    then_ = after_response::close;
    write_answer();
    return;
  }
  auto const answering = phase_ == phase::handling || phase_ == phase::writing;
  if (ec && !answering) {
    close();
    return;
  }
  switch (phase_) {
    case phase::idle:
    case phase::reading_head:
      take_head();
      break;
    case phase::reading_body:
      take_body();
      break;
    case phase::streaming:
    case phase::lingering:
      in_.clear();
      read();
      break;
    case phase::opening:
    case phase::inviting:
    case phase::handling:
    case phase::holding_back:
    case phase::writing:
    case phase::talking:
    case phase::closed:
      break;
  }
}

void session::take_head() {
  auto const& options = thread_->shared().options;
  auto const seen = inspect_head(in_.unread(), {.head_bytes_max = options.header_bytes_max,
                                                .fields_max = options.headers_max,
                                                .target_bytes_max = options.target_bytes_max});
  switch (seen.verdict) {
    case gate_verdict::ok:
      in_.drop(seen.head_bytes);  // they stay in place until the next read
      begin_request(seen.head);
      break;
    case gate_verdict::refused:
      thread_->shared().figures.gate_refusals.fetch_add(1, std::memory_order_relaxed);
      refuse_framing(seen.code);
      break;
    case gate_verdict::incomplete:
      if (phase_ == phase::idle) {
        phase_ = phase::reading_head;
        set_deadline(options.header_deadline);
      }
      read();
      break;
  }
}

void session::begin_request(request_head const& head) {
  phase_ = phase::reading_body;
  request_ = {};
  request_.peer = peer_;
  request_.method = head.method;
  request_.headers.reserve(head.fields.size());
  for (auto const& [name, value] : head.fields) {
    for (auto& c : request_.headers.emplace_back(name, value).first) {
      c = to_lower(c);
    }
  }
  body_.emplace(head, request_.body);
  // Whoever asks for a WebSocket and gets something else may go on in its language, or a proxy in
  // between may let others go on in it: what follows is not read.
  then_ = head.keeps_alive && !head.asks_for_upgrade ? after_response::keep_alive
                                                     : after_response::close;
  version_1_0_ = head.is_version_1_0;
  expects_continue_ = head.expects_continue;
  head_only_ = head.method == "HEAD";
  route_request(head.target);
}

void session::route_request(std::string_view raw_target) {
  auto where = parse_target(raw_target);
  if (!where) {
    refuse(problem(where.error()));
    return;
  }
  request_.path = std::move(where->path);
  request_.query = std::move(where->query);
  auto outcome = thread_->shared().routes.find(request_.method, request_.path);
  if (auto* const match = std::get_if<router::match>(&outcome)) {
    request_.captures = std::move(match->captures);
    route_ = match->found;
    accept_request(route_->handle, route_->body_max);
    return;
  }
  if (auto const* const wrong = std::get_if<router::wrong_method>(&outcome)) {
    auto answer = problem(refusal_code::method_not_allowed);
    answer.headers.emplace_back("Allow", wrong->allowed);
    refuse(std::move(answer));
    return;
  }
  auto const& fallback = thread_->shared().fallback;
  if (fallback && (request_.method == "GET" || head_only_)) {
    route_ = nullptr;
    accept_request(fallback, 0);
    return;
  }
  refuse(problem(refusal_code::not_found));
}

void session::accept_request(handler const& handle, std::size_t body_max) {
  handler_ = &handle;
  if (!body_->limit_to(body_max)) {
    refuse(problem(refusal_code::body_too_large));
    return;
  }
  if (body_->is_done()) {
    dispatch();
    return;
  }
  if (body_->declared_length() > kSmallBodyBytes && !admit_large_body()) {
    return;
  }
  if (expects_continue_ && !version_1_0_ && in_.unread().empty()) {
    phase_ = phase::inviting;
    set_deadline(thread_->shared().options.write_deadline);
    out_ = "HTTP/1.1 100 Continue\r\n\r\n";
    write_all({boost::asio::buffer(out_), {}});
    return;
  }
  set_deadline(thread_->shared().options.body_deadline);
  take_body();
}

// False: the request was refused.
bool session::admit_large_body() {
  if (auto refused = route_->admit ? route_->admit(request_) : std::nullopt) {
    refuse(*std::move(refused));
    return false;
  }
  return true;
}

// Makes room for what has arrived, so that a length which is only declared takes no budget. False:
// the request was refused.
bool session::reserve_body() {
  auto const most = body_->is_chunked() ? route_->body_max : body_->declared_length();
  auto const needed = std::min<std::size_t>(request_.body.size() + in_.unread().size(), most);
  auto const held = body_memory_ ? body_memory_->bytes() : kSmallBodyBytes;
  if (needed <= held) {
    return true;
  }
  if (body_->is_chunked() && !body_memory_ && !admit_large_body()) {
    return false;
  }
  auto const bytes = std::min<std::size_t>(std::max(needed, 2 * held), most);
  auto& shared = thread_->shared();
  body_memory_.reset();
  body_memory_ = shared.options.bodies->reserve(bytes, route_->admits_only_staff);
  if (!body_memory_) {
    shared.figures.bodies_refused.fetch_add(1, std::memory_order_relaxed);
    refuse(problem(refusal_code::overloaded));
    return false;
  }
  auto larger = std::string{};  // reserve() on the body itself would round up
  larger.reserve(bytes);
  request_.body = std::move(larger.append(request_.body));
  return true;
}

void session::take_body() {
  if (route_ != nullptr && !reserve_body()) {
    return;
  }
  if (auto const taken = body_->read(in_); !taken) {
    refuse_framing(taken.error().code);
    return;
  }
  if (body_->is_done()) {
    dispatch();
    return;
  }
  read();
}

void session::dispatch() {
  auto& shared = thread_->shared();
  shared.figures.requests_total.fetch_add(1, std::memory_order_relaxed);
  if (!count_up(shared.figures.requests_in_flight, shared.options.requests_in_flight_max)) {
    refuse(problem(refusal_code::overloaded));
    return;
  }
  body_.reset();
  phase_ = phase::handling;
  deadline_.reset();
  request_.lag = thread_->lag();
  exchange::begin(*handler_, std::move(request_), shared_from_this());
}

void session::refuse(response answer) {
  auto const body_is_unread = body_ && !body_->is_done();
  if (body_is_unread) {
    then_ = after_response::close;
    input_abandoned_ = true;
  }
  body_.reset();
  std::string{}.swap(request_.body);
  phase_ = phase::handling;
  answer_ = std::move(answer);
  finish();
}

void session::refuse_framing(refusal_id code) {
  then_ = after_response::close;
  input_abandoned_ = true;
  refuse(problem(code));
}

void session::answer(response given) {
  // Nobody else looks at it while the request is being handled.
  answer_ = std::move(given);
  if (thread_->is_current()) {
    finish();
    return;
  }
  thread_->post([self = shared_from_this()] { self->finish(); });
}

response_frame session::frame() const {
  return {.date = thread_->date(), .then = then_, .version_1_0 = version_1_0_};
}

void session::finish() {
  if (phase_ != phase::handling) {
    return;
  }
  body_memory_.reset();
  repair_text_body(answer_);
  if (!is_sendable(answer_)) {
    answer_ = internal_error();
    thread_->shared().figures.handler_failures.fetch_add(1, std::memory_order_relaxed);
  }
  if (thread_->shared().stopping) {
    then_ = after_response::close;
  }
  // A peer's connection carries the requests of many clients, and the peer delays each itself.
  if (!thread_->shared().stopping && !thread_->shared().options.peer_key &&
      retry_wait_.holds_back(answer_, std::chrono::steady_clock::now())) {
    hold_back();
    return;
  }
  write_answer();
}

void session::hold_back() {
  phase_ = phase::holding_back;
  if (!reading_ && in_.unread().empty()) {
    if (in_.memory() > kHeadBuffer) {
      in_ = {};  // thousands may wait
    }
    read();  // a client that leaves must not count against the connection limit
  }
  holding_back_ =
      std::make_unique<boost::asio::steady_timer>(thread_->context(), retry_wait_.end());
  holding_back_->async_wait([self = shared_from_this()](error_code ec) {
    if (!ec && self->phase_ == phase::holding_back) {
      extend_retry_after(self->answer_);
      self->retry_wait_.begin(self->answer_, std::chrono::steady_clock::now());
      self->write_answer();
    }
  });
}

void session::write_answer() {
  holding_back_ = nullptr;
  phase_ = phase::writing;
  out_.clear();
  append_head(out_, answer_, frame());
  body_written_ = 0;
  if (head_only_ || is_bodiless(answer_.status)) {
    body_written_ = answer_.content().size();
  } else if (answer_.content().size() <= copied_body_max()) {
    out_ += answer_.content();
    body_written_ = answer_.content().size();
  }
  write_next_piece();
}

void session::write_next_piece() {
  set_deadline(thread_->shared().options.write_deadline);
  auto const piece = std::min(answer_.content().size() - body_written_, kPiece);
  auto const body = boost::asio::buffer(answer_.content().data() + body_written_, piece);
  body_written_ += piece;
  write_all({boost::asio::buffer(out_), body});
}

void session::on_written(error_code ec) {
  if (ec) {
    close();
    return;
  }
  switch (phase_) {
    case phase::inviting:
      phase_ = phase::reading_body;
      set_deadline(thread_->shared().options.body_deadline);
      read();
      break;
    case phase::writing:
      out_.clear();
      if (body_written_ < answer_.content().size()) {
        write_next_piece();
      } else {
        on_response_written();
      }
      break;
    case phase::streaming:
      deadline_.reset();
      go_on_streaming(stream_->on_written(out_, std::chrono::steady_clock::now()));
      break;
    default:
      break;
  }
}

void session::on_response_written() {
  answer_ = {};
  if (then_ == after_response::keep_alive) {
    next_request();
  } else if (input_abandoned_) {
    linger();
  } else {
    close();
  }
}

// Closing while input is unread resets the connection, and the peer may never see the answer.
void session::linger() {
  phase_ = phase::lingering;
  set_deadline(kLinger);
  end_writing();
  in_.clear();
  read();
}

void session::on_sweep(moment now) {
  if (deadline_ && now >= *deadline_) {
    expire();
    return;
  }
  if (phase_ == phase::streaming) {
    go_on_streaming(stream_->on_sweep(out_, now, thread_->shared().options.stream_heartbeat));
  } else if (phase_ == phase::talking) {
    auto const kept = talker_;  // it may end
    kept->on_sweep(now);
  }
}

void session::expire() {
  if (phase_ == phase::reading_head || phase_ == phase::reading_body) {
    refuse_framing(refusal_code::request_timeout);
  } else {
    close();
  }
}

void session::on_stop() {
  switch (phase_) {
    case phase::opening:
    case phase::idle:
    case phase::reading_head:
    case phase::lingering:
      close();
      break;
    case phase::streaming:
      stream_->end();
      break;
    case phase::talking:
      talker_->stop();
      break;
    case phase::holding_back:
      then_ = after_response::close;
      write_answer();
      break;
    default:
      break;
  }
}

void session::close() {
  if (phase_ == phase::closed) {
    return;
  }
  holding_back_ = nullptr;
  auto& shared = thread_->shared();
  phase_ = phase::closed;
  deadline_.reset();
  body_memory_.reset();
  close_transport();
  thread_->remove(*this);
  stream_ = nullptr;
  if (auto const talking = std::exchange(talker_, nullptr)) {
    talking->cut();
    shared.figures.streams_open.fetch_sub(1, std::memory_order_relaxed);
  }
  shared.figures.connections_open.fetch_sub(1);
  if (shared.stopping) {
    auto const guard = std::lock_guard{shared.drained_mutex};
    shared.drained.notify_all();
  }
}

void session::set_deadline(milliseconds from_now) {
  deadline_ = now_to_a_tick() + from_now;
}

}  // namespace chepiao::http
