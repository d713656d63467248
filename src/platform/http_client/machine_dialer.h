#pragma once

#include "platform/http_client/dialer.h"

namespace chepiao::outbound {

// For services of many machines: https://NAME[:PORT]@ADDRESS/... is asked of the machine at that
// address, which has to show the certificate of that name. All other URLs go the dialer's way.
class machine_dialer final : public caller {
 public:
  explicit machine_dialer(dialer& way) : way_{way} {}  // which outlives it
  void send(call, on_answer) override;

 private:
  dialer& way_;
};

}  // namespace chepiao::outbound
