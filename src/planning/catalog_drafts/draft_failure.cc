#include "planning/catalog_drafts/draft_failure.h"

#include <algorithm>

#include <fmt/format.h>

#include "planning/catalog_versions/catalog_json.h"

namespace chepiao {

draft_error error_of(activation_outcome const& refused) {
  auto error = draft_error{refused.refusal()};
  auto const risk = std::ranges::find(refused.risks, false, &import_risk::is_accepted);
  if (risk != refused.risks.end() && !risk->listed.empty()) {
    error = draft_error{error.why, fmt::format("{}. {}", risk->listed.front().en, error.cause_en),
                        fmt::format("{}。{}", risk->listed.front().zh, error.cause_zh)};
  }
  error.details["problems"] = problems_json(refused.problems);
  error.details["risks"] = risks_json(refused.risks);
  return error;
}

boost::json::object failure_json(draft_error const& error, std::string_view during, instant at) {
  auto out = error.json();
  out["during"] = during;
  out["at"] = to_rfc3339_utc(at);
  return out;
}

}  // namespace chepiao
