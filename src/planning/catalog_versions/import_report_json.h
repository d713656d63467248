#pragma once

#include <cstddef>
#include <vector>

#include <boost/json/object.hpp>

#include "catalog/feed/import_report.h"

namespace chepiao {

// The report as `chepiao import --json` prints it, with a sample of each list of findings.
boost::json::object import_report_json(import_report const&, std::size_t first = 100);

// The first findings, and the first of every other reason, so that many of one hide no other.
std::vector<import_report::finding const*> sample_of_findings(
    std::vector<import_report::finding> const&, std::size_t first);

}  // namespace chepiao
