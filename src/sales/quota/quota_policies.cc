#include "sales/quota/quota_policies.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace chepiao {
namespace {

std::string_view name_of(sales_channel channel) {
  switch (channel) {
    case sales_channel::web:
      return "web";
    case sales_channel::counter:
      return "counter";
    case sales_channel::agency:
      return "agency";
  }
  return "web";
}

std::vector<service_day> edges_of(quota_book const& book) {
  auto edges = std::vector<service_day>{};
  for (auto const& plan : book.plans()) {
    if (plan.from) {
      edges.push_back(*plan.from);
    }
    if (plan.until) {
      edges.push_back(*plan.until + 1);
    }
  }
  std::ranges::sort(edges);
  edges.erase(std::ranges::unique(edges).begin(), edges.end());
  return edges;
}

std::unique_ptr<static_quota const> policy_of(quota_book const& book,
                                              timetable const& schedule,
                                              service const& run,
                                              service_day day) {
  auto plan = run.calls.empty() ? std::nullopt : book.plan_for(schedule, run, day);
  return plan ? std::make_unique<static_quota const>(*std::move(plan)) : nullptr;
}

}  // namespace

quota_policies::quota_policies(quota_book book, timetable const& schedule)
    : book_{std::move(book)}, edges_{edges_of(book_)} {
  if (book_.plans().empty()) {
    return;
  }
  policies_.reserve(schedule.services.size() * (edges_.size() + 1));
  for (auto const& run : schedule.services) {
    auto const before = edges_.empty() ? service_day{} : edges_.front() + -1;
    policies_.push_back(policy_of(book_, schedule, run, before));
    for (auto const edge : edges_) {
      policies_.push_back(policy_of(book_, schedule, run, edge));
    }
  }
}

admission_policy const* quota_policies::policy_for(departure_id id) const {
  return quota_for(id);
}

static_quota const* quota_policies::quota_for(departure_id id) const {
  auto const past = std::ranges::upper_bound(edges_, id.day) - edges_.begin();
  auto const at =
      std::to_underlying(id.service) * (edges_.size() + 1) + static_cast<std::size_t>(past);
  return at < policies_.size() ? policies_[at].get() : nullptr;
}

std::optional<instant> quota_policies::next_release(departure_id id,
                                                    instant leaves,
                                                    instant after) const {
  auto next = std::optional<instant>{};
  auto const* const quota = quota_for(id);
  if (quota == nullptr) {
    return next;
  }
  for (auto const& p : quota->plan().protections) {
    for (auto const& step : p.releases) {
      auto const at = leaves - step.before;
      if (at > after && (!next || at < *next)) {
        next = at;
      }
    }
  }
  return next;
}

channel_id quota_policies::channel(sales_channel channel) const {
  return book_.channel_or_other(name_of(channel));
}

}  // namespace chepiao
