#include "sales/quota/quota_policies.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sales/quota/bid_price_quota.h"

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

quota_policies::quota_policies(quota_book book,
                               timetable const& schedule,
                               tariff const& prices,
                               std::span<forecast_row const> forecasts)
    : quota_policies{std::move(book), schedule} {
  auto const by_train = forecasts_by_train(forecasts);
  auto days = edges_;  // one of each period
  days.push_back(edges_.empty() ? service_day{} : edges_.front() + -1);
  for (auto const& run : schedule.services) {
    if (run.calls.empty() || !book_.uses_bid_prices(run)) {
      continue;
    }
    auto const week = bid_prices_of(schedule, prices, run, by_train);
    for (auto const day : days) {
      auto const at = position_of({run.id, day});
      for (auto i = std::size_t{0}; i < week.size() && book_.uses_bid_prices(run, day); ++i) {
        if (!week[i].empty()) {
          bid_prices_[{at, static_cast<int>(i)}] =
              std::make_shared<bid_price_quota const>(*policies_[at], week[i]);
        }
      }
    }
  }
}

admission_policy const* quota_policies::policy_for(departure_id id) const {
  if (auto const* const priced = bid_prices_for(id)) {
    return priced;
  }
  return quota_for(id);
}

std::size_t quota_policies::position_of(departure_id id) const {
  auto const past = std::ranges::upper_bound(edges_, id.day) - edges_.begin();
  return std::to_underlying(id.service) * (edges_.size() + 1) + static_cast<std::size_t>(past);
}

bid_price_quota const* quota_policies::bid_prices_for(departure_id id) const {
  auto const at = bid_prices_.find({position_of(id), weekday(id.day)});
  return at != bid_prices_.end() ? at->second.get() : nullptr;
}

static_quota const* quota_policies::quota_for(departure_id id) const {
  auto const at = position_of(id);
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
  if (auto const steps = (leaves - after - milliseconds{1}) / bid_prices::kStep;
      steps > 0 && bid_prices_for(id) != nullptr) {
    next = leaves - steps * bid_prices::kStep;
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
