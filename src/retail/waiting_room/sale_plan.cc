#include "retail/waiting_room/sale_plan.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "catalog/timetable/replacement.h"

namespace chepiao {
namespace {

using std::chrono::days;
using std::chrono::hours;

// Times of the record are counted in 32 bits of milliseconds from the opening.
constexpr auto kOpenMax = days{30};
constexpr auto kAdmissionMin = seconds{30};
constexpr auto kAdmissionMax = hours{1};
constexpr auto kAgeMax = days{365};
constexpr auto kServicesMax = std::size_t{20'000};

bool is_one_line(std::string const& text) {
  return !text.empty() && text.size() <= kSaleNameBytesMax &&
         std::ranges::none_of(text, [](char c) { return c >= 0 && c < ' '; });
}

}  // namespace

result<void> check(sale_plan const& p, instant now) {
  auto const wrong = [](char const* field) { return refuse(refusal_code::invalid_field, field); };
  if (!is_one_line(p.name)) return wrong("name");
  if (p.last_day < p.first_day) return wrong("last_date");
  if (p.services.size() > kServicesMax || !std::ranges::is_sorted(p.services)) {
    return wrong("services");
  }
  if (p.opens_at <= now || p.opens_at <= p.doors_at) return wrong("opens_at");
  if (p.ends_at <= p.opens_at || p.ends_at > p.opens_at + kOpenMax) return wrong("ends_at");
  if (p.at_once < 1 || p.at_once > kPaceMax) return wrong("at_once");
  if (p.per_minute > kPaceMax) return wrong("per_minute");
  if (p.admission_time < kAdmissionMin || p.admission_time > kAdmissionMax) {
    return wrong("admission_seconds");
  }
  if (p.account_age_min < seconds{0} || p.account_age_min > kAgeMax) {
    return wrong("account_age_hours");
  }
  if (p.entries_max < 1 || p.entries_max > kEntriesMax) return wrong("entries_max");
  return {};
}

bool covers(sale_plan const& p, timetable const& schedule, departure_id id) {
  return p.first_day <= id.day && id.day <= p.last_day &&
         (p.services.empty() || std::ranges::binary_search(p.services, id.service) ||
          replaces_one_of(schedule, id, p.services));
}

bool overlap(sale_plan const& a, sale_plan const& b) {
  if (a.last_day < b.first_day || b.last_day < a.first_day) {
    return false;
  }
  if (a.services.empty() || b.services.empty()) {
    return true;
  }
  auto both = std::vector<service_id>{};
  std::ranges::set_intersection(a.services, b.services, std::back_inserter(both));
  return !both.empty();
}

}  // namespace chepiao
