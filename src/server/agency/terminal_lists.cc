#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "server/agency/endpoints.h"
#include "server/agency/terminal_json.h"

// The staff's list of terminals, with search, filters and paging.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kLiveStatuses =
    std::to_array<std::string_view>({"online", "busy", "quiet", "offline", "disabled"});

// An empty member does not filter.
struct terminal_filter {
  std::vector<std::string> words{};  // folded; each must occur
  std::string office{};
  std::string_view group{};
  std::string_view status{};
};

std::string searchable(std::string_view text) {
  return folded(half_width(text));
}

result<terminal_filter> terminal_filter_in(http::request const& request) {
  auto const given = [&](std::string_view name) {
    return trim(request.query_value(name).value_or(""), kWhitespace);
  };
  auto out = terminal_filter{
      .office = upper_case(given("office")), .group = given("group"), .status = given("status")};
  if (!out.office.empty() && !agency::office_no::parse(out.office)) {
    return refuse(refusal_code::invalid_field, "office");
  }
  if (!out.status.empty() && out.status != "deleted" &&
      std::ranges::find(kLiveStatuses, out.status) == kLiveStatuses.end()) {
    return refuse(refusal_code::invalid_field, "status");
  }
  if (given("q").size() > kWordMax) {
    return refuse(refusal_code::invalid_field, "q");
  }
  auto const search = searchable(given("q"));
  for (auto start = std::size_t{0}; start < search.size();) {
    auto const end = std::min(search.find(' ', start), search.size());
    out.words.push_back(search.substr(start, end - start));
    start = end + 1;
  }
  return out;
}

// By everything but its status, which is counted among these.
bool is_searched_for(offices::terminal const& t, terminal_filter const& filter) {
  auto const& d = t.details;
  if ((!filter.office.empty() && filter.office != d.terms.office.text()) ||
      (!filter.group.empty() && filter.group != d.group)) {
    return false;
  }
  if (filter.words.empty()) {
    return true;
  }
  auto const text = searchable(
      fmt::format("{} {} {} {} {}", d.terms.office.text(), d.pid, d.name, d.group, d.remark));
  return std::ranges::all_of(filter.words, [&](std::string const& word) {
    return word == text_of(t.id) || text.contains(word);
  });
}

std::vector<offices::terminal const*> deleted_within(offices::records const& records,
                                                     offices::reach const& reach) {
  auto out = std::vector<offices::terminal const*>{};
  for (auto const& [id, each] : records.terminals->deleted) {
    if (auto const where = records.where_is(each.details.terms.office);
        where && reach.covers(*where)) {
      out.push_back(&each);
    }
  }
  return out;
}

// What a page needs for its filters.
json::object terminal_facets(std::vector<offices::terminal const*> const& all,
                             terminal_filter const& filter,
                             std::map<agency::terminal_id, bureau::terminal_row>& work) {
  auto counts = json::object{};
  for (auto const status : kLiveStatuses) {
    counts[status] = 0;
  }
  auto office_numbers = std::set<std::string_view>{};
  auto groups = std::set<std::string_view>{};
  for (auto const* const each : all) {
    office_numbers.insert(each->details.terms.office.text());
    groups.insert(each->details.group);
    if (is_searched_for(*each, filter)) {
      ++counts.at(terminal_status(*each, work[each->id])).as_int64();
    }
  }
  groups.erase("");
  return {{"counts", std::move(counts)},
          {"offices", json::array(office_numbers.begin(), office_numbers.end())},
          {"groups", json::array(groups.begin(), groups.end())}};
}

}  // namespace

// In order of id. Without `limit` the answer is the whole list and nothing else.
result<told> list_terminals(asking const& a) {
  auto const filter = TRY(terminal_filter_in(a.request));
  auto const place = TRY(place_in(a.request));
  auto const is_paged = a.request.query_value("limit").has_value();
  auto const records = a.all.back.now();
  auto work = std::map<agency::terminal_id, bureau::terminal_row>{};
  for (auto const& each : a.all.tasks.terminals().list()) {
    work.emplace(each.id, each);
  }
  auto const live = records->terminals_within(a.over);
  auto const candidates = filter.status == "deleted" ? deleted_within(*records, a.over) : live;
  auto rows = json::array{};
  auto last = std::uint64_t{0};
  auto has_more = false;
  for (auto const* const each : candidates) {
    auto const& row = work[each->id];
    if (std::to_underlying(each->id) <= place.before || !is_searched_for(*each, filter) ||
        (!filter.status.empty() && filter.status != terminal_status(*each, row))) {
      continue;
    }
    has_more = is_paged && rows.size() == place.limit;
    if (has_more) {
      break;
    }
    rows.push_back(terminal_json(a.all, *each, row));
    last = std::to_underlying(each->id);
  }
  if (!is_paged) {
    return told{.body = json::object{{"terminals", std::move(rows)}}};
  }
  auto out = paged("terminals", std::move(rows), has_more ? last : 0);
  out.as_object()["facets"] = terminal_facets(live, filter, work);
  return told{.body = std::move(out)};
}

}  // namespace chepiao::api::cloud
