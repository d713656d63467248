#pragma once

// What a draft's edits of prices do to the periods before the latest (price_timeline.h).

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/draft.h"
#include "planning/catalog_drafts/draft_error.h"

namespace chepiao {

class draft_view;

inline constexpr auto kFarePeriods = std::string_view{"fare-periods"};

// `edited` has the draft's edits in its latest prices. If the draft schedules a change, they apply
// from its day. Otherwise they also apply to the earlier periods that had the same price.
draft_result<catalog_bundle> with_dated_prices(catalog_bundle edited, draft_view const&);

// If that edit schedules a change, drops it with its prices, which would otherwise apply at once.
bool drop_scheduled_change(draft_edits&, draft_edits::key_type const&);

}  // namespace chepiao
