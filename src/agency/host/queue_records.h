#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/host/host_file.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::host {

struct queued_pnr {
  std::int64_t number = 0;  // in the order in which they came
  std::string queue;        // "GQ"
  std::int64_t pnr = 0;
  instant at{};
  std::string why;
};

struct queued_notice {
  std::int64_t notice = 0;  // its number in the order store
  agency::office_no office;
  queued_pnr item;
};

// Offices' queues: PNRs that somebody is to look at. As pnr_records.
class queue_records {
 public:
  explicit queue_records(host_file& file) : file_{file} {}

  // The same thing once only. The oldest go when there are more than kQueueMax.
  void add(agency::office_no, queued_pnr const&);
  static constexpr auto kQueueMax = std::size_t{5'000};
  void remove(agency::office_no, std::int64_t number);
  // The first of the queue after `number`.
  std::optional<queued_pnr> next(agency::office_no, std::string_view queue, std::int64_t number);
  std::vector<std::string> names(agency::office_no);  // of the queues that hold something

  // Up to which of an account's notices its offices heard of them.
  std::int64_t heard(account_id);
  // Adds the items of notices that were not heard of yet, and moves that mark, in one transaction.
  void hear(account_id, std::int64_t last_notice, std::span<queued_notice const>);

 private:
  // With the mutex held.
  void insert(agency::office_no, queued_pnr const&);
  void trim(agency::office_no);
  std::int64_t last_heard(account_id);

  host_file& file_;
};

}  // namespace chepiao::host
