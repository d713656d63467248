#include "retail/waiting_room/hall_records.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "platform/base/bytes.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "retail/waiting_room/fact_text.h"

namespace chepiao {
namespace {

constexpr auto kDatabase = "hall.db";

constexpr auto kTables = R"sql(
CREATE TABLE pages (
  sale INTEGER NOT NULL,
  page INTEGER NOT NULL,
  text TEXT    NOT NULL,
  UNIQUE (sale, page)
) STRICT;
)sql";

constexpr auto kPagesDeletedMax = std::int64_t{16};  // at once; a page can be large

std::optional<sale_id> superseded_sale_after(sql::connection& db, std::int64_t after) {
  auto query = db.prepare(
      "SELECT min(sale) FROM pages WHERE sale > ? AND sale < (SELECT max(sale) FROM pages)");
  fill(query, after).step();
  return value_at<std::optional<sale_id>>(query, 0);
}

instant planned_end(std::string_view first_page) {
  auto seal = digest256{};
  auto const facts = read_page(first_page, seal);
  if (facts.empty() || !std::holds_alternative<sale_announced>(facts.front())) {
    throw corrupt_bytes{"the record of a waiting room does not begin with its sale"};
  }
  return std::get<sale_announced>(facts.front()).plan.ends_at;
}

}  // namespace

store_definition waiting_rooms_store() {
  return {.name = kDatabase,
          .postgres_name = "waiting_rooms",
          .loss = "waiting-room records",
          .is_in_first_release = true,
          .backup = backup_phase::by_module,
          .migrations = {{1, kTables}},
          .expiring = {"pages"}};
}

hall_database::hall_database(std::filesystem::path const& data_folder)
    : writer_{open_store(data_folder, waiting_rooms_store())},
      insert_{writer_.prepare("INSERT INTO pages (sale, page, text) VALUES (?, ?, ?)")},
      reader_{open_reader(data_folder / kDatabase)} {}

void hall_database::append(sale_id sale, std::uint32_t page, std::string_view text) {
  auto const lock = std::lock_guard{writer_mutex_};
  auto const reset = reset_after{insert_};
  insert_.bind(1, static_cast<std::int64_t>(sale))
      .bind(2, std::int64_t{page})
      .bind_in_place(3, text)
      .run();
}

std::vector<sale_id> hall_database::sales() const {
  auto const lock = std::lock_guard{mutex_};
  auto rows = reader_.prepare("SELECT DISTINCT sale FROM pages ORDER BY sale");
  auto out = std::vector<sale_id>{};
  while (rows.step()) {
    out.push_back(sale_id{static_cast<std::uint64_t>(rows.integer(0))});
  }
  return out;
}

std::string hall_database::read_after(sale_id sale,
                                      std::uint32_t& page,
                                      std::size_t bytes_max) const {
  auto const lock = std::lock_guard{mutex_};
  // A few pages at a time, because PostgreSQL sends a whole result at once.
  auto rows = reader_.prepare(
      "SELECT page, text FROM pages WHERE sale = ? AND page > ? ORDER BY page LIMIT 16");
  auto out = std::string{};
  for (auto has_more = true; has_more && out.size() < bytes_max; rows.reset()) {
    has_more = false;
    rows.bind(1, static_cast<std::int64_t>(sale)).bind(2, std::int64_t{page});
    while (out.size() < bytes_max && rows.step()) {
      has_more = true;
      page = static_cast<std::uint32_t>(rows.integer(0));
      out += rows.text(1);
    }
  }
  return out;
}

std::string hall_database::read(sale_id sale, std::uint32_t page) const {
  auto const lock = std::lock_guard{mutex_};
  auto rows = reader_.prepare("SELECT text FROM pages WHERE sale = ? AND page = ?");
  rows.bind(1, static_cast<std::int64_t>(sale)).bind(2, std::int64_t{page});
  return rows.step() ? std::string{rows.text(0)} : std::string{};
}

expiry_result hall_database::delete_expired(expiry_request const& request) {
  auto const lock = std::lock_guard{writer_mutex_};
  auto const sale = superseded_sale_after(writer_, request.after);
  if (!sale) {
    return {};
  }
  if (planned_end(read(*sale, 1)) >= request.cutoff) {
    return {.next = static_cast<std::int64_t>(*sale)};
  }
  run_once(writer_,
           "DELETE FROM pages WHERE sale = ?1"
           " AND page > (SELECT max(page) FROM pages WHERE sale = ?1) - ?2",
           *sale, std::min(request.limit, kPagesDeletedMax));
  return {.deleted = writer_.changes(), .next = request.after};
}

void hall_database::backup_to(std::filesystem::path const& folder) const {
  using std::filesystem::perms;
  auto const lock = std::lock_guard{mutex_};
  sql::backup(reader_, folder / kDatabase);
  std::filesystem::permissions(folder / kDatabase, perms::owner_read | perms::owner_write);
}

}  // namespace chepiao
