#include "planning/catalog_drafts/draft_preset.h"

#include <algorithm>

#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"

namespace chepiao {
namespace {

entity_value edited_network(draft_edits const& edits) {
  auto const found = edits.find({"network", {}});
  return found == edits.end() ? std::nullopt : value_of_edit(found->second);
}

}  // namespace

catalog_preset const* chosen_preset(draft_edits const& edits) {
  auto const network = edited_network(edits);
  return network ? find_preset(text_in(*network, "preset")) : nullptr;
}

catalog_preset const* starting_preset(catalog_bundle const& base, draft_edits const& edits) {
  auto const network = edited_network(edits);
  if (!network || !is_new_installation(base)) {
    return nullptr;
  }
  auto money = currency{};
  std::ranges::copy(text_in(*network, "currency").substr(0, money.code.size()), money.code.begin());
  auto const* const chosen = chosen_preset(edits);
  auto const& preset = chosen != nullptr ? *chosen : preset_for(money);
  return is_neutral(preset) ? &preset : nullptr;
}

}  // namespace chepiao
