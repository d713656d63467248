#include "agency/service/grant_reminder.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>

#include "agency/service/cloud.h"
#include "platform/base/await_result.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kBefore = std::chrono::days{3};

// "BJP001 2026-12-25T00:00:00Z": one that is extended ends at another time, and is told again.
bureau::reminder reminder_of(offices::office_grant const& grant) {
  return {.user = grant.user,
          .kind = bureau::notice_kind::office_ending,
          .subject = std::string{grant.office.text()} + " " + to_rfc3339_utc(*grant.until)};
}

}  // namespace

void grant_reminder::look(agency_cloud& all, instant now) {
  auto const lock = std::lock_guard{mutex_};
  auto ending = all.back.now()->offices->ending(now, now + kBefore);
  auto fresh = std::vector<bureau::reminder>{};
  for (auto const& each : ending) {
    if (std::ranges::find(told_, each) == told_.end()) {
      fresh.push_back(reminder_of(each));
    }
  }
  auto const is_told =
      fresh.empty() || await_result<void>([&](auto tell) {
                         all.tasks.notices().remind(std::move(fresh), std::move(tell));
                       }).has_value();
  if (is_told) {  // else it is tried again
    told_ = std::move(ending);
  }
}

}  // namespace chepiao::api::cloud
