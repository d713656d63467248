#include "cli/watch/ticket_search.h"

#include <algorithm>
#include <string_view>

#include "cli/watch/station_list.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;
using trouble_kind = trouble::kind;

// "leftTicket/queryG": what a page names is asked for, so it must not lead elsewhere.
bool is_query(std::string_view name) {
  return name.starts_with("leftTicket/query") && name.size() < 64 &&
         std::ranges::all_of(name, [](char c) { return is_letter(c) || c == '/'; });
}

}  // namespace

or_trouble<void> ticket_search::find_query(patience& waiting) {
  using verb = wire_request::verb;
  auto const page = line_.page(
      {.path = "/otn/leftTicket/init", .why = wire_request::errand::step, .how = verb::get},
      "CLeftTicketUrl", cookies_, waiting);
  if (!page) {
    return std::unexpected{page.error()};
  }
  auto const named = between(*page, "var CLeftTicketUrl = '", "'");
  query_ = is_query(named) ? named : "leftTicket/query";
  return {};
}

or_trouble<std::vector<train_row>> ticket_search::trains(service_day day,
                                                         std::string const& from,
                                                         std::string const& to,
                                                         patience& waiting) {
  if (query_.empty()) {
    if (auto found = find_query(waiting); !found) {
      return std::unexpected{std::move(found).error()};
    }
  }
  auto const* const purpose = whose_ == quota::students ? "0X00" : "ADULT";
  auto answer = line_.ask({.path = "/otn/" + query_,
                           .fields = {{"leftTicketDTO.train_date", to_text(day)},
                                      {"leftTicketDTO.from_station", from},
                                      {"leftTicketDTO.to_station", to},
                                      {"purpose_codes", purpose}},
                           .why = wire_request::errand::search,
                           .how = wire_request::verb::get},
                          cookies_, waiting);
  if (!answer) {
    query_.clear();  // perhaps it has another name now
    return std::unexpected{std::move(answer).error()};
  }
  auto const whole = json::value(*std::move(answer));
  auto const named = stringified_at(whole, "c_url");
  if (auto const moved = named.substr(0, named.find('?')); is_query(moved) && moved != query_) {
    query_ = moved;
    return in_trouble(trouble_kind::sent_away, moved);
  }
  auto const* const data = member_at(whole, "data");
  if (data == nullptr || !data->is_object() || stringified_at(whole, "status") == "false") {
    return std::unexpected{trouble_told(whole.get_object())};
  }
  auto out = std::vector<train_row>{};
  for (auto const& each : array_at(*data, "result")) {
    auto row = each.is_string() ? read_train_row(each.get_string()) : std::nullopt;
    if (row) {
      row->purpose = purpose;
      out.push_back(*std::move(row));
    }
  }
  if (out.empty() && !array_at(*data, "result").empty()) {
    return in_trouble(trouble_kind::not_understood, query_);
  }
  return out;
}

or_trouble<std::vector<std::string>> ticket_search::stops(train_row const& train,
                                                          service_day day,
                                                          patience& waiting) {
  auto const told = line_.data({.path = "/otn/czxx/queryByTrainNo",
                                .fields = {{"train_no", train.id},
                                           {"from_station_telecode", train.from},
                                           {"to_station_telecode", train.to},
                                           {"depart_date", to_text(day)}},
                                .why = wire_request::errand::search,
                                .how = wire_request::verb::get},
                               cookies_, waiting);
  if (!told) {
    return std::unexpected{told.error()};
  }
  auto out = std::vector<std::string>{};
  for (auto const& each : array_at(*told, "data")) {
    auto found = find_station(stringified_at(each, "station_name"), waiting);
    if (!found) {
      return std::unexpected{std::move(found).error()};
    }
    out.push_back(std::move(found->code));
  }
  return out;
}

or_trouble<std::shared_ptr<station_list const>> ticket_search::stations(patience& waiting) {
  if (stations_) {
    return stations_;
  }
  auto const script = line_.page(
      {.path = "/otn/resources/js/framework/station_name.js", .how = wire_request::verb::get},
      "station_names", cookies_, waiting);
  if (!script) {
    return std::unexpected{script.error()};
  }
  auto list = std::make_shared<station_list const>(*script);
  if (list->empty()) {
    return in_trouble(trouble_kind::not_understood, "station_name.js");
  }
  stations_ = std::move(list);
  return stations_;
}

or_trouble<searched_station> ticket_search::find_station(std::string const& name,
                                                         patience& waiting) {
  auto const all = stations(waiting);
  if (!all) {
    return std::unexpected{all.error()};
  }
  return (*all)->find(name);
}

std::string ticket_search::name_of(std::string const& station_code) const {
  return stations_ ? stations_->name_of(station_code) : station_code;
}

}  // namespace chepiao::upstream
