#include <algorithm>

#include "agency/dispatch/codec.h"
#include "agency/dispatch/wire.h"

namespace chepiao::agency {
namespace {

// 0 on the wire is none.
template <typename Id, typename Number>
std::optional<Id> id_or_none(Number number) {
  return number == 0 ? std::nullopt : std::optional{Id{number}};
}

std::optional<locator> pnr_or_none(std::string const& text) {
  return text.empty() ? std::nullopt : std::optional{code_from<locator>(text)};
}

task_accepted taken_from(wire::TaskAccepted const& from) {
  auto wish = accept_task{
      .user = account_id{from.user()},
      .request = digest_from(from.request()),
      .fingerprint = digest_from(from.fingerprint()),
      .type = enum_from_wire(from.type(), task_type::change_ticket),
      .target = {},
      .for_each = from.for_each(),
      .choose_by = enum_from_wire(from.choose_by(), strategy::load_balance),
      .priority = narrowed<std::uint8_t>(from.priority()),
      .share = narrowed<std::uint8_t>(from.share()),
      .pnr = pnr_or_none(from.pnr()),
      .fee = fine_units{from.fee()},
      .is_charged_always = from.is_charged_always(),
      .fare_most = fine_units{from.fare_most()},
      .deadline = at_ms(from.deadline_ms()),
      .attempts_max = narrowed<std::uint8_t>(from.attempts_max()),
      .needs = feature_set{from.needs()},
  };
  for (auto const& office : from.offices()) {
    wish.target.offices.push_back(code_from<office_no>(office));
  }
  for (auto const terminal : from.terminals()) {
    wish.target.terminals.push_back(terminal_id{terminal});
  }
  wish.target.group = terminal_group{from.terminal_group()};
  return {.task = task_id{from.task()},
          .wish = std::move(wish),
          .part_of = id_or_none<task_id>(from.part_of()),
          .parts = narrowed<std::uint16_t>(from.parts())};
}

task_assigned taken_from(wire::TaskAssigned const& from) {
  return {.task = task_id{from.task()},
          .terminal = terminal_id{from.terminal()},
          .mode = enum_from_wire(from.mode(), task_mode::verify),
          .candidates = narrowed<std::uint16_t>(from.candidates()),
          .score = from.score(),
          .staff = account_id{from.staff()}};
}

task_released taken_from(wire::TaskReleased const& from) {
  return {.task = task_id{from.task()},
          .why = enum_from_wire(from.why(), task_released::reason::fare_unclear),
          .now = enum_from_wire(from.now(), task_state::expired),
          .retry_at = at_ms(from.retry_at_ms())};
}

task_taken taken_from(wire::TaskTaken const& from) {
  return {.task = task_id{from.task()},
          .terminal = terminal_id{from.terminal()},
          .lease = lease_id{from.lease()},
          .mode = enum_from_wire(from.mode(), task_mode::verify),
          .lasts = seconds{from.lease_seconds()},
          .is_simple = from.is_simple()};
}

task_ranked taken_from(wire::TaskRanked const& from) {
  return {.task = task_id{from.task()},
          .priority = narrowed<std::uint8_t>(from.priority()),
          .staff = account_id{from.staff()}};
}

cancel_asked taken_from(wire::CancelAsked const& from) {
  return {.task = task_id{from.task()}};
}

task_ended taken_from(wire::TaskEnded const& from) {
  return {.task = task_id{from.task()},
          .state = enum_from_wire(from.state(), task_state::expired),
          .terminal = terminal_id{from.terminal()},
          .pnr = pnr_or_none(from.pnr()),
          .tickets = narrowed<std::uint8_t>(from.tickets()),
          .fee = fine_units{from.fee()},
          .fare = fine_units{from.fare()},
          .staff = account_id{from.staff()},
          .user = account_id{from.user()},
          .late_lease = id_or_none<lease_id>(from.late_lease())};
}

late_result taken_from(wire::LateResult const& from) {
  return {.task = task_id{from.task()},
          .terminal = terminal_id{from.terminal()},
          .lease = id_or_none<lease_id>(from.lease()),
          .says = enum_from_wire(from.says(), report_task::outcome::cannot_tell)};
}

terminal_put taken_from(wire::TerminalPut const& from) {
  return {.terminal = terminal_id{from.terminal()},
          .terms = {.office = code_from<office_no>(from.office()),
                    .group = terminal_group{from.terminal_group()},
                    .types = std::bitset<kTaskTypes>{from.types()},
                    .slots = narrowed<std::uint8_t>(from.slots()),
                    .queue_max = narrowed<std::uint8_t>(from.queue_max()),
                    .weight = narrowed<std::uint8_t>(from.weight()),
                    .mode = enum_from_wire(from.mode(), terminal_mode::disabled),
                    .is_simple = from.is_simple(),
                    .assigned = {.administrator = account_id{from.assigned_administrator()},
                                 .user = account_id{from.assigned_user()}},
                    .features = feature_set{from.features()}}};
}

terminal_seen taken_from(wire::TerminalSeen const& from) {
  return {.terminal = terminal_id{from.terminal()}, .is_online = from.is_online()};
}

funds_changed taken_from(wire::FundsChanged const& from) {
  return {{.user = account_id{from.user()},
           .why = enum_from_wire(from.why(), change_funds::reason::commission),
           .amount = fine_units{from.amount()},
           .request = digest_from(from.request()),
           .staff = account_id{from.staff()},
           .task = id_or_none<task_id>(from.task())}};
}

credit_set taken_from(wire::CreditSet const& from) {
  return {{.user = account_id{from.user()},
           .limit = fine_units{from.limit()},
           .staff = account_id{from.staff()}}};
}

tasks_forgotten taken_from(wire::TasksForgotten const& from) {
  return {at_ms(from.before_ms())};
}

event event_from(wire::Event const& from) {
  using enum wire::Event::KindCase;
  switch (from.kind_case()) {
    case kTaskAccepted:
      return taken_from(from.task_accepted());
    case kTaskAssigned:
      return taken_from(from.task_assigned());
    case kTaskReleased:
      return taken_from(from.task_released());
    case kTaskTaken:
      return taken_from(from.task_taken());
    case kTaskRanked:
      return taken_from(from.task_ranked());
    case kCancelAsked:
      return taken_from(from.cancel_asked());
    case kTaskEnded:
      return taken_from(from.task_ended());
    case kLateResult:
      return taken_from(from.late_result());
    case kTerminalPut:
      return taken_from(from.terminal_put());
    case kTerminalSeen:
      return taken_from(from.terminal_seen());
    case kFundsChanged:
      return taken_from(from.funds_changed());
    case kCreditSet:
      return taken_from(from.credit_set());
    case kTasksForgotten:
      return taken_from(from.tasks_forgotten());
    case KIND_NOT_SET:
      break;
  }
  throw corrupt_bytes{"agency: an event that this release does not know"};
}

}  // namespace

std::vector<record> decode(std::span<std::byte const> bytes) {
  expect_sound(!bytes.empty() && bytes.front() == kFormatVersion,
               "agency: a format that this release does not know");
  auto batch = wire::Batch{};
  expect_sound(bytes.size() <= std::size_t{std::numeric_limits<int>::max()} &&
                   batch.ParseFromArray(bytes.data() + 1, static_cast<int>(bytes.size() - 1)),
               "agency: damaged batch");
  auto out = std::vector<record>{};
  out.reserve(static_cast<std::size_t>(batch.records_size()));
  for (auto const& from : batch.records()) {
    auto& to = out.emplace_back(record{.at = at_ms(from.at_ms()), .events = {}});
    to.events.reserve(static_cast<std::size_t>(from.events_size()));
    for (auto const& each : from.events()) {
      to.events.push_back(event_from(each));
    }
  }
  // A field from the future, or one written in another way, would be lost here.
  expect_sound(std::ranges::equal(encode(out), bytes),
               "agency: a batch that this release would not have written");
  return out;
}

}  // namespace chepiao::agency
