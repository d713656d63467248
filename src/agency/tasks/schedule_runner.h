#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "agency/tasks/inbox.h"
#include "agency/tasks/publisher.h"
#include "agency/tasks/schedule_desk.h"
#include "agency/tasks/writer.h"
#include "platform/base/clock.h"
#include "platform/crypto/cipher.h"

namespace chepiao::bureau {

// The first time of the schedule after this moment; nothing: there is none.
std::optional<instant> next_time(schedule const&, instant after, time_zones const&);

// One line of the table schedules, opened; `kScheduleColumns` names what it reads.
extern std::string_view const kScheduleColumns;
schedule_row schedule_in(sql::statement const&, cipher const&);
std::vector<std::byte> sealed_order(schedule const&, cipher const&);

// Publishes the tasks of schedules at their times. A time is ticked off only after its task is
// durable, and names the task's request: should the program die in between, the task is found
// again.
class schedule_runner final : public chore {
 public:
  struct parts {
    cipher const& seal;
    schedule_clerk& clerk;
    time_zones const& zones;
    clock const& time;
  };
  schedule_runner(writer&, publisher&, parts);

  void find_next();  // the writer's thread; after any change

  std::optional<instant> next_due() const override;
  void look(instant now) override;

 private:
  void run(schedule_row const&, instant now);
  result<agency::accepted_task> publish(schedule const&, instant due);

  writer& writer_;
  publisher& publisher_;
  parts given_;
  inbox inbox_;
  std::optional<instant> next_;
};

}  // namespace chepiao::bureau
