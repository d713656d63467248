#include <algorithm>
#include <expected>
#include <optional>
#include <set>
#include <vector>

#include <boost/json.hpp>

#include "catalog/timetable/local_dates.h"
#include "platform/text/json_text.h"
#include "server/common/dated_answer.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/questions.h"
#include "server/compat12306/ticket_row.h"
#include "server/compat12306/told.h"

// The trains of a day, with what they have left.

namespace chepiao::api::wire12306 {
namespace {

struct ticket_question {
  std::vector<station_id> from;
  std::vector<station_id> to;
  service_day day;
};

std::expected<ticket_question, std::string> read_question(dependencies const& c,
                                                          asked const& a,
                                                          instant now) {
  auto const day = parse_service_day(a["leftTicketDTO.train_date"]);
  if (!day) {
    return std::unexpected{"日期格式应为 YYYY-MM-DD"};
  }
  auto const around = [&](std::string_view station) {
    return resolve_place(c.schedule, place_around(c.schedule, station));
  };
  auto out = ticket_question{.from = around(a["leftTicketDTO.from_station"]),
                             .to = around(a["leftTicketDTO.to_station"]),
                             .day = *day};
  if (out.from.empty() || out.to.empty()) {
    return std::unexpected{std::string{kUnknownStation}};
  }
  if (*day < first_search_date(c.schedule, now)) {
    return std::unexpected{message_of(refusal_code::past_date)};
  }
  if (*day - c.schedule.today(now) >= c.limits.presale_days) {
    return std::unexpected{message_of(refusal_code::not_on_sale)};
  }
  return out;
}

// The names of the stations that rows name by code.
void append_names(std::string& out, timetable const& schedule, std::set<station_id> const& named) {
  for (auto const id : named) {
    auto const& at = *schedule.find(id);
    out += out.back() == '{' ? "" : ",";
    append_quoted(out, at.code);
    out += ':';
    append_quoted(out, at.name);
  }
}

search_answer left_tickets_of(dependencies const& c, ticket_question const& q, instant now) {
  auto rows = ticket_rows{c.rules, now, c.accounts.signature()};
  auto named = std::set<station_id>{};
  auto out = std::string{R"({"httpstatus":200,"status":true,"messages":"","data":{"result":[)"};
  auto ways = direct_journeys(c.schedule, q.from, q.to, q.day);
  auto const is_cut = cut_direct_journeys(ways, now);
  auto answer = dated_answer{c.schedule, c.limits, c.sales.seats(), c.quotas, now}.over(
      ways, [&](direct_journey const& way, service const& run, free_counts const* counts,
                std::optional<instant> opens) {
        out += out.back() == '[' ? "" : ",";
        append_quoted(out, row_of(rows(way, run, counts, opens)));
        named.insert(run.calls[std::to_underlying(way.from)].at);
        named.insert(run.calls[std::to_underlying(way.to)].at);
      });
  out += R"(],"flag":"1","level":"0","map":{)";
  append_names(out, c.schedule, named);
  out += is_cut ? R"(},"more":true}})" : "}}}";
  answer.body = std::make_shared<std::string const>(std::move(out));
  return answer;
}

std::string question_text(asked const& a) {
  auto out = std::string{"12306"};
  for (auto const* field :
       {"leftTicketDTO.train_date", "leftTicketDTO.from_station", "leftTicketDTO.to_station"}) {
    out += ' ';
    out += a[field];
  }
  return out;
}

// Which query is answered, for who asks another: 12306 renames it now and then.
http::response renamed(desk const& d) {
  auto answer = boost::json::object{{"status", false},
                                    {"c_url", "leftTicket/" + query_name(d) + '?'},
                                    {"c_name", "CLeftTicketUrl"}};
  return flat(std::move(answer));
}

http::response rows_told(std::shared_ptr<std::string const> body) {
  return {.status = 200,
          .content_type = "application/json;charset=UTF-8",
          .headers = {{"Cache-Control", "no-store"}},
          .shared_body = std::move(body)};
}

}  // namespace

void left_tickets(desk const& d, asked const& a, reply_to reply) {
  auto const& name = a.request().captures.at(0);
  if (!is_query(name)) {
    return reply->respond(http::problem(refusal_code::not_found));
  }
  auto const has_letter = name.size() == query_name(d).size();
  if (d.with.letter != 0 && has_letter && name != query_name(d)) {
    return reply->respond(renamed(d));
  }
  auto const now = d.c.time.now();
  auto text = question_text(a);
  if (auto const known = d.c.searches.find(text, now, d.c.sales.seats())) {
    return reply->respond(rows_told(known->body));
  }
  auto const question = read_question(d.c, a, now);
  if (!question) {
    return reply->respond(failed_search(question.error()));
  }
  auto const made = d.c.searches.keep(std::move(text), left_tickets_of(d.c, *question, now));
  reply->respond(rows_told(made->body));
}

}  // namespace chepiao::api::wire12306
