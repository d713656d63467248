#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "back_office/compensation/claim_service.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"

namespace chepiao::compensation {

// Finds the late journeys of recent departures, lists them as claims, and pays or notifies their
// buyers. A delayed, shortened or cancelled departure is looked at whenever it changes, and every
// departure once it has closed. Repeating a review pays and sends nothing twice. Any thread.
class delay_review {
 public:
  // Time for a dispatcher to correct the delay and record its cause.
  static constexpr auto kWaitAfterArrival = seconds{30 * 60};
  static constexpr auto kDaysReviewed = 7;

  struct mail_port {
    std::function<std::optional<recipient>(account_id)> recipient_of;
    // Blocks until they are durable, and gives a result for each.
    std::function<std::vector<result<void>>(std::vector<outbound::letter>)> send;
    // Tells the agency that sold it, if any did, what is due. A repeat must do nothing.
    std::function<result<void>(assessed_booking const&, minor_units earned)> notify_agency = {};
    std::function<bool(order_id booking)> is_sold_by_agency = {};
  };

  delay_review(claim_service& claims, mail_port mail) : claims_{claims}, mail_{std::move(mail)} {}

  // Blocks, and returns how many departures it has looked at. What is refused is logged, and tried
  // again by a later run. Throws sql::error.
  std::size_t run(std::stop_token const& = {});

 private:
  struct recent_departure;
  struct last_review {
    std::string state;  // of the departure and its cause
    instant next{};
  };

  std::vector<recent_departure> recent_departures(service_day since, service_day until) const;
  // When it has to be looked at again, if nothing changes.
  instant review(departure_id, std::stop_token const&);
  bool is_paid_unasked(late_journey const&) const;
  bool is_sold_by_agency(order_id booking) const;
  bool notify_agency(assessed_booking const&, minor_units earned) const;
  bool settle(std::vector<assessed_booking>);

  claim_service& claims_;
  mail_port mail_;
  std::mutex running_;
  std::map<departure_id, last_review> reviews_;
};

}  // namespace chepiao::compensation
