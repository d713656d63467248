#pragma once

#include <memory>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "retail/waiting_room/admission_seal.h"
#include "retail/waiting_room/waiting_hall.h"
#include "server/middleware/route.h"

// Sales with a waiting room, for those who wait. Asked by a hundred thousand people in turns: all
// but the record is answered from memory.

namespace chepiao::api::v1 {

struct list_sales {
  timetable const& schedule;
  waiting_hall const& hall;
  clock const& time;
  result<http::response> operator()(http::request const&) const;
};

// My place in a sale.
struct get_entry {
  timetable const& schedule;
  identity const& people;
  waiting_hall const& hall;
  admission_seal const& seal;
  clock const& time;
  result<http::response> operator()(http::request const&) const;
};

// Come in. Who did already is told the same place.
struct enter_sale {
  get_entry entry;
  waiting_hall& hall;
  worker_pool& readers;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

// What the order can be checked with, some pages at a time.
struct get_sale_record {
  waiting_hall const& hall;
  hall_records const& records;
  worker_pool& readers;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

// The sale that a path names. Refusal: unknown_sale.
result<sale_id> sale_in(http::request const&);

struct waiting_room_dependencies {
  timetable const& schedule;
  identity& accounts;
  waiting_hall& rooms;
  hall_records const& room_records;
  admission_seal const& admissions;
  worker_pool& readers;
  clock& time;
};
route_table waiting_room_routes(waiting_room_dependencies const&);

}  // namespace chepiao::api::v1
