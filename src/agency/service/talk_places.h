#pragma once

#include <memory>
#include <mutex>
#include <set>
#include <utility>

#include "platform/base/ids.h"

namespace chepiao::api::cloud {

// So many conversations with the host an account may have at a time. Any thread.
class talk_places : public std::enable_shared_from_this<talk_places> {
 public:
  static constexpr auto kMost = 16;

  // Free again when it goes.
  class place {
   public:
    place(std::shared_ptr<talk_places> of, account_id who, int number)
        : of_{std::move(of)}, who_{who}, number_{number} {}
    ~place() { of_->leave(who_, number_); }
    place(place const&) = delete;
    place& operator=(place const&) = delete;

    int number() const { return number_; }  // from 1; no other one of the account has it

   private:
    std::shared_ptr<talk_places> of_;
    account_id who_;
    int number_;
  };
  // Null when all are taken.
  std::unique_ptr<place const> take(account_id);

 private:
  void leave(account_id, int number);

  std::mutex mutex_;
  std::set<std::pair<account_id, int>> taken_;
};

}  // namespace chepiao::api::cloud
