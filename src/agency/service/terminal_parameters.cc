#include "agency/service/terminal_parameters.h"

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/exact_json.h"
#include "agency/service/outcome.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {

std::string terminal_parameters(std::string_view stored,
                                agency::task_type type,
                                agency::fine_units fare_held) {
  auto parsed = result_in(stored);
  auto* const fields = parsed.if_object();
  if (fields == nullptr) {
    return boost::json::serialize(parsed);
  }
  if (!agency::holds_fare(type)) {
    return std::string{stored};
  }
  if (string_at(*fields, "kind") == "air" && fare_held == agency::fine_units{}) {
    fields->erase("maxFare");
  } else {
    (*fields)["maxFare"] = offices::to_text(fare_held);
  }
  if (fields->erase("extra") == 0) {
    return boost::json::serialize(parsed);
  }
  return with_member(boost::json::serialize(parsed), "extra", member_text(stored, "extra"));
}

}  // namespace chepiao::api::cloud
