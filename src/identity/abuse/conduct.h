#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "identity/abuse/risk_rules.h"
#include "platform/base/instant.h"

namespace chepiao {

// How somebody's orders are treated now, mostly why, and until when if nothing new is added.
struct risk_verdict {
  risk_grade grade = risk_grade::served;
  risk_reason why{};
  std::uint16_t points = 0;
  instant until{};
  friend bool operator==(risk_verdict const&, risk_verdict const&) = default;
};

// What is remembered of one account: all whole numbers, all decaying. Zero bytes: never seen.
class conduct {
 public:
  void signed_up(risk_rules const&, instant now);
  void signed_in(instant now) { signed_in_at_ = now; }
  void looked(risk_rules const&, instant now);
  void ordered(risk_rules const&, instant now);
  void returned(risk_rules const&, instant now);  // seats that were held and not paid
  void kept(risk_rules const&, instant now);      // they were paid
  void blame(risk_rules const&, risk_reason, instant now);
  void solved(risk_rules const&, instant now);  // a challenge
  void excuse(instant until);                   // staff knows better

  // Who solved a challenge lately is served where others would be challenged.
  risk_verdict verdict(risk_rules const&, instant now) const;
  std::int64_t worth(instant now) const;

  // The device that this account was last seen on, 0 for none.
  std::uint64_t device() const { return device_; }
  void use(std::uint64_t device) { device_ = device; }

 private:
  using sixteenths = std::uint16_t;

  void decay(risk_rules const&, instant now);
  void keep_pace(risk_rules const&, instant now);
  std::uint16_t points() const;
  risk_reason heaviest() const;

  instant signed_in_at_{};
  instant looked_at_{};
  instant acted_at_{};
  instant decayed_at_{};
  instant proof_until_{};
  instant excused_until_{};
  std::uint64_t device_ = 0;
  std::array<sixteenths, kRiskReasons> parts_{};  // the points of each reason
  sixteenths kept_ = 0;
  sixteenths returned_ = 0;
  std::int32_t gap_ms_ = 0;
  std::uint8_t even_gaps_ = 0;
};

}  // namespace chepiao
