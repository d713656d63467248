#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "agency/tasks/callback_desk.h"
#include "agency/tasks/inbox.h"
#include "agency/tasks/writer.h"
#include "platform/crypto/cipher.h"
#include "platform/http_client/caller.h"

namespace chepiao::bureau {

// "https://host/path" of "https://host/path?query": whose health is kept.
std::string endpoint_of(std::string_view url);

// Sends what is due, a few at a time and of each user, and writes down what came of it.
class callback_sender final : public chore {
 public:
  struct parts {
    cipher const& seal;
    outbound::caller& caller;
    callback_signer& signer;
  };
  callback_sender(writer&, parts);
  ~callback_sender() override;

  // The writer's thread. Something of this user is due then.
  void note(account_id, instant due);
  // Looks for what waits of all users, or of one.
  void find_all();
  void find(account_id);

  std::optional<instant> next_due() const override;
  void look(instant now) override;

 private:
  using outcome = std::expected<outbound::answer, outbound::no_answer>;
  struct letter {
    agency::task_id task{};
    account_id user{};
    std::string url;
    std::uint64_t credential = 0;
    std::uint32_t round = 0;     // attempts since it was last begun anew
    std::uint32_t attempts = 0;  // all of them
  };
  // What is left of the sender when answers come after its end.
  struct doorstep {
    std::mutex mutex;
    callback_sender* sender = nullptr;
  };

  void send_of(account_id, instant now);
  void send(letter, instant now);
  callback_note note_of(letter const&);
  void on_outcome(letter, outcome);
  void write_down(letter const&, outcome const&, instant now);
  void note_attempt(letter const&, int status, std::string_view said, instant now);
  void postpone(letter const&, instant until);
  void finish(letter const&, callback_state);
  void judge_endpoint(letter const&, bool is_gone, instant now);
  bool is_first_of_all(letter const&);
  void disable(letter const&, std::string const& endpoint, instant now);
  bool is_disabled(letter const&);
  void done_with(letter const&);

  writer& writer_;
  parts given_;
  inbox inbox_;
  std::shared_ptr<doorstep> door_ = std::make_shared<doorstep>();
  std::map<account_id, instant> due_;  // of users with something to send
  std::map<account_id, std::set<agency::task_id>> under_way_;
  std::size_t under_way_count_ = 0;
};

}  // namespace chepiao::bureau
