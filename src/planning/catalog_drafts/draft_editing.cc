#include <set>
#include <utility>

#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/refusals.h"

// The methods of draft_service that read and edit entities.

namespace chepiao {
namespace {

void record_edit(draft_edits& edits,
                 draft_view::entity_name const& name,
                 std::optional<draft_edit> edit) {
  if (edit) {
    edits[name] = *std::move(edit);
  } else {
    edits.erase(name);
  }
}

}  // namespace

shared_draft draft_service::readable(std::string const& id) const {
  return id == kInForce ? std::make_shared<draft const>(draft{.id = id, .name = {}}) : get(id);
}

draft_view draft_service::view_of(draft const& d) {
  auto const in_force = versions_.in_force();
  return {d.feed ? feeds_.bundle_of(*d.feed, in_force) : in_force.content, d.edits, time_.now()};
}

draft_service::written_entity draft_service::edit(
    std::string const& id,
    collection const& of,
    std::string_view key_segment,
    precondition const& expected,
    std::function<entity_value(entity_value)> const& change) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = editable(id);
  auto const view = view_of(changed);
  auto const key = view.key_of(of, key_segment);
  auto const before = view.find(of, key);
  expected.check(entity_tag(before));
  auto value = change(before);
  auto const is_deletion = !value;
  record_edit(changed.edits, {std::string{of.is.name}, key}, view.edit(of, key, std::move(value)));
  auto out = written_entity{.shown = is_deletion ? boost::json::object{} : view.show(of, key),
                            .is_new = !before};
  save_edits(std::move(changed));
  return out;
}

draft_service::written_batch draft_service::edit_all(std::string const& id,
                                                     std::vector<entity_write> writes) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = editable(id);
  auto const view = view_of(changed);
  auto names = std::vector<draft_view::entity_name>{};
  for (auto& write : writes) {
    try {
      auto const& of = *write.of;
      auto const key = view.key_of(of, write.key);
      write.expected.check(entity_tag(view.find(of, key)));
      auto name = draft_view::entity_name{of.is.name, key};
      record_edit(changed.edits, name, view.batch_edit(of, key, std::move(write.value)));
      names.push_back(std::move(name));
    } catch (draft_error& error) {
      error.details["index"] = names.size();
      throw;
    }
  }
  auto out = written_batch{};
  auto removed = std::set<draft_view::entity_name>{};
  for (auto const& name : names) {
    auto const& of = collection_named(name.first);
    if (view.find(of, name.second)) {
      out.shown.emplace_back(view.show(of, name.second));
    } else {
      out.shown.emplace_back(nullptr);
      removed.insert(name);
    }
  }
  view.check_unused(removed);
  out.revision = save_edits(std::move(changed));
  return out;
}

// Saving a form as it was must not outdate a review.
std::int64_t draft_service::save_edits(draft changed) {
  auto const is_same = changed.edits == store_.get(changed.id)->edits;
  return is_same ? changed.revision : save_revision(std::move(changed))->revision;
}

void draft_service::discard(std::string const& id,
                            collection const& of,
                            std::string_view key,
                            precondition const& expected) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = editable(id);
  expected.check(draft_tag(changed));
  auto const name = std::pair{std::string{of.is.name}, view_of(changed).key_of(of, key)};
  if (changed.edits.erase(name) == 0) {
    throw draft_error{refusal_code::unknown_entity};
  }
  save_revision(std::move(changed));
}

}  // namespace chepiao
