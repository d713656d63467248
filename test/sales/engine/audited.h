#pragma once

#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "sales/event/record.h"
#include "sales/verify/audit.h"

namespace chepiao::test {

// The independent checker's report on what happened, which must not be empty.
inline audit_report audit_of(std::vector<record> const& history) {
  auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
  log.begin_epoch(history.front().at, "test");
  for (auto const& one : history) {
    log.append(one.at, 1, encode(std::vector{one}));
  }
  return audit(log);
}

// What happened, written as a journal, has nothing that the independent checker finds wrong.
inline void expect_clean(std::vector<record> const& history) {
  if (history.empty()) {
    return;
  }
  auto const report = audit_of(history);
  EXPECT_TRUE(report.clean()) << report.findings.at(0).code << ' ' << report.findings.at(0).detail;
}

}  // namespace chepiao::test
