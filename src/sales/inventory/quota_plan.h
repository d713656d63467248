#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/inventory/admission.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// From so long before the departure on only this share of a protection is left.
struct release_step {
  seconds before{0};
  std::uint16_t left_permille = 0;
  friend bool operator==(release_step const&, release_step const&) = default;
};

// Seats kept free on every segment of a part of the run, for those who are entitled.
struct protection {
  std::optional<place_class_id> place_class{};  // nothing: in every class
  std::optional<stretch> part{};                // nothing: the whole run

  // Entitled is who meets all of these.
  std::uint16_t segments_min = 0;              // travels at least so many segments
  std::vector<stop_index> boards_at{};         // gets on at one of these; empty: anywhere
  std::uint64_t channels = ~std::uint64_t{0};  // a bit for each channel_id

  // The larger of the two; `permille` of the seats of the class.
  std::uint16_t seats = 0;
  std::uint16_t permille = 0;
  std::vector<release_step> releases{};  // the earliest first: `before` falls
};

// The protections of one departure.
struct quota_plan {
  std::string name{};
  std::uint32_t version = 0;
  std::vector<protection> protections{};
};

// Quotas fixed in advance, nested: a request may have what is free on its stretch, as long as on
// each segment that it touches as many seats stay free as the largest protection there asks for to
// which it is not entitled. So a seat kept for long journeys also serves one kept for a channel,
// and nobody is kept from seats by a protection that is for him.
class static_quota final : public admission_policy {
 public:
  explicit static_quota(quota_plan plan) : plan_{std::move(plan)} {}

  std::uint16_t admitted(free_view const&, place_class_id, sale_request const&) const override;
  quota_plan const& plan() const { return plan_; }

 private:
  quota_plan plan_;
};

// How many seats it keeps so long before the departure, of a class with so many.
std::uint16_t kept_seats(protection const&, std::uint16_t seats, seconds before_departure);

}  // namespace chepiao
