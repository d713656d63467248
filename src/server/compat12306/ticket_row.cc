#include "server/compat12306/ticket_row.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/offer/fares.h"
#include "server/common/leg_text.h"
#include "server/compat12306/price_text.h"
#include "server/compat12306/seat_codes.h"
#include "server/compat12306/tokens.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kManySeats = 21;          // from here on the number is not told
constexpr auto kStandingCounts = 3'000;  // a count from here on is of places to stand
constexpr auto kCountMax = 2'999;
constexpr auto kDelayField = std::size_t{50};

// One of five kinds, and nothing else: clients read what is left over as a number.
std::string cell(bool is_on_sale, int count) {
  return !is_on_sale ? "*" : count == 0 ? "无" : count >= kManySeats ? "有" : std::to_string(count);
}

std::string clock_text(instant at, seconds offset) {
  auto const minutes =
      std::chrono::floor<std::chrono::minutes>(at + offset).time_since_epoch().count();
  return fmt::format("{:02}:{:02}", minutes / 60 % 24, minutes % 60);
}

// "202611301200"
std::string moment_text(instant at, seconds offset) {
  auto text = to_rfc3339(at, offset).substr(0, std::string_view{"2026-11-30T12:00"}.size());
  std::erase_if(text, [](char c) { return c < '0' || c > '9'; });
  return text;
}

// yp_info_new: letter, price in tenths of the currency's main unit, count.
void append_price(std::string& out, char letter, minor_units price, currency money, int count) {
  out += fmt::format("{}{:05}{:04}", letter, price_in_tenths(price, money), count);
}

// What the classes of a train add to its row.
struct stock {
  currency money;
  std::string codes;   // "90M0O0W0"
  std::string types;   // "9MOW"
  std::string prices;  // yp_info_new
  std::string standing_prices;
  int standing = -1;  // -1: nobody may stand
  bool has_places = false;

  void add(char letter) {
    codes += letter;
    codes += '0';
    types += letter;
  }
  void add_standing(char letter, int count, std::optional<minor_units> price) {
    standing = count;
    has_places = has_places || (price && count > 0);
    append_price(standing_prices, letter, price.value_or(minor_units{}), money,
                 kStandingCounts + std::min(count, kCountMax));
  }
};

void put_class(ticket_fields& out,
               stock& all,
               seat_code const& code,
               int available,
               std::optional<minor_units> price,
               bool is_on_sale) {
  out[code.field] = cell(is_on_sale, price ? available : 0);
  all.add(code.letter);
  append_price(all.prices, code.letter, price.value_or(minor_units{}), all.money,
               std::min(available, kCountMax));
  all.has_places = all.has_places || (price && available > 0);
}

}  // namespace

std::string row_of(ticket_fields const& all) {
  auto out = std::string{};
  for (auto const& each : all) {
    out += each;
    out += '|';
  }
  out.pop_back();
  return out;
}

void ticket_rows::put_way(ticket_fields& out, direct_journey const& way, service const& run) {
  auto const& schedule = places_.rules.schedule;
  auto const code_at = [&](std::size_t stop) { return schedule.find(run.calls[stop].at)->code; };
  auto const from = std::size_t{std::to_underlying(way.from)};
  auto const to = std::size_t{std::to_underlying(way.to)};
  auto const minutes = minutes_between(way.departs, way.arrives);
  out[0] = token_of(key_, schedule, {way.departure, way.from, way.to});
  out[2] = train_no_of(run.id);
  out[3] = run.numbers.front();
  out[4] = code_at(0);
  out[5] = code_at(run.calls.size() - 1);
  out[6] = code_at(from);
  out[7] = code_at(to);
  out[8] = clock_text(way.departs, offsets_.at(run.calls[from].at, way.departs));
  out[9] = clock_text(way.arrives, offsets_.at(run.calls[to].at, way.arrives));
  out[10] = fmt::format("{:02}:{:02}", minutes / 60, minutes % 60);
  out[12] = out[0];
  out[13] = to_compact_text(way.departure.day);
  out[14] = "3";
  out[15] = kTrainLocation;
  out[16] = fmt::format("{:02}", from + 1);
  out[17] = fmt::format("{:02}", to + 1);
  out[18] = "1";
  out[19] = "0";
  out[46] = "0#0#0#0#0#z#0#z";
  if (run.numbers.size() > 1) {
    out[kAllNumbersField] = fmt::format("{}", fmt::join(run.numbers, "/"));
  }
}

void ticket_rows::put_sale(ticket_fields& out,
                           direct_journey const& way,
                           service const& run,
                           free_counts const* counts,
                           std::optional<instant> opens,
                           bool has_places) {
  auto const at = run.calls[std::to_underlying(way.from)].at;
  auto const since = places_.rules.schedule.goes_on_sale(run, way.departure.day, way.from,
                                                         places_.rules.limits.presale_days,
                                                         sale_time(places_.rules.limits, at));
  out[55] = moment_text(since, offsets_.at(at, since));
  auto const status = status_of(counts, run, way.from, way.to);
  if (auto const late = status.leg.departure_delay / std::chrono::minutes{1}; late > 0) {
    out[kDelayField] = fmt::format("delay:{}", late);
  } else if (auto const early = status.leg.early_by / std::chrono::minutes{1}; early > 0) {
    out[kDelayField] = fmt::format("early:{}", early);
  }
  if (!status.is_sold()) {
    out[1] = status.leg.cancelled ? "列车停运" : "暂停发售";
    out[11] = "N";
    out[19] = status.leg.cancelled ? "1" : "0";
    out[37] = "0";
    return;
  }
  if (!opens) {
    out[1] = "预订";
    out[11] = has_places ? "Y" : "N";
    out[37] = "1";  // one may wait for it
    return;
  }
  auto const clock = clock_text(*opens, offsets_.at(at, *opens));
  out[1] = clock.substr(0, 2) + "点" + clock.substr(3) + "分起售";
  out[11] = "IS_TIME_NOT_BUY";
  out[37] = "0";
}

ticket_fields ticket_rows::operator()(direct_journey const& way,
                                      service const& run,
                                      free_counts const* counts,
                                      std::optional<instant> opens) {
  auto const& schedule = places_.rules.schedule;
  auto out = ticket_fields{};
  auto all = stock{};
  all.money = schedule.money;
  auto const left = places_.of(run, way.departure, counts);
  auto const leg = published_leg(run, way, counts);
  for (auto const& seats : coaches_run(schedule, run, counts).classes) {
    auto const& known = schedule.place_classes[std::to_underlying(seats.place_class)];
    auto const* const code = seat_code_of(known.code);
    if (code == nullptr) {
      continue;
    }
    auto const price = adult_price(places_, in_class(leg, seats, counts));
    put_class(out, all, *code, left.available(run, seats, way.from, way.to), price, !opens);
    if (known.standing_percent > 0) {
      all.add_standing(code->letter, left.standing(seats, way.from, way.to), price);
    }
  }
  if (out[kSoftSleeperField].empty()) {
    out[kSoftSleeperField] = out[kEmuSleeperField];
  }
  if (all.standing >= 0) {
    out[kStandingField] = cell(!opens, all.standing);
    all.add(kStandingLetter);
  }
  put_way(out, way, run);
  put_sale(out, way, run, counts, opens, all.has_places);
  out[34] = all.codes;
  out[35] = all.types;
  out[36] = "0";
  out[39] = all.prices + all.standing_prices;
  return out;
}

}  // namespace chepiao::api::wire12306
