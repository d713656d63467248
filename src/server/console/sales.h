#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "platform/base/clock.h"
#include "platform/http_server/server.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/pipeline/pipeline.h"
#include "server/middleware/route.h"

// Staff announces sales with a waiting room, and watches over them.

namespace chepiao::api::admin {

struct watch_sale {
  timetable const& schedule;
  pipeline& sales;
  waiting_hall& hall;
  clock const& time;
};

// As everybody sees it, for the logbook; empty when there is none such.
std::string seen_sale(watch_sale const&, http::request const&);

// Asked twice it is refused the second time: the departures have their sale.
struct announce_sale : watch_sale {
  void operator()(http::request const&, reply_to) const;
};

struct change_sale_pace : watch_sale {
  void operator()(http::request const&, reply_to) const;
};

// Everybody may buy from now on.
struct end_sale : watch_sale {
  void operator()(http::request const&, reply_to) const;
};

route_table sale_routes(timetable const&, pipeline&, waiting_hall&, clock&);

}  // namespace chepiao::api::admin
