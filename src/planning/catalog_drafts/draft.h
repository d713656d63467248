#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include <boost/json/object.hpp>

#include "catalog/bundle_import/import_bundle.h"
#include "planning/catalog_drafts/entity_key.h"
#include "planning/catalog_versions/import_risks.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/catalog_version.h"

namespace chepiao {

// The new state of one entity.
struct draft_edit {
  std::string value;     // JSON; empty: deleted
  std::string base_tag;  // of the entity before the draft first changed it; empty: there was none
  friend bool operator==(draft_edit const&, draft_edit const&) = default;
};

// By collection and key.
using draft_edits = std::map<std::pair<std::string, entity_key>, draft_edit>;

// A feed that is kept with a draft, and imported on top of whichever version is in force.
struct draft_feed {
  std::string folder;  // in the drafts' folder
  feed_format format{};
  std::string encoding{};           // as in import_request
  catalog_version uploaded_onto{};  // the version in force at its first import
  boost::json::object report{};     // of its first import; empty before that
  bool replaces_all = false;        // as in import_request, like the rest
  bool keeps_terms = false;
  std::string preset{};
  std::optional<std::vector<std::string>> agencies{};
  bool discards_edits = false;
};

// When and how a draft is activated.
struct draft_schedule {
  instant at{};
  std::string comment{};  // of the version; empty: that of the draft, or its name
  conflict_policy on_conflict{};
  std::optional<account_id> author{};  // none: the command line
  accepted_risks accepted{};           // of a draft with a feed
};

// Whoever replaces everything has agreed to lose what the source lacks.
inline import_guard guard_for(accepted_risks accepted, bool replaces_all) {
  if (replaces_all) {
    accepted.insert({risk_kind::fares, risk_kind::days, risk_kind::capacity});
  }
  return {std::move(accepted)};
}

// Changes to the catalog that are not in force yet. It holds no catalog of its own: the feed and
// then the edits are applied to the version in force whenever it is read or activated.
struct draft {
  std::string id;
  std::string name;
  std::string comment{};
  std::optional<account_id> author{};  // none: the command line
  instant created_at{};
  instant updated_at{};
  std::int64_t revision = 1;  // rises with each change of the name, comment, feed or edits

  std::optional<draft_feed> feed{};
  draft_edits edits{};

  std::optional<draft_feed> upload{};  // being imported; it replaces `feed` if it is usable
  std::optional<draft_schedule> schedule{};
  catalog_version activated_as{};  // an activated draft keeps no feed and no edits
  // Why the last upload or scheduled activation failed, as draft_error::json(); else empty.
  boost::json::object failure{};
  std::string fetched_digest{};  // of a feed that the server fetched; empty for any other draft
  // What was applied of such a feed although it waits, in `en` and `zh`; else empty.
  boost::json::object applied_in_part{};

  bool is_activated() const { return activated_as != catalog_version{}; }
  // None for a draft of edits, which somebody made one by one.
  std::optional<import_guard> guard(accepted_risks accepted) const {
    return feed ? std::optional{guard_for(std::move(accepted), feed->replaces_all)} : std::nullopt;
  }
};

}  // namespace chepiao
