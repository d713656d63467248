#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/signing/parameters.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// What somebody wants a terminal to do.
struct task_order {
  agency::task_type type{};
  std::string parameters{};  // a JSON object, written in one way only
  std::optional<agency::locator> pnr{};
  std::optional<agency::office_no> office{};      // that shall do it; none: any of the user's
  std::optional<agency::fine_units> fare_most{};  // of issue_ticket
  std::uint8_t priority = 3;
  std::vector<agency::terminal_id> terminals{};  // one of these; none: any
  bool for_each = false;                         // every one of them does it
  std::string group{};                           // of terminals; empty: any
};

// The parameters of one of the eight operations, which docs/agencies/api-and-signing.md lists.
// Refusal:
// invalid_field: below `prefix`, unknown ones too.
result<task_order> read_parameters(agency::task_type,
                                   boost::json::object const& given,
                                   std::string const& prefix);

// {"type", "params", "priority", "terminals", "for_each", "group"}: of pages and schedules.
// Refusal: invalid_field.
result<task_order> read_order(boost::json::object const& body);

// What of an order is not as usual and no parameter: the fields beside `params` above. Empty: none.
std::string choices_of(task_order const&);

// From a signed call, where everything is text and stands at the top level, `priority` too.
result<task_order> read_signed_order(agency::task_type, signing::parameters const&);

}  // namespace chepiao::api::cloud
