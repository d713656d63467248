#pragma once

#include <deque>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "notify/push/notifier.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::channels::test {

using outcome = std::expected<outbound::answer, outbound::no_answer>;

inline outcome saying(std::string body, int status = 200) {
  return outbound::answer{.status = status, .headers = {}, .body = std::move(body)};
}

// Answers at once as it was told, the last answer for good; or keeps the calls until it is asked
// to.
class scripted_caller final : public outbound::caller {
 public:
  explicit scripted_caller(std::deque<outcome> answers = {}) : answers_{std::move(answers)} {}

  void send(outbound::call asked, on_answer tell) override {
    calls.push_back(std::move(asked));
    if (is_silent) {
      waiting.push_back(std::move(tell));
    } else {
      tell(next());
    }
  }
  void answer_with(std::deque<outcome> answers) { answers_ = std::move(answers); }
  void answer_all() {
    for (auto& tell : std::exchange(waiting, {})) {
      tell(next());
    }
  }

  std::vector<outbound::call> calls;
  std::vector<on_answer> waiting;
  bool is_silent = false;

 private:
  outcome next() {
    auto now = answers_.front();
    if (answers_.size() > 1) {
      answers_.pop_front();
    }
    return now;
  }

  std::deque<outcome> answers_;
};

// All that a notifier needs, and nothing of it real but the disk.
struct world {
  chepiao::test::temporary_folder folder;
  scripted_caller calls{};
  system_io files;
  chepiao::test::manual_clock time{};
  chepiao::test::seeded_rng chance{7};

  notifier::parts parts() {
    return {.folder = folder.path(),
            .calls = calls,
            .mail_way = nullptr,
            .files = files,
            .time = time,
            .chance = chance};
  }
};

inline channel_settings some_ntfy(std::string name = "phone") {
  return {.name = std::move(name), .kind = "ntfy", .with = {{"topic", "tickets-5f1c"}}};
}

inline outcome ntfy_takes_it() {
  return saying(R"({"id":"x","event":"message"})");
}

inline notice some_order() {
  return {.what = event::ordered,
          .facts = {{"journey", "G1 北京南 → 上海虹桥"}, {"order", "E1"}, {"until", "21:10"}}};
}

}  // namespace chepiao::channels::test
