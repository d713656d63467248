#pragma once

#include <filesystem>

#include "notify/outbox/carrier.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"

namespace chepiao::outbound {

// Puts letters into a folder, as .eml files that mail programs open: for a demo and for tests,
// where there is no mail server. The newest thousand stay.
class folder_carrier final : public carrier {
 public:
  // Makes the folder. Throws std::system_error.
  folder_carrier(std::filesystem::path folder, io&, clock&);
  void carry(mail, on_receipt) override;

 private:
  void put(mail const&);

  std::filesystem::path folder_;
  io& files_;
  clock& time_;
  std::uint64_t number_ = 0;
};

}  // namespace chepiao::outbound
