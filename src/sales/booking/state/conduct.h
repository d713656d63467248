#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/service_day.h"

namespace chepiao {

// What yearly and daily limits count and no order in the book may show any more: journeys of
// students, and how often an account cancelled today. Part of the fold; used by the writer only.
class usage_counters {
 public:
  static constexpr auto kRememberedDays = std::int32_t{400};

  // Days on which the student gets on a train, earliest first, one for each ticket. Days more than
  // a year and a month before the latest are forgotten.
  std::vector<service_day> const& student_days(document_hash) const;
  void add_student_day(document_hash, service_day);
  void remove_student_day(document_hash, service_day);  // one of them; none if it was forgotten
  bool has_student_day_before(service_day) const;
  void forget_student_days(service_day before);

  // How much the account's cancellations of the day count, in fifths of one.
  std::uint32_t cancelled(account_id, service_day) const;
  bool nobody_cancelled() const { return cancelled_.empty(); }
  // Requires that no later day was counted. What was counted on earlier days is forgotten.
  void add_cancelled(account_id, service_day, std::uint8_t fifths);

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  std::map<document_hash, std::vector<service_day>> students_;
  service_day day_;
  std::map<account_id, std::uint32_t> cancelled_;
};

}  // namespace chepiao
