#include "server/console/sales.h"

#include <algorithm>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "retail/waiting_room/sale_gate.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/common/sale_text.h"
#include "server/v1/sales.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kSaleWordMax = std::size_t{64};
constexpr auto kNamedMax = std::size_t{200};

result<instant> read_time(json_fields const& fields, std::string_view name) {
  auto const at = parse_rfc3339(TRY(fields.text(name, kSaleWordMax)));
  if (!at) return refuse(refusal_code::invalid_field, fields.path_of(name));
  return *at;
}

result<service_day> read_day(json_fields const& fields, std::string_view name) {
  auto const day = parse_service_day(TRY(fields.text(name, kSaleWordMax)));
  if (!day) return refuse(refusal_code::invalid_field, fields.path_of(name));
  return *day;
}

result<std::vector<std::string>> read_names(json_fields const& fields, std::string_view name) {
  auto out = std::vector<std::string>{};
  if (!fields.has(name)) {
    return out;
  }
  auto const* list = TRY(fields.list(name, 1, kNamedMax));
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const* text = (*list)[i].if_string();
    if (text == nullptr) {
      return refuse(refusal_code::invalid_field, path_in(fields.path_of(name), i));
    }
    out.emplace_back(*text);
  }
  return out;
}

bool has_any(std::vector<std::string> const& names, std::vector<std::string> const& of) {
  return std::ranges::find_first_of(of, names) != of.end();
}

// People get on there.
bool boards_at(timetable const& schedule,
               service const& run,
               std::vector<std::string> const& codes) {
  return std::ranges::any_of(run.calls, [&](auto const& c) {
    return c.boards && std::ranges::find(codes, schedule.find(c.at)->code) != codes.end();
  });
}

// Those that have one of the numbers, or call at one of the stations; none: all. Each name must
// mean something.
result<std::vector<service_id>> read_services(timetable const& schedule,
                                              json_fields const& fields) {
  auto const numbers = TRY(read_names(fields, "services"));
  auto const stations = TRY(read_names(fields, "stations"));
  auto out = std::vector<service_id>{};
  if (numbers.empty() && stations.empty()) {
    return out;
  }
  for (auto const& run : schedule.services) {
    if (has_any(numbers, run.numbers) || boards_at(schedule, run, stations)) {
      out.push_back(run.id);
    }
  }
  if (out.empty()) {
    return refuse(refusal_code::invalid_field, numbers.empty() ? "stations" : "services");
  }
  std::ranges::sort(out);
  return out;
}

result<std::uint32_t> read_count(json_fields const& fields,
                                 std::string_view name,
                                 std::uint32_t otherwise) {
  if (!fields.has(name)) {
    return otherwise;
  }
  auto const value = TRY(fields.number(name, 0, std::numeric_limits<std::uint32_t>::max()));
  return static_cast<std::uint32_t>(value);
}

result<sale_plan> read_plan(announce_sale const& with, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"name", "first_date", "last_date", "services", "stations", "doors_at",
                   "opens_at", "ends_at", "at_once", "per_minute", "admission_seconds",
                   "account_age_hours", "entries_max"}));
  auto plan = sale_plan{};
  plan.name = std::string{TRY(fields.text("name", kSaleNameBytesMax))};
  plan.first_day = TRY(read_day(fields, "first_date"));
  plan.last_day = TRY(read_day(fields, "last_date"));
  plan.services = TRY(read_services(with.schedule, fields));
  plan.doors_at = TRY(read_time(fields, "doors_at"));
  plan.opens_at = TRY(read_time(fields, "opens_at"));
  plan.ends_at = TRY(read_time(fields, "ends_at"));
  plan.at_once = TRY(read_count(fields, "at_once", plan.at_once));
  plan.per_minute = TRY(read_count(fields, "per_minute", plan.per_minute));
  plan.entries_max = TRY(read_count(fields, "entries_max", plan.entries_max));
  plan.admission_time = seconds{TRY(read_count(
      fields, "admission_seconds", static_cast<std::uint32_t>(plan.admission_time.count())))};
  plan.account_age_min = std::chrono::hours{TRY(read_count(fields, "account_age_hours", 0))};
  return plan;
}

