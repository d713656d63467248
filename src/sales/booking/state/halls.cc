#include "sales/booking/state/halls.h"

#include <algorithm>

#include "catalog/timetable/replacement.h"
#include "platform/base/check.h"
#include "sales/command/refusals.h"

namespace chepiao {

bool halls::hall::covers(timetable const& schedule, departure_id id) const {
  return first_day <= id.day && id.day <= last_day &&
         (services.empty() || std::ranges::binary_search(services, id.service) ||
          replaces_one_of(schedule, id, services));
}

bool halls::hall::meets(hall const& other) const {
  auto const same_day = first_day <= other.last_day && other.first_day <= last_day;
  return same_day && (services.empty() || other.services.empty() ||
                      std::ranges::any_of(services, [&](service_id one) {
                        return std::ranges::binary_search(other.services, one);
                      }));
}

bool halls::is_taken(hall const& wanted) const {
  return std::ranges::any_of(halls_, [&](auto const& one) { return one.second.meets(wanted); });
}

halls::hall const* halls::find(std::uint64_t sale) const {
  auto const found = halls_.find(sale);
  return found == halls_.end() ? nullptr : &found->second;
}

result<void> halls::admits(timetable const& schedule,
                           departure_id id,
                           std::optional<hall_admission> const& shown,
                           instant now) const {
  for (auto const& [sale, one] : halls_) {
    if (now >= one.ends_at || !one.covers(schedule, id)) {
      continue;
    }
    if (!shown) return refuse(refusal_code::waiting_room);
    if (shown->sale != sale || one.used.contains(shown->number)) {
      return refuse(refusal_code::admission_invalid);
    }
  }
  return {};
}

std::optional<instant> halls::next_end() const {
  auto next = std::optional<instant>{};
  for (auto const& [sale, one] : halls_) {
    next = next ? std::min(*next, one.ends_at) : one.ends_at;
  }
  return next;
}

std::optional<std::uint64_t> halls::ended_by(instant now) const {
  auto const found =
      std::ranges::find_if(halls_, [&](auto const& one) { return one.second.ends_at <= now; });
  return found == halls_.end() ? std::nullopt : std::optional{found->first};
}

void halls::apply(hall_opened const& e) {
  auto const is_new = halls_
                          .emplace(e.sale, hall{.first_day = e.first_day,
                                                .last_day = e.last_day,
                                                .services = e.services,
                                                .ends_at = e.ends_at,
                                                .used = {}})
                          .second;
  CHECK(is_new);
}

void halls::apply(hall_closed const& e) {
  CHECK(halls_.erase(e.sale) == 1);
}

// Of a sale that is over nobody asks.
void halls::use(hall_admission with) {
  if (auto const found = halls_.find(with.sale); found != halls_.end()) {
    found->second.used.insert(with.number);
  }
}

void halls::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(halls_.size()));
  for (auto const& [sale, one] : halls_) {
    out.put(sale);
    out.put(one.first_day.days);
    out.put(one.last_day.days);
    out.put(one.ends_at.time_since_epoch().count());
    out.put(static_cast<std::uint32_t>(one.services.size()));
    for (auto const service : one.services) {
      out.put(service);
    }
    out.put(static_cast<std::uint32_t>(one.used.size()));
    for (auto const number : one.used) {
      out.put(number);
    }
  }
}

void halls::load(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const sale = in.get<std::uint64_t>();
    auto one = hall{};
    one.first_day.days = in.get<std::int32_t>();
    one.last_day.days = in.get<std::int32_t>();
    one.ends_at = instant{milliseconds{in.get<milliseconds::rep>()}};
    for (auto services = in.get<std::uint32_t>(); services > 0; --services) {
      one.services.push_back(service_id{in.get<std::uint32_t>()});
    }
    for (auto used = in.get<std::uint32_t>(); used > 0; --used) {
      one.used.insert(in.get<std::uint32_t>());
    }
    if (!halls_.emplace(sale, std::move(one)).second) {
      throw corrupt_bytes{"halls: a sale twice"};
    }
  }
}

}  // namespace chepiao
