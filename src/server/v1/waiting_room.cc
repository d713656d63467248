#include "server/v1/waiting_room.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/timetable/lines.h"
#include "contract/waiting_room.h"
#include "identity/accounts/identity.h"
#include "platform/text/hex.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "retail/waiting_room/admission_seal.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kSaleRecordBytesMax = std::size_t{512} * 1024;
constexpr auto kSaleServicesShownMax = std::size_t{20};

std::string_view sale_phase(known_sale const& sale, instant now) {
  if (sale.line.is_ended || now >= sale.plan.ends_at) {
    return "over";
  }
  if (sale.line.is_drawn) {
    return "open";
  }
  return now >= sale.plan.doors_at ? "gathering" : "announced";
}

std::string_view sale_entry_status(my_place const& mine, instant now) {
  if (mine.place == 0) {
    return "gathering";
  }
  if (!mine.let_in_at) {
    return "waiting";
  }
  return now < *mine.good_until ? "admitted" : "passed";
}

using sale_entry = with_headers<contract::Entry>;

sale_entry sale_entry_json(request_context const& c, sale_id sale, my_place const& mine) {
  auto const whole_seconds = [](auto time) { return std::chrono::ceil<seconds>(time).count(); };
  auto out = contract::Entry{.status = sale_entry_status(mine, c.time.now()),
                             .person = {},
                             .place = mine.place,
                             .ahead = mine.ahead,
                             .wait_seconds = mine.wait.transform(whole_seconds),
                             .let_in_at = c.local(mine.let_in_at),
                             .admission_ends_at = c.local(mine.good_until),
                             .ask_after_ms = mine.ask_after.count()};
  append_hex(out.person, std::to_underlying(mine.who));
  if (out.status == "admitted") {
    out.admission = c.admissions.token_of(
        c.caller, {.sale = sale, .place = mine.place, .good_until = *mine.good_until});
  }
  return {std::move(out), {{"Retry-After", std::to_string(whole_seconds(mine.ask_after))}}};
}

result<contract::Sales> list_sales(request_context const& c,
                                   contract::ListSalesQuery const& query) {
  auto all = c.waiting_rooms.sales();
  if (query.departure_id) {
    auto const departure = parse_departure_id(*query.departure_id);
    if (!departure) return refuse(refusal_code::unknown_departure, "departure_id");
    std::erase_if(all,
                  [&](auto const& each) { return !covers(each.plan, c.schedule, *departure); });
  }
  return contract::Sales{
      contract::list_of(all, [&](auto const& each) { return sale_json(c, each); })};
}

result<sale_entry> get_sale_entry(request_context const& c) {
  auto const id = TRY(sale_id_in_path(c));
  return sale_entry_json(c, id, TRY(c.waiting_rooms.find(id, c.caller)));
}

async_result<sale_entry> join_sale_queue(request_context const& c, sale_id id) {
  auto const enter = [&](auto done) { c.waiting_rooms.enter(id, c.caller, std::move(done)); };
  return async_result<my_place>::from(enter).then(
      [&c, id](my_place const& mine) -> result<sale_entry> {
        return sale_entry_json(c, id, mine);
      });
}

// Whoever has entered already gets the same place.
async_result<sale_entry> enter_sale(request_context const& c) {
  auto const id = TRY(sale_id_in_path(c));
  auto const age_min = TRY(c.waiting_rooms.find(id)).plan.account_age_min;
  if (age_min == seconds{0} || c.waiting_rooms.find(id, c.caller)) return join_sale_queue(c, id);
  return c.run_on(pool_name::readers, [&c, id, age_min]() -> async_result<sale_entry> {
    auto const joined = c.accounts.joined_at(c.caller);
    if (!joined || *joined + age_min > c.time.now()) {
      return refuse(refusal_code::not_allowed, "account_age_hours");
    }
    return join_sale_queue(c, id);
  });
}

result<http::response> get_sale_record(request_context const& c,
                                       result<contract::GetSaleRecordQuery> const& input,
                                       hall_records const& records) {
  auto const id = TRY(sale_id_in_path(c));
  TRY(c.waiting_rooms.find(id));
  auto page = TRY(input).after.as<std::uint32_t>();  // becomes the last page that was read
  auto out = private_json(200, records.read_after(id, page, kSaleRecordBytesMax));
  out.content_type = "text/plain; charset=utf-8";
  out.headers.emplace_back("X-Last-Page", std::to_string(page));
  return out;
}

}  // namespace

result<sale_id> sale_id_in_path(public_context const& c) {
  auto const number = parse_integer<std::uint64_t>(c.path());
  if (!number) return refuse(refusal_code::unknown_sale);
  return sale_id{*number};
}

contract::Sale sale_json(public_context const& c, known_sale const& sale) {
  auto const& plan = sale.plan;
  auto const train_number = [&](service_id id) {
    auto const* run = c.schedule.find(id);
    return run == nullptr ? "" : passenger_title(c.schedule, run->id, run->numbers.front());
  };
  auto const shown =
      std::span{plan.services}.first(std::min(plan.services.size(), kSaleServicesShownMax));
  return {.sale_id = std::to_string(std::to_underlying(sale.id)),
          .name = plan.name,
          .phase = sale_phase(sale, c.time.now()),
          .first_date = plan.first_day,
          .last_date = plan.last_day,
          .services = contract::list_of(shown, train_number),
          .services_total = contract::only_if(!plan.services.empty(), plan.services.size()),
          .doors_at = c.local(plan.doors_at),
          .opens_at = c.local(plan.opens_at),
          .ends_at = c.local(plan.ends_at),
          .at_once = plan.at_once,
          .per_minute = sale.line.per_minute,
          .admission_seconds = plan.admission_time.count(),
          .account_age_hours = plan.account_age_min / std::chrono::hours{1},
          .entered = sale.line.entered,
          .let_in = sale.line.let_in,
          .commitment = to_hex(sale.commitment)};
}

void add_waiting_room_endpoints(endpoint_table& table, hall_records const& records) {
  // The first two are never shed: they are answered from memory, and needed most in a rush.
  table.add<op::listSales>(list_sales);
  table.add<op::getEntry>(get_sale_entry);
  table.add<op::enterSale>(enter_sale);
  table.add<op::getSaleRecord>(
      [&records](request_context const& c, result<contract::GetSaleRecordQuery> const& input) {
        return get_sale_record(c, input, records);
      });
}

}  // namespace chepiao::api::v1
