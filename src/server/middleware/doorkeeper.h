#pragma once

#include <optional>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "retail/waiting_room/admission_seal.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/event/event.h"

namespace chepiao::api {

// Stands before what a sale with a waiting room sells, and turns away who was not let in before
// that costs anything.
struct doorkeeper {
  timetable const& schedule;
  waiting_hall const& hall;
  admission_seal const& seal;
  clock const& time;

  // What the header `Admission` shows, for the engine, which lets nobody use it twice; nothing
  // where no waiting room is asked for it. Refusals: waiting_room (nothing shown),
  // admission_invalid (not ours, another's, too old, of another sale).
  result<std::optional<hall_admission>> check(account_id,
                                              http::request const&,
                                              std::vector<departure_id> const& wanted) const;
};

}  // namespace chepiao::api
