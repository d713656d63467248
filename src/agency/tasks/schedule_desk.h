#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/publication.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/runtime/cron.h"

namespace chepiao {
class cipher;
}

namespace chepiao::bureau {

class reading_room;
class schedule_runner;
class writer;

// What becomes of a time that came more than a minute ago, while the bureau did not run.
enum class misfire : std::uint8_t {
  skip,      // nothing
  run_once,  // one task makes up for all of them
  run_all,   // a task for each, of the last day
};

struct schedule {
  std::uint64_t id = 0;  // 0: a new one
  account_id user{};
  std::string name{};   // at most 100 bytes
  std::string times{};  // as cron writes them, or one instant in RFC 3339
  std::string zone = "Asia/Shanghai";
  misfire when_late{};
  bool is_on = true;
  std::string order{};  // JSON for schedule_clerk, kept sealed; at most kInlineMax bytes
};

struct schedule_row {
  schedule what{};
  std::optional<instant> next_at{};  // nothing: never again
  std::optional<instant> last_at{};  // the time that was due last
  agency::task_id last_task{};       // 0: it was refused, or there was none
  std::string last_refusal{};        // its code

  // Whether the last time passed while the server was down, and was not made up for.
  bool was_missed() const {
    return last_at && last_task == agency::task_id{} && last_refusal.empty();
  }
};

// Makes a task of a schedule when its time has come: offices, rights and price as they are then.
// Its source and request id are set afterwards. Runs on the writer's thread: must not block for
// long or throw.
class schedule_clerk {
 public:
  virtual ~schedule_clerk() = default;
  virtual result<publication> draw_up(schedule const&, instant due) = 0;
};

// Tasks that publish themselves: each time of a schedule makes one task, never two. Any thread;
// what returns a value reads the disk.
class schedule_desk {
 public:
  schedule_desk(writer&, schedule_runner&, reading_room&, cipher const&, time_zones const&);

  // Tells its id; of a new one that is as another one of this user, that one's. Refusals:
  // invalid_field (name, times, zone, order), not_found (no such schedule of this user),
  // too_many_waiting (they have 200).
  void put(schedule, told<std::uint64_t>);
  void drop(account_id, std::uint64_t id, told<void>);  // not_found

  std::vector<schedule_row> list(account_id) const;

 private:
  writer& writer_;
  schedule_runner& runner_;
  reading_room& room_;
  cipher const& seal_;
  time_zones const& zones_;
};

}  // namespace chepiao::bureau
