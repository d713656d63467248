#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "agency/directory/office.h"
#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "agency/service/task_parameters.h"
#include "agency/signing/parameters.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// What somebody wants a terminal to do. A PNR or a bare query suits both kinds of office, so the
// parameters are read for both, and office_choice.h decides.
struct task_order {
  agency::task_type type{};
  result<task_parameters> rail{};
  result<task_parameters> air{};
  std::optional<offices::office_kind> kind{};     // none: the parameters do not say
  std::string prefix{};                           // of the parameters' names in refusals
  std::optional<agency::fine_units> fare_most{};  // of issue_ticket, in place of the parameters'
  std::uint8_t priority = 3;
  std::vector<agency::terminal_id> terminals{};  // one of these; none: any
  bool for_each = false;                         // every one of them does it
  std::string group{};                           // of terminals; empty: any

  result<task_parameters> const& parameters_for(offices::office_kind office) const {
    return office == offices::office_kind::air ? air : rail;
  }
  // The parameters for what does not depend on the office. Requires an order that was read.
  task_parameters const& any_parameters() const { return rail ? *rail : air.value(); }
};

// {"type", "params", "priority", "terminals", "for_each", "group"}: of pages and schedules. `text`
// is the JSON that `body` was parsed from, for the numbers in `extra` as they were written.
// Refusal: invalid_field.
result<task_order> read_order(boost::json::object const& body, std::string_view text);

// What of an order is not as usual and no parameter: the fields beside `params` above. Empty: none.
std::string choices_of(task_order const&);

// From a signed call, where everything is text and stands at the top level, the choices too.
result<task_order> read_signed_order(agency::task_type, signing::parameters const&);

}  // namespace chepiao::api::cloud
