#pragma once

namespace chepiao::outbound {

// A switch that keeps the whole process from sending anything: while one exists, every dialer
// refuses every call with no_answer::not_allowed. Any thread.
class sending_block {
 public:
  sending_block();
  ~sending_block();
  sending_block(sending_block const&) = delete;
  sending_block& operator=(sending_block const&) = delete;

  // For the senders that use no dialer.
  static bool is_active();
};

}  // namespace chepiao::outbound
