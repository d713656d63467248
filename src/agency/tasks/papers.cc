#include "agency/tasks/papers.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/tasks/publication.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

std::string column_of(paper_name const& name, std::uint64_t start) {
  return fmt::format("papers.{}.{}.{}", std::to_underlying(name.kind),
                     std::to_underlying(name.lease), start);
}

}  // namespace

void papers::insert(paper_name name, std::uint64_t start, std::string_view text) {
  auto const column = column_of(name, start);
  auto const sealed = seal_.seal(text, {column, std::to_underlying(name.task)});
  run_once(db_,
           "INSERT INTO papers (task, kind, lease, start, size, sealed) VALUES (?, ?, ?, ?, ?, ?)",
           name.task, name.kind, name.lease, start, text.size(), sealed);
}

void papers::put(paper_name name, std::string_view text) {
  remove(name);
  insert(name, 0, text);
}

std::uint64_t papers::append(paper_name name, std::uint64_t start, std::string_view part) {
  auto const end = size_of(name);
  if (start != end || part.empty()) {
    return end;
  }
  insert(name, start, part);
  return end + part.size();
}

bool papers::has(paper_name name) const {
  auto query =
      db_.prepare("SELECT 1 FROM papers WHERE task = ? AND kind = ? AND lease = ? LIMIT 1");
  return fill(query, name.task, name.kind, name.lease).step();
}

std::uint64_t papers::size_of(paper_name name) const {
  auto query = db_.prepare(
      "SELECT start + size FROM papers WHERE task = ? AND kind = ? AND lease = ? "
      "ORDER BY start DESC LIMIT 1");
  return fill(query, name.task, name.kind, name.lease).step() ? value_at<std::uint64_t>(query, 0)
                                                              : 0;
}

std::string papers::read(paper_name name, std::uint64_t start, std::uint64_t most) const {
  auto query = db_.prepare(
      "SELECT start, sealed FROM papers WHERE task = ? AND kind = ? AND lease = ? "
      "AND start + size > ? AND start < ? ORDER BY start");
  fill(query, name.task, name.kind, name.lease, start, start + most);
  auto out = std::string{};
  while (query.step() && out.size() < most) {
    auto const begins = value_at<std::uint64_t>(query, 0);
    auto const text =
        seal_.open(query.blob(1), {column_of(name, begins), std::to_underlying(name.task)});
    auto const skipped = start > begins ? start - begins : 0;
    out.append(text, skipped, most - out.size());
  }
  return out;
}

std::optional<std::string> papers::read_if_whole(paper_name name) const {
  try {
    return has(name) ? std::optional{read(name, 0, kInlineMax)} : std::nullopt;
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

digest256 papers::sum_of(paper_name name) const {
  auto sum = sha256{};
  for (auto at = std::uint64_t{0};;) {
    auto const part = read(name, at, kInlineMax);
    if (part.empty()) {
      return sum.finish();
    }
    sum.update(part);
    at += part.size();
  }
}

void papers::remove(paper_name name) {
  run_once(db_, "DELETE FROM papers WHERE task = ? AND kind = ? AND lease = ?", name.task,
           name.kind, name.lease);
}

}  // namespace chepiao::bureau
