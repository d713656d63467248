#include "cli/watch/transfer_search.h"

#include <algorithm>
#include <string_view>

#include "cli/watch/transfer_row.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

// "/lcquery/queryG": what a page names is asked for, so it must not lead elsewhere.
bool is_transfer_query(std::string_view name) {
  constexpr auto kBegin = std::string_view{"/lcquery/query"};
  return name.starts_with(kBegin) && name.size() <= kBegin.size() + 1 &&
         std::ranges::all_of(name.substr(kBegin.size()), is_upper);
}

}  // namespace

or_trouble<void> transfer_search::find_query(patience& waiting) {
  auto const page = line_.page({.path = "/otn/lcQuery/init",
                                .why = wire_request::errand::step,
                                .how = wire_request::verb::get},
                               "lc_search_url", cookies_, waiting);
  if (!page) {
    return std::unexpected{page.error()};
  }
  auto const named = between(*page, "var lc_search_url = '", "'");
  query_ = is_transfer_query(named) ? named : "/lcquery/query";
  return {};
}

or_trouble<std::vector<train_row>> transfer_search::look(service_day day,
                                                         std::string const& from,
                                                         std::string const& to,
                                                         patience& waiting) {
  if (query_.empty()) {
    if (auto found = find_query(waiting); !found) {
      return std::unexpected{std::move(found).error()};
    }
  }
  auto& page = pages_[to_text(day) + from + to];
  auto const told = line_.data({.path = query_,
                                .fields = {{"train_date", to_text(day)},
                                           {"from_station_telecode", from},
                                           {"to_station_telecode", to},
                                           {"middle_station", ""},
                                           {"result_index", page.empty() ? "0" : page},
                                           {"can_query", "Y"},
                                           {"isShowWZ", "Y"},
                                           {"purpose_codes", "00"},
                                           {"channel", "E"}},
                                .why = wire_request::errand::search,
                                .how = wire_request::verb::get},
                               cookies_, waiting);
  if (!told) {
    page.clear();
    if (told.error().what == trouble::kind::refused) {  // that is how they say that there are none
      return std::vector<train_row>{};
    }
    query_.clear();  // perhaps it has another name now
    return std::unexpected{told.error()};
  }
  page = stringified_at(*told, "can_query") == "Y" ? stringified_at(*told, "result_index") : "";
  auto out = std::vector<train_row>{};
  for (auto const& each : array_at(*told, "middleList")) {
    if (auto row = read_transfer_row(each)) {
      out.push_back(*std::move(row));
    }
  }
  return out;
}

}  // namespace chepiao::upstream
