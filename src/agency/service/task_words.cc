#include "agency/service/task_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao::api::cloud {
namespace {

struct state_words {
  std::string_view code;
  std::string_view status;
};

// All in the order of their enums.
constexpr auto kStates = std::to_array<state_words>({{"PENDING", "待分配"},
                                                     {"ASSIGNED", "已分配"},
                                                     {"RUNNING", "执行中"},
                                                     {"RETRY_WAIT", "待分配"},
                                                     {"UNCERTAIN", "执行中"},
                                                     {"MANUAL", "执行中"},
                                                     {"DONE", "已完成"},
                                                     {"FAILED", "失败"},
                                                     {"CANCELLED", "失败"},
                                                     {"EXPIRED", "失败"}});
constexpr auto kSources = std::to_array<std::string_view>({"page", "api", "schedule", "host"});
constexpr auto kSteps =
    std::to_array<std::string_view>({"accepted", "assigned", "released", "taken", "ranked",
                                     "cancel_asked", "ended", "late_result"});
constexpr auto kReasons = std::to_array<std::string_view>(
    {"not_taken", "terminal_lost", "moved", "lease_ended", "not_now", "not_done", "cannot_tell",
     "asked_again_by_staff", "wait_over", "fare_unclear"});

template <typename Enum, typename Table>
std::optional<Enum> named(Table const& table, std::string_view name) {
  auto const at = std::ranges::find(table, name);
  return at == table.end() ? std::nullopt : std::optional{static_cast<Enum>(at - table.begin())};
}

}  // namespace

std::string_view code_of(agency::task_state state) {
  return enum_entry(kStates, state).code;
}

std::string_view status_of(agency::task_state state) {
  return enum_entry(kStates, state).status;
}

std::optional<agency::task_state> state_named(std::string_view code) {
  auto const at = std::ranges::find(kStates, code, &state_words::code);
  return at == kStates.end() ? std::nullopt
                             : std::optional{static_cast<agency::task_state>(at - kStates.begin())};
}

std::string_view name_of(bureau::task_source source) {
  return enum_entry(kSources, source);
}

std::optional<bureau::task_source> source_named(std::string_view name) {
  return named<bureau::task_source>(kSources, name);
}

std::string_view name_of(bureau::task_step step) {
  return enum_entry(kSteps, step);
}

std::string_view name_of(agency::task_released::reason why) {
  return enum_entry(kReasons, why);
}

}  // namespace chepiao::api::cloud
