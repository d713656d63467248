#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/enum_table.h"
#include "platform/base/instant.h"

namespace chepiao {

// Why a call to an outside service failed, by what has to be done about it.
enum class failure_reason : std::uint8_t {
  unavailable,
  credentials,
  not_permitted,
  configuration,
  untrusted_response,
  invalid_notice,
  amount_too_small,
  amount_too_large,
  insufficient_funds,
  refused,  // for any other reason
};
inline constexpr auto kFailureReasons = kEnumCount<failure_reason>;
std::string_view name_of(failure_reason);     // stable: in the API and in metrics
std::string_view advice_for(failure_reason);  // a sentence for the operator

struct service_failure {
  // Both are string constants of the program, which bounds the number of different failures.
  std::string_view service;
  std::string_view operation;
  failure_reason reason{};
  std::string message;
  std::string_view advice{};  // a constant too; empty: that for the reason
};

// A message of an outside service without the email addresses and API keys that it may quote.
std::string redacted(std::string_view message);

// Record of the failed calls to outside services since the start, with one entry for each service,
// operation and reason. It logs an entry's first failure and then at most one a minute, or one a
// second while the message changes. Any thread.
class service_failures {
 public:
  struct entry {
    service_failure latest;
    std::uint64_t count = 0;
    instant first_at;
    instant last_at;
    instant logged_at;
    std::uint64_t since_success = 0;  // 0: it is over
  };

  explicit service_failures(clock const& time) : time_{time} {}

  void record(service_failure);
  // Ends the failures of this operation, or of all if it is empty, and those of the whole service.
  void record_success(std::string_view service, std::string_view operation = {});
  bool has_succeeded(std::string_view service) const;  // since the start
  // The most recent first.
  std::vector<entry> entries() const;

 private:
  clock const& time_;
  mutable std::mutex mutex_;
  std::vector<entry> entries_;
  std::vector<std::string_view> succeeded_;
};

}  // namespace chepiao
