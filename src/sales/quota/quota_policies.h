#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/event.h"
#include "sales/inventory/admission.h"
#include "sales/quota/quota_book.h"

namespace chepiao {

class bid_price_quota;
struct forecast_row;
struct tariff;

// The plans of a book made ready for each departure of a timetable. Unchanging: one object serves
// the writer and all readers.
class quota_policies {
 public:
  quota_policies(quota_book, timetable const&);
  // With bid prices where a plan selects them and there is a forecast. May take seconds.
  quota_policies(quota_book, timetable const&, tariff const&, std::span<forecast_row const>);

  quota_book const& book() const { return book_; }

  // Null: no plan fits the departure, whoever comes first has what is free.
  admission_policy const* policy_for(departure_id) const;
  channel_id channel(sales_channel) const;
  // The first moment after `after` at which a protection or a bid price keeps less, when the run
  // leaves its first stop at `leaves`. Nothing when none does.
  std::optional<instant> next_release(departure_id, instant leaves, instant after) const;

 private:
  std::size_t position_of(departure_id) const;  // in policies_
  static_quota const* quota_for(departure_id) const;
  bid_price_quota const* bid_prices_for(departure_id) const;

  quota_book book_;
  // Days on which another plan may begin to fit, rising; plans of a service stand side by side, one
  // for the days before the first of them, and one from each on.
  std::vector<service_day> edges_;
  std::vector<std::unique_ptr<static_quota const>> policies_;
  // By position in policies_ and day of the week.
  std::map<std::pair<std::size_t, int>, std::shared_ptr<bid_price_quota const>> bid_prices_;
};

}  // namespace chepiao
