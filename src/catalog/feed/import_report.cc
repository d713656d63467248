#include "catalog/feed/import_report.h"

#include <utility>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::size_t kDetailMax = 200;  // characters

void shorten(std::string& text) {
  auto characters = std::size_t{0};
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    auto const continues = is_utf8_continuation(text[i]);
    if (!continues && ++characters > kDetailMax) {
      text.resize(i);
      return;
    }
  }
}

void list_finding(std::vector<import_report::finding>& list, import_report::finding&& f) {
  if (list.size() < import_report::kListedMax) {
    shorten(f.detail);
    list.push_back(std::move(f));
  }
}

}  // namespace

void import_report::reject(finding f) {
  ++rejected;
  ++reasons[f.reason];
  list_finding(findings, std::move(f));
}

void import_report::repair(finding f) {
  ++repaired;
  ++reasons[f.reason];
  list_finding(findings, std::move(f));
}

void import_report::ignore(finding f) {
  ++ignored;
  ++ignored_reasons[f.reason];
  list_finding(ignored_rows, std::move(f));
}

void import_report::note(finding f) {
  list_finding(notes, std::move(f));
}

}  // namespace chepiao