void tell(watch_sale const& with, sale_id id, int status, reply_to const& reply) {
  auto const sale = with.hall.find(id);
  if (!sale) {
    return reply->respond(refused(sale.error()));
  }
  auto out = std::string{};
  append_sale(out, with.schedule, *sale, with.time.now());
  reply->respond(private_json(status, std::move(out)));
}

struct pace_wish {
  sale_id sale{};
  std::uint32_t per_minute = 0;
};

result<pace_wish> read_pace(http::request const& request) {
  auto const sale = TRY(v1::sale_in(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"per_minute"}));
  auto const pace = TRY(fields.number("per_minute", 0, kPaceMax));
  return pace_wish{.sale = sale, .per_minute = static_cast<std::uint32_t>(pace)};
}

}  // namespace

std::string seen_sale(watch_sale const& with, http::request const& request) {
  auto const id = v1::sale_in(request);
  auto const sale = id ? with.hall.find(*id) : refuse(refusal_code::unknown_sale);
  auto out = std::string{};
  if (sale) {
    append_sale(out, with.schedule, *sale, with.time.now());
  }
  return out;
}

// It is in the record first: whoever is refused by the engine is told, and the sale has ended.
void announce_sale::operator()(http::request const& request, reply_to reply) const {
  auto plan = read_plan(*this, request);
  if (!plan) {
    return reply->respond(refused(plan.error()));
  }
  hall.announce(
      std::move(*plan), [with = *this, reply = std::move(reply)](result<sale_id> made) mutable {
        if (!made) {
          return reply->respond(refused(made.error()));
        }
        shut_gate(with.sales, with.hall.find(*made).value(),
                  [with, id = *made, reply = std::move(reply)](result<void> done) mutable {
                    if (done) {
                      return tell(with, id, 201, reply);
                    }
                    with.hall.end(id, [why = done.error(), reply = std::move(reply)](result<void>) {
                      reply->respond(refused(why));
                    });
                  });
      });
}

void change_sale_pace::operator()(http::request const& request, reply_to reply) const {
  auto const wish = read_pace(request);
  if (!wish) {
    return reply->respond(refused(wish.error()));
  }
  hall.change_pace(wish->sale, wish->per_minute,
                   [with = *this, id = wish->sale, reply = std::move(reply)](result<void> done) {
                     done ? tell(with, id, 200, reply) : reply->respond(refused(done.error()));
                   });
}

void end_sale::operator()(http::request const& request, reply_to reply) const {
  auto const id = v1::sale_in(request);
  if (!id) {
    return reply->respond(refused(id.error()));
  }
  hall.end(*id, [with = *this, id = *id, reply = std::move(reply)](result<void> ended) mutable {
    if (!ended) {
      return reply->respond(refused(ended.error()));
    }
    open_gate(with.sales, id, [with, id, reply = std::move(reply)](result<void> done) {
      // Of a sale that was over the engine knows nothing any more.
      done || done.error().code == refusal_code::unknown_sale
          ? tell(with, id, 200, reply)
          : reply->respond(refused(done.error()));
    });
  });
}

route_table sale_routes(timetable const& schedule,
                        pipeline& sales,
                        waiting_hall& rooms,
                        clock& time) {
  auto const sale = watch_sale{schedule, sales, rooms, time};
  auto const audit = audit_rule{audit_mode::with_response, std::bind_front(seen_sale, sale)};
  return {
      {"POST",
       "/api/v1/admin/sales",
       {.access = needs("announceSale"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       announce_sale{sale},
       kBodyBytesMax},
      {"POST",
       "/api/v1/admin/sales/{id}/pace",
       {.access = needs("changeSalePace"), .priority = urgency::money, .audit = audit},
       change_sale_pace{sale},
       kBodyBytesMax},
      {"POST",
       "/api/v1/admin/sales/{id}/end",
       {.access = needs("endSale"), .priority = urgency::money, .audit = audit},
       end_sale{sale}},
  };
}

}  // namespace chepiao::api::admin
