#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "agency/tasks/disruption_row.h"
#include "agency/tasks/page.h"
#include "agency/tasks/task_row.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/http_client/caller.h"

namespace chepiao::bureau {

class callback_sender;
class reading_room;
class writer;

// What an endpoint is told when a task has ended, or of a disruption.
struct callback_note {
  std::string id{};  // "cb-17", the same for every attempt
  std::string url{};
  std::uint64_t credential = 0;  // as it was published with
  task_row task{};
  std::string result{};  // the beginning of it, at most kInlineMax bytes
  bool is_whole = true;  // that is all of it; false also when it was damaged
  std::string error{};
  std::optional<disruption_row> disruption{};  // then there is no task
};

// Writes and signs the request; made anew for every attempt. Runs on the writer's thread: must not
// block for long or throw. A refusal means that it cannot be signed (the credential is gone, say):
// it is given up.
class callback_signer {
 public:
  virtual ~callback_signer() = default;
  virtual result<outbound::call> sign(callback_note const&, instant now) = 0;
};

enum class callback_state : std::uint8_t {
  waiting,  // for its first or next attempt
  delivered,
  given_up,  // after the last attempt
  stopped,   // its endpoint is disabled
};

struct callback_row {
  agency::task_id task{};
  account_id user{};
  std::string url{};
  callback_state state{};
  std::uint32_t attempts = 0;  // all of them
  instant created_at{};
  std::optional<instant> next_at{};
  std::optional<int> last_status{};  // of the newest attempt; 0: no answer
};

struct callback_attempt_row {
  std::uint32_t number = 0;  // from 1
  instant at{};
  int status = 0;      // of the answer; 0: there was none
  std::string said{};  // the beginning of its body, or why there was none
};

// An address that failed lately; others are not listed.
struct endpoint_row {
  account_id user{};
  std::string url{};  // without its query
  instant failing_since{};
  std::optional<instant> disabled_at{};
};

struct callback_filter {
  std::vector<account_id> users{};
  std::optional<callback_state> state{};
  std::optional<bool> is_of_disruption{};
};

// Callbacks and what became of them. Any thread; what returns a value reads the disk.
//
// An attempt counts as delivered with any 2xx. Others follow after 5 s, 5 min, 30 min, 2 h, 5 h, 10
// h and 10 h, later if the endpoint says so (Retry-After). One that answers 410, or fails for five
// days, is disabled and its owner told. At least once: after a crash perhaps once more.
class callback_desk {
 public:
  callback_desk(writer&, callback_sender&, reading_room&);

  page<callback_row> list(callback_filter const&, page_place) const;
  std::optional<callback_row> find(agency::task_id) const;
  std::vector<callback_attempt_row> attempts(agency::task_id) const;  // oldest first, at most 1000
  // Of these users, or of everybody if there are none. At most 1000.
  std::vector<endpoint_row> endpoints(std::vector<account_id> const&) const;

  // Sends it again, whatever became of it. Refusals: unknown_message, not_allowed (its endpoint is
  // disabled).
  void replay(agency::task_id, told<void>);
  // All of the user's that were not delivered, of tasks that ended within these times; tells how
  // many.
  void replay(account_id, instant from, instant until, told<std::uint64_t>);
  // Gives the endpoint another chance; what was stopped is to be replayed.
  void enable(account_id, std::string url, told<void>);

 private:
  writer& writer_;
  callback_sender& sender_;
  reading_room& room_;
};

}  // namespace chepiao::bureau
