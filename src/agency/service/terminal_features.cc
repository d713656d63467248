#include "agency/service/terminal_features.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "agency/directory/terminal_refusals.h"
#include "agency/service/cloud.h"
#include "platform/base/await_result.h"

namespace chepiao::agency {
namespace {

std::vector<offices::terminal const*> targeted_terminals(offices::records const& records,
                                                         account_id user,
                                                         task_target const& target) {
  auto out = std::vector<offices::terminal const*>{};
  for (auto const office : target.offices) {
    for (auto const* const each : records.terminals->serving(user, office)) {
      auto const& terms = each->details.terms;
      if (terms.mode != terminal_mode::disabled &&
          (target.group == terminal_group{} || target.group == terms.group) &&
          (target.terminals.empty() || std::ranges::count(target.terminals, each->id) > 0)) {
        out.push_back(each);
      }
    }
  }
  return out;
}

// The version is noted after the features, so it proves that they are known.
bool has_known_features(api::agency_cloud& service, offices::terminal const& terminal) {
  auto const seen = service.back.watch.last_of(terminal.id);
  return seen && (terminal.details.terms.is_simple || !seen->facts.version.empty());
}

}  // namespace

result<void> declare_terminal_features(api::agency_cloud& service,
                                       terminal_id id,
                                       feature_set features) {
  auto const stored_terms = [&] {
    auto const records = service.back.now();
    return records->terminals->find_or_deleted(id)->details.terms;
  };
  if (stored_terms().features != features) {
    TRY(service.back.terminals.set_features(id, features));
  }
  // Also without a change: the last attempt may have failed between the two steps.
  return await_result<void>([&](auto done) {
    service.tasks.terminals().put({.terminal = id, .terms = stored_terms()}, std::move(done));
  });
}

result<void> check_terminal_features(api::agency_cloud& service,
                                     account_id user,
                                     task_target const& target,
                                     feature_set needs) {
  if (needs.none()) {
    return {};
  }
  auto const records = service.back.now();
  auto const terminals = targeted_terminals(*records, user, target);
  auto const is_outdated = [&](offices::terminal const* each) {
    return !each->details.terms.has_features(needs) && has_known_features(service, *each);
  };
  return !terminals.empty() && std::ranges::all_of(terminals, is_outdated)
             ? refuse(refusal_code::terminal_outdated)
             : result<void>{};
}

}  // namespace chepiao::agency
