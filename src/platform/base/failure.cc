#include "platform/base/failure.h"

#include <cxxabi.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>
#include <new>
#include <system_error>
#include <typeinfo>

#include <spdlog/spdlog.h>

#include "platform/base/bytes.h"
#include "platform/base/enum_table.h"

namespace chepiao {
namespace {

constexpr auto kRepeatInterval = std::chrono::seconds{10};
constexpr auto kRememberedLinesMax = std::size_t{1024};
constexpr auto kDamagedFilesMax = std::size_t{256};

struct failure_registry {
  std::mutex mutex;
  failure_totals totals;
  std::map<std::string, std::chrono::steady_clock::time_point> logged_at;
};

// Never destroyed, since threads may still report while the process exits.
failure_registry& process_failures() {
  static auto* const registry = new failure_registry;
  return *registry;
}

std::string type_name_of(std::exception const& failure) {
  auto const* const mangled = typeid(failure).name();
  auto const name = std::unique_ptr<char, void (*)(void*)>{
      abi::__cxa_demangle(mangled, nullptr, nullptr, nullptr), std::free};
  return name ? name.get() : mangled;
}

// invalid_argument is what parsers throw, and they quote their input, which may be personal data.
std::string description_of(std::exception const& failure) {
  auto const may_quote_input = dynamic_cast<std::invalid_argument const*>(&failure) != nullptr;
  auto text = may_quote_input ? type_name_of(failure) : std::string{failure.what()};
  std::ranges::replace(text, '\n', ' ');
  return text;
}

}  // namespace

std::string_view name_of(failure_cause cause) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"storage_full", "store_damaged", "store_error", "out_of_memory", "other"});
  return enum_entry(kNames, cause);
}

bool means_disk_full(int error_number) {
  return error_number == ENOSPC || error_number == EDQUOT;
}

failure_cause cause_of(std::exception const& failure) {
  if (auto const* const of_store = dynamic_cast<storage_failure const*>(&failure)) {
    return of_store->cause();
  }
  if (auto const* const of_system = dynamic_cast<std::system_error const*>(&failure)) {
    return means_disk_full(of_system->code().value()) ? failure_cause::storage_full
                                                      : failure_cause::store_error;
  }
  if (dynamic_cast<corrupt_bytes const*>(&failure) != nullptr) {
    return failure_cause::store_damaged;
  }
  return dynamic_cast<std::bad_alloc const*>(&failure) != nullptr ? failure_cause::out_of_memory
                                                                  : failure_cause::other;
}

refusal_id refusal_for(failure_cause cause) {
  switch (cause) {
    case failure_cause::storage_full:
      return refusal_code::storage_full;
    case failure_cause::store_damaged:
    case failure_cause::store_error:
      return refusal_code::storage_failed;
    case failure_cause::out_of_memory:
      return refusal_code::overloaded;
    case failure_cause::other:
      break;
  }
  return refusal_code::internal;
}

refusal_id report_failure(std::string_view activity, std::exception const& failure) {
  auto const cause = cause_of(failure);
  auto const* const of_store = dynamic_cast<storage_failure const*>(&failure);
  {
    auto& registry = process_failures();
    auto const lock = std::lock_guard{registry.mutex};
    ++registry.totals.by_cause.at(std::to_underlying(cause));
    auto& damaged = registry.totals.damaged_files;
    if (cause == failure_cause::store_damaged && of_store != nullptr && !of_store->file().empty() &&
        damaged.size() < kDamagedFilesMax && std::ranges::count(damaged, of_store->file()) == 0) {
      damaged.push_back(of_store->file());
    }
  }
  log_repeating_error(
      fmt::format("{} failed ({}): {}", activity, name_of(cause), description_of(failure)));
  return refusal_for(cause);
}

void log_repeating_error(std::string const& line) {
  auto const now = std::chrono::steady_clock::now();
  {
    auto& registry = process_failures();
    auto const lock = std::lock_guard{registry.mutex};
    auto& logged_at = registry.logged_at;
    auto const is_old = [&](auto const& each) { return now - each.second >= kRepeatInterval; };
    if (auto const found = logged_at.find(line); found != logged_at.end() && !is_old(*found)) {
      return;
    }
    std::erase_if(logged_at, is_old);
    if (logged_at.size() < kRememberedLinesMax) {
      logged_at.emplace(line, now);
    }
  }
  spdlog::error("{}", line);
}

failure_totals reported_failures() {
  auto& registry = process_failures();
  auto const lock = std::lock_guard{registry.mutex};
  return registry.totals;
}

}  // namespace chepiao
