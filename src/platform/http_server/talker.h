#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "platform/http_server/io_thread.h"
#include "platform/http_server/talk.h"
#include "platform/http_server/text_wire.h"

namespace chepiao::http {

// Leads a conversation over a connection, from its greeting to its end.
//
//   opening -> listening -> thinking -> saying -> listening ...
//                  |                       '-> ending -> over
//                  '-> ending -> over
//
// On the connection's io_thread, except answer().
class talker : public std::enable_shared_from_this<talker> {
 public:
  // `ended` is called once, unless cut() comes first.
  talker(std::shared_ptr<io_thread>,
         std::unique_ptr<text_wire>,
         talk,
         std::move_only_function<void()> ended);

  void start();
  void on_sweep(moment now);
  // Ends it; an answer that is under way is still given.
  void stop();
  // At once, and drops all that it was given.
  void cut();

  // To what was heard last. Any thread.
  void answer(talk::answer);

 private:
  using error_code = boost::system::error_code;
  enum class phase : std::uint8_t { opening, listening, thinking, saying, ending, over };

  void listen(milliseconds patience);
  void on_opened(error_code);
  void on_heard(error_code, std::string text);
  void say(talk::answer);
  void on_said(error_code);
  void end();
  void finish();

  void set_deadline(milliseconds from_now);

  std::shared_ptr<io_thread> const thread_;
  std::unique_ptr<text_wire> const wire_;
  talk with_;
  std::move_only_function<void()> ended_;
  phase phase_ = phase::opening;
  std::optional<moment> deadline_;
  bool is_last_ = false;
};

}  // namespace chepiao::http
