#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/event.h"
#include "sales/inventory/admission.h"
#include "sales/quota/quota_book.h"

namespace chepiao {

// The plans of a book made ready for each departure of a timetable. Unchanging: one object serves
// the writer and all readers.
class quota_policies {
 public:
  quota_policies(quota_book, timetable const&);

  // Null: no plan fits the departure, whoever comes first has what is free.
  admission_policy const* policy_for(departure_id) const;
  channel_id channel(sales_channel) const;
  // The first moment after `after` at which a protection of the departure keeps less, when its run
  // leaves its first stop at `leaves`. Nothing when none does.
  std::optional<instant> next_release(departure_id, instant leaves, instant after) const;

 private:
  static_quota const* quota_for(departure_id) const;

  quota_book book_;
  // Days on which another plan may begin to fit, rising; plans of a service stand side by side, one
  // for the days before the first of them, and one from each on.
  std::vector<service_day> edges_;
  std::vector<std::unique_ptr<static_quota const>> policies_;
};

}  // namespace chepiao
