#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "platform/journal/journal.h"
#include "retail/payment/cashier.h"
#include "server/storage/restore_record.h"

// The two parts of the report on a restore, as text for the owner. It holds no personal data.

namespace chepiao::app {

// The control socket's request for the second part. The answer is "ok", a tab and its lines.
inline constexpr auto kCheckRestoreRequest = std::string_view{"check-restore"};
inline constexpr auto kCheckRestoreTimeout = std::chrono::minutes{5};

// What the restored data may lack.
std::string describe_restore(restore_record const&);

struct provider_question {
  std::filesystem::path data_folder;
  journal::log& sales;
  payment::providers providers;
  instant now;
  milliseconds timeout;
};

// The payments and refunds that the data does not know, and what could not be asked. Throws
// storage_error if the folder was never restored, and what reading its stores throws.
std::string describe_lost_payments(provider_question const&);

}  // namespace chepiao::app
