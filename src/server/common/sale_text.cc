#include "server/common/sale_text.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "platform/text/json_text.h"

namespace chepiao::api {
namespace {

constexpr auto kServicesShownMax = std::size_t{20};

std::string_view phase_of(known_sale const& sale, instant now) {
  if (sale.line.is_ended || now >= sale.plan.ends_at) {
    return "over";
  }
  if (sale.line.is_drawn) {
    return "open";
  }
  return now >= sale.plan.doors_at ? "gathering" : "announced";
}

// The first of them by name; how many there are says `services_total`.
void append_services(std::string& out, timetable const& schedule, sale_plan const& plan) {
  out += ",\"services\":[";
  auto const shown = std::min(plan.services.size(), kServicesShownMax);
  for (auto i = std::size_t{0}; i < shown; ++i) {
    auto const* run = schedule.find(plan.services[i]);
    out += i == 0 ? "" : ",";
    append_quoted(out, run == nullptr ? "" : run->numbers.front());
  }
  out += "],\"services_total\":";
  if (plan.services.empty()) {
    out += "null";  // all there are
  } else {
    append_number(out, plan.services.size());
  }
}

}  // namespace

void append_sale(std::string& out, timetable const& schedule, known_sale const& sale, instant now) {
  auto const& p = sale.plan;
  auto const number = [&](std::string_view name, auto value) {
    out += ",\"";
    out += name;
    out += "\":";
    append_number(out, value);
  };
  auto const time = [&](std::string_view name, instant at) {
    out += ",\"";
    out += name;
    out += "\":";
    append_time(out, at, schedule.operator_offset(at));
  };
  out += "{\"sale_id\":\"";
  append_number(out, std::to_underlying(sale.id));
  out += "\",\"name\":";
  append_quoted(out, p.name);
  out += ",\"phase\":\"";
  out += phase_of(sale, now);
  out += "\",\"first_date\":\"" + to_text(p.first_day);
  out += "\",\"last_date\":\"" + to_text(p.last_day) + '"';
  append_services(out, schedule, p);
  time("doors_at", p.doors_at);
  time("opens_at", p.opens_at);
  time("ends_at", p.ends_at);
  number("at_once", p.at_once);
  number("per_minute", sale.line.per_minute);
  number("admission_seconds", p.admission_time.count());
  number("account_age_hours", p.account_age_min.count() / 3600);
  number("entered", sale.line.entered);
  number("let_in", sale.line.let_in);
  out += ",\"commitment\":\"" + to_hex(sale.commitment) + "\"}";
}

}  // namespace chepiao::api
