#include "server/agency/simple_report.h"

#include <utility>

#include <boost/json.hpp>

#include "agency/service/reported_amount.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

void read_details_from(boost::json::value const& from, agency::report_task& into) {
  auto const pnr = upper_case(stringified_at(from, "pnr"));
  if (auto const parsed = agency::locator::parse(trim(pnr, kWhitespace))) {
    into.pnr = parsed;
  }
  agency::read_reported_tickets(from, into);
}

}  // namespace

void decode_text_result(boost::json::object& body) {
  if (auto inner = parse_object(string_at(body, "result"))) {
    body["result"] = *std::move(inner);
  }
}

void read_simple_details(boost::json::object const& body, agency::report_task& into) {
  if (auto const* const result = body.if_contains("result")) {
    read_details_from(*result, into);
  }
  auto outer = boost::json::object{};
  for (auto const* const name : {"pnr", "tickets", "fare"}) {
    if (auto const* const given = body.if_contains(name)) {
      outer[name] = *given;
    }
  }
  read_details_from(outer, into);
}

}  // namespace chepiao::api::cloud
