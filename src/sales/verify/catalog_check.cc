#include "sales/verify/catalog_check.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

namespace chepiao {
namespace {

std::string version_text(catalog_version version) {
  return "version " + std::to_string(std::to_underlying(version));
}

template <typename... Kinds>
bool is_one_of(event const& e) {
  return (std::holds_alternative<Kinds>(e) || ...);
}

}  // namespace

void catalog_check::record_begins(record const& r, findings& out) const {
  auto const follows =
      is_one_of<departure_opened, departure_described, departure_revised, departure_cancelled,
                order_affected, order_cancelled, catalog_followed>;
  if (following_ && (r.identity || !std::ranges::all_of(r.events, follows))) {
    out.add("decided_while_following", version_text(version_));
  }
}

void catalog_check::activated(catalog_activated const& e, findings& out) {
  out.demand(e.version > version_, "version_does_not_rise",
             version_text(e.version) + " after " + version_text(version_));
  version_ = e.version;
  following_ = e.on_conflict;
  notified_.clear();
}

void catalog_check::followed(catalog_followed const& e, findings& out) {
  out.demand(following_ && e.version == version_, "followed_without_activation",
             version_text(e.version));
  following_.reset();
  notified_.clear();
}

void catalog_check::revised(departure_revised const& e, bool loses_places, findings& out) const {
  auto const name = "departure " + to_text(e.departure);
  out.demand(following_.has_value(), "revised_without_activation", name);

  out.demand(!loses_places || following_ != conflict_policy::refuse, "conflict_not_refused", name);
}

void catalog_check::cancelled(departure_cancelled const& e, findings& out) const {
  out.demand(e.withdrawn == following_.has_value(),
             e.withdrawn ? "revised_without_activation" : "decided_while_following",
             "departure " + to_text(e.departure));
}

void catalog_check::affected(order_affected const& e, findings& out) {
  if (e.change != order_change::schedule_changed) {
    return;
  }
  // Passengers who are moved afterwards get their fee-free tickets without another notice.
  out.demand(following_ || !e.notifies, "revised_without_activation", to_text(e.order));
  out.demand(!e.notifies || notified_.insert(e.order).second, "notified_twice",
             to_text(e.order) + " of " + version_text(version_));
}

}  // namespace chepiao
