#pragma once

#include "catalog/bundle/presets.h"
#include "planning/catalog_drafts/draft.h"

namespace chepiao {

// The preset that a draft's `network` names; null if it names none.
catalog_preset const* chosen_preset(draft_edits const&);

// The neutral preset that these edits start a new installation with: the chosen one, or that of
// the network's currency. Null if the base stays as it is.
catalog_preset const* starting_preset(catalog_bundle const& base, draft_edits const&);

}  // namespace chepiao
