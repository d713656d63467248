#pragma once

#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "notify/outbox/letter.h"

namespace chepiao::test {

// Keeps what is written.
class post_box final : public outbound::letter_box {
 public:
  void post(outbound::letter written, std::move_only_function<void(result<void>)> told) override {
    {
      auto const guard = std::lock_guard{mutex_};
      letters_.push_back(std::move(written));
    }
    told({});
  }

  std::vector<outbound::letter> letters() const {
    auto const guard = std::lock_guard{mutex_};
    return letters_;
  }

 private:
  mutable std::mutex mutex_;
  std::vector<outbound::letter> letters_;
};

// What is behind the '#' of a letter's link.
inline std::string token_in(outbound::letter const& written) {
  auto const& link = written.facts.at("link");
  return link.substr(link.find('#') + 1);
}

}  // namespace chepiao::test
