#include "back_office/reports/past_departures.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <span>

#include <spdlog/spdlog.h>

#include "back_office/records/back_office_db.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/db/packed_fields.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

constexpr auto kRecordedDaysMax = 3660;  // at a time
constexpr auto kFirstRecordTimeout = milliseconds{30'000};

constexpr auto kLatestServiceForms = R"sql(
SELECT service, form FROM past_services AS known
WHERE first_day = (SELECT max(first_day) FROM past_services WHERE service = known.service)
)sql";

using packed_bytes = std::vector<std::byte>;

// The stored form of a service. It may only grow at its end.
void visit_past_service(auto& departure, auto& codec) {
  for (auto& number : codec.length(departure.route.run.numbers)) {
    codec.fields(number);
  }
  for (auto& stop : codec.length(departure.route.run.stops)) {
    codec.fields(stop.station.code, stop.station.name, stop.station.name_en);
  }
  for (auto& each : codec.length(departure.classes)) {
    codec.fields(each.place_class, each.seats);
  }
}

packed_bytes pack_past_service(departure_record const& departure) {
  auto buffer = packed_bytes{};
  auto out = field_packer{buffer};
  visit_past_service(departure, out);
  return {out.bytes().begin(), out.bytes().end()};
}

// Each service as its distance from the one before.
packed_bytes pack_past_day(std::vector<departure_capacity> const& departures) {
  auto buffer = packed_bytes{};
  auto out = field_packer{buffer};
  auto before = std::int64_t{0};
  for (auto const& each : departures) {
    auto const service = std::int64_t{std::to_underlying(each.service)};
    out.fields(service - std::exchange(before, service), each.seat_segments);
  }
  return {out.bytes().begin(), out.bytes().end()};
}

struct days_to_record {
  std::vector<std::pair<service_day, packed_bytes>> days;
  std::map<service_id, service_day> first_days;
};

// The last day is listed even without departures, because it marks the end of the record.
days_to_record unrecorded_days(unopened_departures& unopened, service_day last) {
  auto out = days_to_record{};
  auto const first =
      std::clamp(unopened.first_day().value_or(last), last + -kRecordedDaysMax, last);
  for (auto day = first; day <= last; day = day + 1) {
    auto const departures = unopened.on(day);
    for (auto const& each : departures) {
      out.first_days.try_emplace(each.service, day);
    }
    if (!departures.empty() || day == last) out.days.emplace_back(day, pack_past_day(departures));
  }
  return out;
}

std::map<service_id, packed_bytes> latest_service_forms(sql::connection& db) {
  auto out = std::map<service_id, packed_bytes>{};
  for (auto row = db.prepare(kLatestServiceForms); row.step();) {
    auto const form = row.blob(1);
    out[value_at<service_id>(row, 0)].assign(form.begin(), form.end());
  }
  return out;
}

}  // namespace

void past_departures::record(reporting_store& board, timetable const& schedule, instant now) {
  auto const yesterday = schedule.today(now) + -1;
  auto const recorded = last_day();
  if (recorded && *recorded >= yesterday) return;
  // Only the first record depends on the board for the day on which each service began.
  if (!recorded && !board.catch_up(kFirstRecordTimeout)) {
    spdlog::warn("past load is recorded while reports lag, and may count services too early");
  }
  auto const added = board.read([&](sql::connection& db) {
    auto unopened = unopened_departures{db, schedule, nullptr, recorded};
    return unrecorded_days(unopened, yesterday);
  });
  struct changed_service {
    departure_id first;
    std::string title;
    packed_bytes form;
  };
  auto changed = std::vector<changed_service>{};
  auto known = records_.read(latest_service_forms);
  for (auto const& [service, day] : added.first_days) {
    auto const departure = scheduled_record(schedule, {service, day});
    if (auto form = pack_past_service(departure); form != known[service]) {
      changed.push_back({departure.id, train_title(departure.route.run.numbers), std::move(form)});
    }
  }
  records_.write([&](sql::connection& db) {
    auto add_service = db.prepare("INSERT INTO past_services VALUES (?, ?, ?, ?)");
    for (auto const& each : changed) {
      fill(add_service, each.first.service, each.first.day.days, each.title, each.form).run();
    }
    auto add_day = db.prepare("INSERT INTO past_departures VALUES (?, ?)");
    for (auto const& [day, departures] : added.days) {
      fill(add_day, day.days, departures).run();
    }
  });
}

std::optional<service_day> past_departures::last_day() const {
  return records_.read([](sql::connection& db) -> std::optional<service_day> {
    auto row = db.prepare("SELECT day FROM past_departures ORDER BY day DESC LIMIT 1");
    if (!row.step()) return std::nullopt;
    return service_day{value_at<std::int32_t>(row, 0)};
  });
}

std::vector<departure_capacity> past_departures::on(service_day day) const {
  return records_.read([&](sql::connection& db) {
    auto out = std::vector<departure_capacity>{};
    auto row = db.prepare("SELECT departures FROM past_departures WHERE day = ?");
    if (!fill(row, day.days).step()) return out;
    auto service = std::int64_t{0};
    for (auto in = field_unpacker{row.blob(0)}; !in.at_end();) {
      auto distance = std::int64_t{0};
      auto seat_segments = std::int64_t{0};
      in.fields(distance, seat_segments);
      service += distance;
      out.push_back({static_cast<service_id>(service), seat_segments});
    }
    return out;
  });
}

std::optional<departure_record> past_departures::find(departure_id id) const {
  if (!std::ranges::binary_search(on(id.day), id.service, {}, &departure_capacity::service)) {
    return std::nullopt;
  }
  auto out = departure_record{.id = id};
  records_.read([&](sql::connection& db) {
    auto row = db.prepare(
        "SELECT form FROM past_services WHERE service = ? AND first_day <= ?"
        " ORDER BY first_day DESC LIMIT 1");
    if (!fill(row, id.service, id.day.days).step()) {
      throw corrupt_bytes{"a past departure has no service"};
    }
    auto in = field_unpacker{row.blob(0)};
    visit_past_service(out, in);
  });
  out.stops = static_cast<std::uint16_t>(out.route.run.stops.size());
  out.runs_to = stop_index{static_cast<std::uint16_t>(out.stops - 1)};
  for (auto& each : out.classes) {
    each.sold.resize(out.stops - 1U);
  }
  return out;
}

std::vector<std::pair<service_id, std::string>> past_departures::titles() const {
  return records_.read([](sql::connection& db) {
    auto out = std::vector<std::pair<service_id, std::string>>{};
    for (auto row = db.prepare("SELECT DISTINCT service, title FROM past_services"); row.step();) {
      out.emplace_back(value_at<service_id>(row, 0), row.text(1));
    }
    return out;
  });
}

}  // namespace chepiao::reports
