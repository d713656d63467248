#include "agency/directory/next_number.h"

#include "platform/db/values.h"

namespace chepiao::offices {

std::uint64_t next_number(sql::connection& db, std::string_view kind) {
  auto next = db.prepare(
      "INSERT INTO numbers (kind, last) VALUES (?, 1)"
      " ON CONFLICT (kind) DO UPDATE SET last = numbers.last + 1 RETURNING last");
  next.bind(1, kind);
  next.step();
  auto const out = value_at<std::uint64_t>(next, 0);
  next.step();  // to its end, else it is not done
  return out;
}

}  // namespace chepiao::offices
