#include "server/common/journeys_text.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "catalog/timetable/local_offsets.h"
#include "platform/base/check.h"
#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_fare.h"
#include "sales/availability/live_places.h"
#include "server/common/dated_answer.h"
#include "server/common/fare_offers.h"
#include "server/common/leg_text.h"
#include "server/common/place_counts_text.h"

namespace chepiao::api {
namespace {

constexpr std::size_t kBytesPerJourney = 1'040;
constexpr std::size_t kBytesPerFare = 400;  // in all classes of a journey

// One journey with what its pieces need, so that each is looked up once.
struct offer {
  direct_journey const& way;
  service const& run;
  free_counts const* counts = nullptr;
  formation const& coaches;
};

// What the journeys of one answer have in common.
struct repeated {
  local_offsets offsets;
  sale_start start;
  live_places places;
  fare_lister fares;
  service_day day{};
  std::string day_text = to_compact_text(day);
  // Kept only for their memory.
  std::vector<fare_offer> fares_of_ride{};
  std::vector<fare_offer> fares_of_class{};

  std::string_view text_of(service_day other) {
    if (other != day) {
      day = other;
      day_text = to_compact_text(day);
    }
    return day_text;
  }
};

void append_classes(std::string& out, journeys_text const& with, offer const& o, repeated& shared) {
  auto const& schedule = with.catalog.schedule();
  auto first = true;
  auto const places = shared.places.of(o.run, o.way.departure, o.counts);
  shared.fares.of_ride(o.run, o.way, o.counts, shared.fares_of_ride);
  for (auto const& each : o.coaches.classes) {
    out += first ? "{" : ",{";
    first = false;
    out += with.names.place_class(each.place_class);
    out += ',';
    auto const fare =
        live_fare(with.catalog.prices(), schedule, o.run, o.way, each, o.counts, shared.places.now);
    append_places(out, places, o.run, each, o.way.from, o.way.to);
    out += ",\"price\":";
    if (fare) {
      append_money(out, shared.fares.default_price(fare->to_pay), schedule.money);
      shared.fares.of_class(shared.fares_of_ride,
                            {schedule, o.run, o.way.from, o.way.to, each.place_class}, fare->to_pay,
                            std::nullopt, shared.fares_of_class);
      append_fares(out, shared.fares_of_class, schedule.money);
    } else {
      out += "null";
    }
    out += '}';
  }
}

void append_journey(std::string& out, journeys_text const& with, offer const& o, repeated& shared) {
  out += "{\"legs\":[";
  append_leg_open(out, with.names, o.run, o.way, status_of(o.counts, o.run, o.way.from, o.way.to),
                  shared.text_of(o.way.departure.day), shared.start, shared.offsets);
  out += "}],\"duration_minutes\":";
  append_number(out, minutes_between(o.way.departs, o.way.arrives));
  out += ",\"classes\":[";
  append_classes(out, with, o, shared);
  out += "],\"fares_assumed\":";
  out += json_bool(with.catalog.prices().assumed);
  out += ",\"formation_assumed\":";
  out += json_bool(o.coaches.assumed);
  out += '}';
}

// Appends the journeys, separated by commas. The answer has no body.
search_answer append_journeys(std::string& out,
                              journeys_text const& with,
                              std::vector<direct_journey> const& ways,
                              service_day date,
                              instant now) {
  auto const& schedule = with.catalog.schedule();
  auto const& limits = with.catalog.limits;
  auto const* const quotas = with.catalog.quotas.get();
  auto shared = repeated{.offsets = local_offsets{schedule},
                         .start = sale_start{schedule, limits, now},
                         .places = {schedule, limits, quotas, now},
                         .fares = fare_lister{with.catalog, now},
                         .day = date};
  out.reserve(64 + (kBytesPerJourney + kBytesPerFare * shared.fares.size()) * ways.size());
  auto spans = std::vector<search_answer::journey_span>{};
  spans.reserve(ways.size());
  auto answer = dated_answer{schedule, limits, with.seats, quotas, now}.over(
      ways,
      [&](direct_journey const& way, service const& run, free_counts const* counts, auto const&) {
        out += spans.empty() ? "" : ",";
        auto const begin = out.size();
        append_journey(out, with,
                       {.way = way,
                        .run = run,
                        .counts = counts,
                        .coaches = coaches_run(schedule, run, counts)},
                       shared);
        spans.push_back({.way = way,
                         .begin = static_cast<std::uint32_t>(begin),
                         .size = static_cast<std::uint32_t>(out.size() - begin)});
      });
  answer.journeys = std::move(spans);
  if (shared.fares.terms_until() < answer.until) {
    answer.until = shared.fares.terms_until() + milliseconds{1};
  }
  return answer;
}

std::string_view text_in(std::string_view body, search_answer::journey_span const& span) {
  return body.substr(span.begin, span.size);
}

// New text for the journey at a position in an answer.
struct journey_patch {
  std::size_t position = 0;
  std::string_view text;
};

// Requires patches in order of position.
void apply_patches(search_answer& answer, std::vector<journey_patch> const& patches) {
  auto const old = std::string_view{*answer.body};
  auto size = old.size();
  for (auto const& patch : patches) {
    size = size + patch.text.size() - answer.journeys[patch.position].size;
  }
  auto out = std::string{};
  out.reserve(size);
  auto copied = std::size_t{0};
  auto patch = patches.begin();
  for (auto i = patch->position; i < answer.journeys.size(); ++i) {
    auto& span = answer.journeys[i];
    auto const begin = out.size() + span.begin - copied;
    if (patch != patches.end() && patch->position == i) {
      out += old.substr(copied, span.begin - copied);
      out += patch->text;
      copied = std::size_t{span.begin} + span.size;
      span.size = static_cast<std::uint32_t>(patch->text.size());
      ++patch;
    }
    span.begin = static_cast<std::uint32_t>(begin);
  }
  out += old.substr(copied);
  answer.body = std::make_shared<std::string const>(std::move(out));
  answer.tag.clear();
}

}  // namespace

search_answer journeys_text::operator()(std::vector<direct_journey> ways,
                                        service_day date,
                                        instant now) const {
  auto const is_cut = cut_direct_journeys(ways, now);
  auto out = std::string{};
  out += "{\"date\":\"";
  out += to_text(date);
  out += "\",\"journeys\":[";
  auto answer = append_journeys(out, *this, ways, date, now);
  out += is_cut ? R"(],"more":true})" : "]}";
  answer.body = std::make_shared<std::string const>(std::move(out));
  return answer;
}

search_answer journeys_text::patched(search_answer answer, instant now) const {
  auto positions = std::vector<std::size_t>{};
  auto ways = std::vector<direct_journey>{};
  for (auto i = std::size_t{0}; i < answer.journeys.size(); ++i) {
    if (seats.version(answer.counts[i].first) != answer.counts[i].second) {
      positions.push_back(i);
      ways.push_back(answer.journeys[i].way);
    }
  }
  if (ways.empty()) {
    return answer;
  }
  auto text = std::string{};
  auto const changed = append_journeys(text, *this, ways, ways.front().departure.day, now);
  // None has left within the answer's time span, unless a delay was taken back just now. Then
  // has_current_delays() makes the next request start again.
  if (changed.journeys.size() != ways.size()) {
    return answer;
  }
  answer.from = std::max(answer.from, changed.from);
  answer.until = std::min(answer.until, changed.until);
  auto patches = std::vector<journey_patch>{};
  for (auto i = std::size_t{0}; i < positions.size(); ++i) {
    answer.counts[positions[i]] = changed.counts[i];
    auto const fresh = text_in(text, changed.journeys[i]);
    if (fresh != text_in(*answer.body, answer.journeys[positions[i]])) {
      patches.push_back({.position = positions[i], .text = fresh});
    }
  }
  if (!patches.empty()) {
    apply_patches(answer, patches);
  }
  return answer;
}

}  // namespace chepiao::api
