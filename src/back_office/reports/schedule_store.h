#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "back_office/records/back_office_db.h"
#include "back_office/reports/report.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/crypto/cipher.h"
#include "platform/render/write_table.h"

namespace chepiao::reports {

// A report that is mailed after each day, week or month.
struct report_schedule {
  std::string id;  // chosen by the client
  std::string name;
  report_kind report{};
  period_length frequency{};
  sheets::format format{};
  sheets::language language{};
  std::vector<std::string> recipients;  // empty, like the name, if the stored value is damaged
  account_id owner{};                   // who saved it last

  service_day done_until;  // periods up to this day have been sent or skipped
  std::size_t queued = 0;  // recipients who have the next period already
  std::optional<instant> last_sent_at;
  std::string last_send_key;  // digest of the last send-now request
};

// Repository of report schedules in back_office.db, with names and recipients encrypted. Any
// thread; every call blocks, and throws sql::error.
class schedule_store {
 public:
  static constexpr auto kSchedulesMax = std::int64_t{100};

  schedule_store(back_office_db& db, std::vector<secret_key> keys, rng& random)
      : db_{db}, cipher_{std::move(keys), random} {}

  std::vector<report_schedule> all() const;  // oldest first
  std::optional<report_schedule> find(std::string_view id) const;
  // Adds or replaces. Refusal: too_many_report_schedules.
  result<void> put(report_schedule const&);
  bool remove(std::string_view id);

 private:
  std::vector<report_schedule> select(std::optional<std::string_view> id) const;

  back_office_db& db_;
  cipher const cipher_;
};

}  // namespace chepiao::reports
