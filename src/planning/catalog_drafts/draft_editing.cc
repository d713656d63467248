#include <set>
#include <utility>

#include "planning/catalog_drafts/dated_prices.h"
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

// `view` shows `edits`.
draft_result<void> edit_displaced(draft_edits& edits,
                                  draft_view const& view,
                                  collection const& of,
                                  entity_key const& written) {
  if (auto other = of.displaced(view, written)) {
    auto& [key, body] = *other;
    auto edit = TRY(view.batch_edit(of, key, std::move(body)));
    record_edit(edits, {std::string{of.is.name}, key}, std::move(edit));
  }
  return {};
}

}  // namespace

draft_result<shared_draft> draft_service::readable(std::string const& id) const {
  if (id != kInForce) return get(id);
  return std::make_shared<draft const>(draft{.id = id, .name = {}});
}

draft_result<draft_view> draft_service::view_of(draft const& d) {
  auto const in_force = versions_.in_force();
  return draft_view{d.feed ? TRY(feeds_.bundle_of(*d.feed, in_force)) : in_force.content, d.edits,
                    time_.now()};
}

draft_result<draft_service::written_entity> draft_service::edit(std::string const& id,
                                                                collection const& of,
                                                                std::string_view key_segment,
                                                                precondition const& expected,
                                                                entity_change const& change) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  auto const view = TRY(view_of(changed));
  auto const key = TRY(view.key_of(of, key_segment));
  auto const before = view.find(of, key);
  TRY(expected.check(entity_tag(before)));
  auto value = TRY(change(before));
  auto const is_deletion = !value;
  auto const name = draft_view::entity_name{of.is.name, key};
  if (!is_deletion || !drop_scheduled_change(changed.edits, name)) {
    record_edit(changed.edits, name, TRY(view.edit(of, key, std::move(value))));
  }
  TRY(edit_displaced(changed.edits, view, of, key));
  auto out = written_entity{.shown = is_deletion ? boost::json::object{} : TRY(view.show(of, key)),
                            .is_new = !before};
  TRY(save_edits(std::move(changed)));
  return out;
}

draft_result<draft_service::written_batch> draft_service::edit_all(
    std::string const& id, std::vector<entity_write> writes) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  auto const view = TRY(view_of(changed));
  auto names = std::vector<draft_view::entity_name>{};
  auto const apply = [&](entity_write& write) -> draft_result<void> {
    auto const& of = *write.of;
    auto const key = TRY(view.key_of(of, write.key));
    TRY(write.expected.check(entity_tag(view.find(of, key))));
    auto name = draft_view::entity_name{of.is.name, key};
    if (write.value || !drop_scheduled_change(changed.edits, name)) {
      record_edit(changed.edits, name, TRY(view.batch_edit(of, key, std::move(write.value))));
    }
    TRY(edit_displaced(changed.edits, view, of, key));
    names.push_back(std::move(name));
    return {};
  };
  for (auto& write : writes) {
    if (auto done = apply(write); !done) {
      done.error().details["index"] = names.size();
      return std::unexpected{std::move(done).error()};
    }
  }
  auto out = written_batch{};
  auto removed = std::set<draft_view::entity_name>{};
  for (auto const& name : names) {
    auto const& of = collection_named(name.first);
    if (view.find(of, name.second)) {
      out.shown.emplace_back(TRY(view.show(of, name.second)));
    } else {
      out.shown.emplace_back(nullptr);
      removed.insert(name);
    }
  }
  TRY(view.check_unused(removed));
  out.revision = TRY(save_edits(std::move(changed)));
  return out;
}

// Saving a form as it was must not outdate a review.
draft_result<std::int64_t> draft_service::save_edits(draft changed) {
  auto const is_same = changed.edits == TRY(store_.get(changed.id))->edits;
  if (is_same) return changed.revision;
  return TRY(save_revision(std::move(changed)))->revision;
}

draft_result<void> draft_service::discard(std::string const& id,
                                          collection const& of,
                                          std::string_view key,
                                          precondition const& expected) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  TRY(expected.check(draft_tag(changed)));
  auto const view = TRY(view_of(changed));
  auto const name = draft_view::entity_name{of.is.name, TRY(view.key_of(of, key))};
  if (changed.edits.erase(name) == 0) return refuse(refusal_code::unknown_entity);
  TRY(save_revision(std::move(changed)));
  return {};
}

}  // namespace chepiao
