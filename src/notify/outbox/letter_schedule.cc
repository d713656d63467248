#include "notify/outbox/letter_schedule.h"

#include <algorithm>
#include <charconv>
#include <chrono>

namespace chepiao::outbound {
namespace {

constexpr auto kPatience = std::chrono::days{3};
constexpr auto kSeatsLast = std::chrono::minutes{30};
constexpr auto kDayNewsLasts = std::chrono::hours{12};  // a stale delay would mislead

bool has_code(letter_kind kind) {
  return kind == letter_kind::confirm_email || kind == letter_kind::recover_password ||
         kind == letter_kind::sms_code;
}

bool is_of_watch_job(letter_kind kind) {
  return kind == letter_kind::seats_held || kind == letter_kind::seats_seen ||
         kind == letter_kind::waitlist_joined;
}

bool is_of_the_day(letter_kind kind) {
  return is_train_change(kind) && kind != letter_kind::schedule_changed;
}

}  // namespace

bool is_urgent(letter_kind kind) {
  return kind <= letter_kind::new_sign_in || kind == letter_kind::staff_invitation ||
         kind == letter_kind::email_changed || kind == letter_kind::booking_email_changed ||
         kind == letter_kind::sms_code || is_of_watch_job(kind);
}

instant worth_until(letter const& about, instant now) {
  if (is_of_watch_job(about.kind)) {
    return std::max(about.deadline, instant{now + kSeatsLast});
  }
  if (about.kind == letter_kind::departure_reminder) return about.deadline;
  if (is_of_the_day(about.kind)) {
    return now + kDayNewsLasts;
  }
  auto const at = about.facts.find("minutes");
  auto minutes = 0;
  if (has_code(about.kind) && at != about.facts.end()) {
    std::from_chars(at->second.data(), at->second.data() + at->second.size(), minutes);
  }
  return minutes > 0 ? now + std::chrono::minutes{minutes} : now + kPatience;
}

}  // namespace chepiao::outbound
