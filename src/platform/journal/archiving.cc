#include "platform/journal/archiving.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <thread>

#include "platform/base/failure.h"

namespace chepiao::journal {
namespace {

// Equal hashes at the end of an intact chain prove that all rows are equal.
bool matches_table(archived_log& journal, segment_folder const& segments, segment const& s) {
  try {
    segments.check(s);
  } catch (corrupt_journal const& e) {
    report_failure("checking a segment, which is written again", e);
    return false;
  }
  return segments.rows_from(s, s.last).front().hash ==
         journal.find(s.last).value_or(position{}).hash;
}

// Block by block. Appends wait for each, so they get as much time in between.
void drop_segment(archived_log& journal,
                  segment_folder const& segments,
                  segment const& s,
                  std::uint64_t first) {
  while (first <= s.last) {
    auto const last = segments.rows_from(s, first).back().seq;
    auto const began = std::chrono::steady_clock::now();
    journal.drop({first, last});
    std::this_thread::sleep_for(std::chrono::steady_clock::now() - began);
    first = last + 1;
  }
}

}  // namespace

std::optional<segment> first_foreign_segment(archived_log& journal,
                                             segment_folder const& segments) {
  auto const pruned = journal.before_table();
  auto foreign = std::optional<segment>{};
  for (auto const& each : segments.all() | std::views::reverse) {
    auto own = std::optional{pruned};
    try {
      own = each.last == pruned.seq ? own : journal.find(each.last);
    } catch (corrupt_journal const&) {  // nothing to compare with, which other checks report
      break;
    }
    if (own && each.ends_with(own->hash)) {
      break;
    }
    foreign = each;
  }
  return foreign;
}

std::vector<std::string> missing_segments(archived_log& journal) {
  auto const pruned = row_range{1, journal.before_table().seq};
  auto const segments = segment_folder{journal.archive()};
  auto out = std::vector<std::string>{};
  for (auto const gap : segments.gaps_in(pruned)) {
    out.push_back(segments.describe_gap(gap));
  }
  return out;
}

std::vector<std::string> damaged_segments(archived_log& journal) {
  auto const segments = segment_folder{journal.archive()};
  auto out = std::vector<std::string>{};
  for (auto const& each : segments.all()) {
    try {
      if (each.last <= journal.end().seq) {
        segments.check(each);
      }
    } catch (corrupt_journal const& e) {
      out.emplace_back(e.what());
    }
  }
  return out;
}

std::uint64_t archive_rows(archived_log& journal, interruption_point const& may_stop) {
  auto segments = segment_folder{journal.archive()};
  auto count = std::uint64_t{0};
  for (auto gap : segments.gaps_in({journal.before_table().seq + 1, journal.end().seq})) {
    count += gap.last - gap.first + 1;
    while (gap.first <= gap.last) {
      may_stop();
      gap.first = segments.write(journal, gap).last + 1;
    }
  }
  return count;
}

std::uint64_t prune_rows(archived_log& journal,
                         std::uint64_t last,
                         interruption_point const& may_stop) {
  auto segments = segment_folder{journal.archive()};
  auto const first = journal.before_table().seq + 1;
  last =
      std::min(last, std::max(journal.end().seq, first) - 1);  // an append refers to the last row
  auto next = first;
  for (auto s = segments.holding(next); s && s->last <= last; s = segments.holding(next)) {
    may_stop();
    if (!matches_table(journal, segments, *s)) {
      if (s->first < next) {  // it is the only copy of its first rows
        segments.check(*s);
        throw corrupt_journal{s->last, "the table differs from the segment " + s->name};
      }
      auto const again = segments.write(journal, *s);
      if (again.name != s->name) {
        segments.remove(*s);
      }
      s = again;
    }
    drop_segment(journal, segments, *s, next);
    next = s->last + 1;
  }
  return next - first;
}

}  // namespace chepiao::journal
