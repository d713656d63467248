#include <utility>

#include "platform/base/lease_deadline.h"
#include "platform/http_server/exchange.h"
#include "platform/http_server/session.h"
#include "platform/http_server/sse_stream.h"
#include "platform/http_server/web_socket.h"

// What a connection becomes that has no more requests: a stream of events, or a conversation.

namespace chepiao::http {

std::shared_ptr<event_stream> session::begin_stream() {
  auto& shared = thread_->shared();
  if (!count_up(shared.figures.streams_open, shared.options.streams_max)) {
    answer(problem(refusal_code::too_many_streams));
    return nullptr;
  }
  auto stream = std::make_shared<sse_stream>(weak_from_this(), shared.options.stream_buffer_max);
  auto writer = std::make_unique<stream_writer>(stream, shared.figures.streams_open);
  thread_->post([self = shared_from_this(), writer = std::move(writer)]() mutable {
    self->start_streaming(std::move(writer));
  });
  return {stream.get(), [stream](event_stream*) { stream->close(); }};
}

void session::start_streaming(std::unique_ptr<stream_writer> stream) {
  if (phase_ != phase::handling) {
    return;
  }
  phase_ = phase::streaming;
  stream_ = std::move(stream);
  if (head_only_ || thread_->shared().stopping) {
    stream_->end();
  }
  out_.clear();
  append_stream_head(out_, thread_->date());
  go_on_streaming(stream_writer::next::write);
  read();
}

void session::converse(request const& asked, talk with) {
  auto const key = web_socket_key(asked);
  if (!key) {
    auto plain = problem(refusal_code::bad_framing);
    plain.headers.emplace_back("Sec-WebSocket-Version", "13");
    answer(std::move(plain));
    return;
  }
  auto how = speech{.key = *key, .protocol = with.protocol, .text_max = with.text_max};
  thread_->post([self = shared_from_this(), how = std::move(how),
                 with = std::move(with)]() mutable { self->start_talking(how, std::move(with)); });
}

void session::start_talking(speech const& how, talk with) {
  if (phase_ != phase::handling) {
    return;
  }
  auto& shared = thread_->shared();
  if (version_1_0_ || !in_.unread().empty()) {  // it did not wait for the answer
    refuse_framing(refusal_code::bad_framing);
  } else if (shared.stopping) {
    refuse(problem(refusal_code::stopping));
  } else if (!count_up(shared.figures.streams_open, shared.options.streams_max)) {
    refuse(problem(refusal_code::too_many_streams));
  } else {
    talk_on(how, std::move(with));
  }
}

void session::talk_on(speech const& how, talk with) {
  phase_ = phase::talking;
  deadline_.reset();
  in_ = {};
  out_ = {};
  talker_ = std::make_shared<talker>(thread_, hand_over(how), std::move(with),
                                     [self = shared_from_this()] { self->close(); });
  talker_->start();
}

void session::stream_changed() {
  thread_->post([self = shared_from_this()] {
    if (self->phase_ == phase::streaming) {
      self->go_on_streaming(self->stream_->on_changed(self->out_));
    }
  });
}

void session::go_on_streaming(stream_writer::next next) {
  // The client of a paused leader connects again, and finds the successor if there is one.
  switch (is_paused() ? stream_writer::next::close : next) {
    case stream_writer::next::write:
      set_deadline(thread_->shared().options.write_deadline);
      write_all({boost::asio::buffer(out_), {}});
      break;
    case stream_writer::next::wait:
      break;
    case stream_writer::next::close:
      close();
      break;
  }
}

}  // namespace chepiao::http
