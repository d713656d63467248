#include "sales/inventory/availability.h"

#include <algorithm>
#include <utility>

#include "platform/base/check.h"

namespace chepiao {
namespace {

constexpr auto kDays = std::size_t{64};
// Readers use counts for the length of a request without owning them. Retired counts therefore stay
// for a time, since a catalog version can retire thousands at once, and up to a number, since log
// time can jump.
constexpr auto kRetiredFor = seconds{30};
constexpr auto kRetiredKept = std::size_t{1000};

std::size_t day_position(service_day day) {
  return std::size_t{static_cast<std::uint32_t>(day.days)} % kDays;
}

}  // namespace

struct availability::slot {
  std::atomic<free_counts const*> current{nullptr};
  std::shared_ptr<free_counts const> owner;
  // For a day that is a multiple of kDays away, which a long presale period has.
  std::atomic<slot*> next{nullptr};

  bool holds(service_day day) const { return owner != nullptr && owner->day() == day; }
};

struct availability::table {
  explicit table(std::size_t services) : by_service(services) {}
  std::vector<std::atomic<slot*>> by_service;
};

availability::availability(std::size_t services) {
  table_.store(tables_.emplace_back(std::make_unique<table>(services)).get());
}

availability::~availability() = default;

availability::slot* availability::slot_of(departure_id id) const {
  auto const& services = table_.load(std::memory_order_acquire)->by_service;
  auto const service = std::size_t{std::to_underlying(id.service)};
  auto* const days =
      service < services.size() ? services[service].load(std::memory_order_acquire) : nullptr;
  return days != nullptr ? days + day_position(id.day) : nullptr;
}

availability::slot& availability::make_slot(departure_id id) {
  if (auto* const there = slot_of(id)) {
    return *there;
  }
  auto const service = std::size_t{std::to_underlying(id.service)};
  if (auto const& old = tables_.back()->by_service; service >= old.size()) {
    auto larger = std::make_unique<table>(std::max(2 * old.size(), service + 1));
    for (auto i = std::size_t{0}; i < old.size(); ++i) {
      larger->by_service[i].store(old[i].load(std::memory_order_relaxed),
                                  std::memory_order_relaxed);
    }
    table_.store(tables_.emplace_back(std::move(larger)).get(), std::memory_order_release);
  }
  auto* const days = services_.emplace_back(std::make_unique<slot[]>(kDays)).get();
  tables_.back()->by_service[service].store(days, std::memory_order_release);
  return days[day_position(id.day)];
}

free_counts const* availability::find(departure_id id) const {
  for (auto const* at = slot_of(id); at != nullptr; at = at->next.load(std::memory_order_acquire)) {
    auto const* const counts = at->current.load(std::memory_order_acquire);
    if (counts != nullptr && counts->day() == id.day) {
      return counts;
    }
  }
  return nullptr;
}

std::uint64_t availability::version(departure_id id) const {
  auto const* const counts = find(id);
  return counts != nullptr ? counts->version() : 0;
}

std::vector<departure_id> availability::published_on(service_day day) const {
  auto out = std::vector<departure_id>{};
  auto const services = table_.load(std::memory_order_acquire)->by_service.size();
  for (auto service = std::uint32_t{0}; service < services; ++service) {
    if (auto const id = departure_id{service_id{service}, day}; find(id) != nullptr) {
      out.push_back(id);
    }
  }
  return out;
}

void availability::publish(departure_id id, std::shared_ptr<free_counts const> counts) {
  CHECK(counts != nullptr && counts->day() == id.day);
  auto const is_new = find(id) == nullptr;
  auto* place = &make_slot(id);
  while (is_new ? place->owner != nullptr : !place->holds(id.day)) {
    if (place->next.load(std::memory_order_relaxed) == nullptr) {
      place->next.store(services_.emplace_back(std::make_unique<slot[]>(1)).get(),
                        std::memory_order_release);
    }
    place = place->next.load(std::memory_order_relaxed);
  }
  if (place->owner == counts) {
    return;
  }
  place->current.store(counts.get(), std::memory_order_release);
  if (auto before = std::exchange(place->owner, std::move(counts))) {
    retired_.push_back({.counts = std::move(before)});
  }
}

void availability::withdraw(departure_id id) {
  for (auto* at = slot_of(id); at != nullptr; at = at->next.load(std::memory_order_relaxed)) {
    if (at->holds(id.day)) {
      at->current.store(nullptr, std::memory_order_release);
      retired_.push_back({.counts = std::exchange(at->owner, nullptr)});
    }
  }
}

void availability::release_retired(instant now) {
  for (auto at = retired_.rbegin(); at != retired_.rend() && !at->since; ++at) {
    at->since = now;
  }
  while (retired_.size() > kRetiredKept && now - *retired_.front().since >= kRetiredFor) {
    retired_.pop_front();
  }
}

}  // namespace chepiao
