#include "sales/booking/state/conduct.h"

#include <algorithm>

namespace chepiao {
namespace {

constexpr auto kDaysMax = std::uint32_t{1'000'000};

}  // namespace

std::vector<service_day> const& usage_counters::student_days(document_hash who) const {
  static auto const none = std::vector<service_day>{};
  auto const at = students_.find(who);
  return at == students_.end() ? none : at->second;
}

void usage_counters::add_student_day(document_hash who, service_day day) {
  auto& days = students_[who];
  days.insert(std::ranges::upper_bound(days, day), day);
  auto const first = days.back() + -kRememberedDays;
  std::erase_if(days, [&](service_day d) { return d < first; });
}

void usage_counters::remove_student_day(document_hash who, service_day day) {
  auto const at = students_.find(who);
  if (at == students_.end()) {
    return;
  }
  auto& days = at->second;
  if (auto const one = std::ranges::find(days, day); one != days.end()) {
    days.erase(one);
  }
  if (days.empty()) {
    students_.erase(at);
  }
}

bool usage_counters::has_student_day_before(service_day day) const {
  return std::ranges::any_of(students_, [&](auto const& one) { return one.second.front() < day; });
}

void usage_counters::forget_student_days(service_day before) {
  for (auto at = students_.begin(); at != students_.end();) {
    auto& days = at->second;
    days.erase(days.begin(), std::ranges::lower_bound(days, before));
    at = days.empty() ? students_.erase(at) : std::next(at);
  }
}

std::uint32_t usage_counters::cancelled(account_id who, service_day day) const {
  auto const at = cancelled_.find(who);
  return day != day_ || at == cancelled_.end() ? 0 : at->second;
}

void usage_counters::add_cancelled(account_id who, service_day day, std::uint8_t fifths) {
  if (day_ < day) {
    cancelled_.clear();
    day_ = day;
  }
  cancelled_[who] += fifths;
}

void usage_counters::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(students_.size()));
  for (auto const& [who, days] : students_) {
    out.put(who);
    out.put(static_cast<std::uint32_t>(days.size()));
    for (auto const day : days) {
      out.put(day.days);
    }
  }
  out.put(day_.days);
  out.put(static_cast<std::uint32_t>(cancelled_.size()));
  for (auto const& [who, fifths] : cancelled_) {
    out.put(who);
    out.put(fifths);
  }
}

void usage_counters::load(byte_reader& in) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto& days = students_[document_hash{in.get<std::uint64_t>()}];
    auto const size = in.get<std::uint32_t>();
    if (size == 0 || size > kDaysMax || !days.empty()) {
      throw corrupt_bytes{"booking: a student's journeys that cannot be"};
    }
    for (auto i = std::uint32_t{0}; i < size; ++i) {
      days.push_back(service_day{in.get<std::int32_t>()});
    }
    if (!std::ranges::is_sorted(days)) {
      throw corrupt_bytes{"booking: a student's journeys out of order"};
    }
  }
  day_.days = in.get<std::int32_t>();
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const who = account_id{in.get<std::uint64_t>()};
    if (!cancelled_.emplace(who, in.get<std::uint32_t>()).second) {
      throw corrupt_bytes{"booking: an account's cancellations twice"};
    }
  }
}

}  // namespace chepiao
