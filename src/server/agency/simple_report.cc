#include "server/agency/simple_report.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/reported_amount.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::api::cloud {
namespace {

// A count, or a list of the tickets.
std::optional<std::uint8_t> reported_tickets(boost::json::value const& from) {
  constexpr auto kMost = std::size_t{99};
  auto const& list = array_at(from, "tickets");
  auto const count = list.empty() ? parse_integer<std::size_t>(stringified_at(from, "tickets"))
                                  : std::optional{list.size()};
  return count ? std::optional{static_cast<std::uint8_t>(std::min(*count, kMost))} : std::nullopt;
}

void read_details_from(boost::json::value const& from, agency::report_task& into) {
  auto const pnr = upper_case(stringified_at(from, "pnr"));
  if (auto const parsed = agency::locator::parse(trim(pnr, kWhitespace))) {
    into.pnr = parsed;
  }
  into.tickets = reported_tickets(from).value_or(into.tickets);
  into.fare = agency::reported_amount(from, "fare").value_or(into.fare);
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
